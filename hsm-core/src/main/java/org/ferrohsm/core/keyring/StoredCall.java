// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.store.entry.EntryCodec;

/**
 * A call that waits for approval or, with its input removed, the result that it had.
 *
 * @param etags the condition of the call, which must still hold when it is carried out
 * @param exported the version that a wrap hands out
 * @param meaning the same for all spellings of one call; empty if that is not known
 */
record StoredCall(
        UUID key,
        KeyCall call,
        Optional<CallResult> result,
        List<String> etags,
        Optional<UUID> exported,
        byte[] meaning) {
    static final EntryCodec<StoredCall> CODEC = CallFormat.codec(StoredCall::fields, StoredCall::decode);

    private StoredCall(UUID key, KeyCall call) {
        this(key, call, Optional.empty(), List.of(), Optional.empty(), new byte[0]);
    }

    /** A request as it was made, for its digest. */
    static StoredCall of(UUID key, KeyRequest request) {
        return new StoredCall(key, KeyCallCodec.encode(request));
    }

    /** Stands for a new version: with what a key is ordered as its {@code data} or, once it is planned, with its CKA_ID. */
    static StoredCall ofVersion(UUID key, Right operation, String label, long number, byte[] data) {
        return new StoredCall(key, KeyCall.of(operation, label, number, data, new byte[0]));
    }

    /** Pins the version, so that a rotation does not change what was asked for, and all that must be checked again later. */
    static StoredCall pinned(ClientKeyVersion key, KeyRequest request, List<String> etags, Optional<UUID> exported) {
        KeyCall call =
                KeyCallCodec.encode(new KeyRequest(request.label(), key.number(), request.context(), request.action()));
        byte[] meaning = new StoredCall(key.id(), KeyCallCodec.meaning(request, key)).digest();
        return new StoredCall(key.id(), call, Optional.empty(), etags, exported, meaning);
    }

    /** Only for a call that has no result yet. */
    KeyRequest request() {
        return KeyCallCodec.decode(call);
    }

    Right operation() {
        return call.operation();
    }

    String label() {
        return call.key();
    }

    long version() {
        return call.version();
    }

    /** The CKA_ID of a key that is planned. */
    byte[] plannedId() {
        return call.data();
    }

    /** The label of the key that a wrap hands out. */
    String exportedLabel() {
        return new String(call.extra(), StandardCharsets.UTF_8);
    }

    long inputBytes() {
        return (long) call.data().length + call.extra().length + request().contextOrEmpty().length;
    }

    /** The key of a call that has waited, after the checks that it passed when it was made. */
    VersionedKey unchanged(ClientCall caller) {
        caller.require(call.operation());
        VersionedKey versionedKey = VersionedKey.require(caller, request()).matching(etags);
        ClientKeyVersion version = versionedKey.awaited(key);
        if (call.operation() == Right.ROTATE && !versionedKey.newest().id().equals(version.id())) {
            throw NamedKeys.conflict();
        }
        if (exported.isPresent()
                && !VersionedKey.require(caller, exportedLabel())
                        .version(0)
                        .id()
                        .equals(exported.get())) {
            throw Reason.KEY_CHANGED.because("the key that was to be wrapped has been replaced: make the call again");
        }
        return versionedKey;
    }

    StoredCall finished(CallResult outcome) {
        return new StoredCall(
                key,
                KeyCall.of(
                        call.operation(),
                        call.key(),
                        call.version(),
                        new byte[0],
                        call.operation() == Right.WRAP ? call.extra() : new byte[0]),
                Optional.of(outcome),
                List.of(),
                exported,
                new byte[0]);
    }

    byte[] digest() {
        byte[] encoded = encode();
        byte[] digest = Digests.of("ferrohsm-kept-call-v1", encoded);
        Arrays.fill(encoded, (byte) 0);
        return digest;
    }

    private long format() {
        if (result.filter(outcome -> FileCalls.isKind(outcome.algorithm())).isPresent()) {
            return Math.max(CallFormat.FIFTH, KeyCallCodec.format(call));
        }
        return Math.max(
                KeyCallCodec.format(call),
                etags.isEmpty() && exported.isEmpty() ? CallFormat.FIRST : CallFormat.SECOND);
    }

    /** The meaning is in the index. */
    byte[] encode() {
        return fields().encode();
    }

    private RecordFields fields() {
        RecordFields fields = RowFields.begin(format());
        fields.put(2, key);
        fields.put(3, call.operation().name());
        fields.put(4, call.key());
        fields.put(5, call.version());
        fields.put(6, call.algorithm());
        fields.put(7, call.data());
        fields.put(8, call.extra());
        fields.put(9, call.prehashed() ? 1 : 0);
        fields.put(10, call.der() ? 1 : 0);
        result.ifPresent(outcome -> {
            fields.put(11, outcome.algorithm());
            fields.put(12, outcome.data());
        });
        fields.put(13, etags.isEmpty() ? null : String.join(" ", etags));
        exported.ifPresent(id -> fields.put(14, id));
        return fields;
    }

    private static StoredCall decode(RecordFields fields) {
        KeyCall call = new KeyCall(
                Right.valueOf(fields.text(3)),
                fields.text(4),
                fields.number(5),
                fields.text(6),
                fields.anyBytes(7),
                fields.anyBytes(8),
                fields.number(9) == 1,
                fields.number(10) == 1);
        return new StoredCall(
                fields.uuid(2),
                call,
                Optional.ofNullable(fields.optionalText(11))
                        .map(algorithm -> new CallResult(
                                call.operation(), call.version(), algorithm, fields.anyBytes(12), Optional.empty())),
                Optional.ofNullable(fields.optionalText(13))
                        .map(text -> List.of(text.split(" ", -1)))
                        .orElse(List.of()),
                Optional.ofNullable(fields.optionalUuid(14)),
                new byte[0]);
    }

    StoredCall meaning(byte[] known) {
        return new StoredCall(key, call, result, etags, exported, known);
    }
}
