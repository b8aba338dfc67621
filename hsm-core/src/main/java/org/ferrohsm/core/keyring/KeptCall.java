// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.governance.approval.Digests;

/** A call that waits for approval or, with its input removed, the result that it had. */
record KeptCall(UUID key, KeyCall call, Optional<CallResult> result) {
    /** Pins the version, so that a rotation does not change what was asked for. */
    static KeptCall of(RingKey key, KeyCall call) {
        return new KeptCall(
                key.id(),
                new KeyCall(
                        call.operation(),
                        call.key(),
                        key.number(),
                        call.algorithm(),
                        call.data(),
                        call.extra(),
                        call.prehashed(),
                        call.der()),
                Optional.empty());
    }

    KeptCall finished(CallResult outcome) {
        return new KeptCall(
                key,
                KeyCall.of(
                        call.operation(),
                        call.key(),
                        call.version(),
                        new byte[0],
                        call.operation() == Right.WRAP ? call.extra() : new byte[0]),
                Optional.of(outcome));
    }

    byte[] digest() {
        byte[] encoded = encode();
        byte[] digest = Digests.of("ferrohsm-kept-call-v1", encoded);
        Arrays.fill(encoded, (byte) 0);
        return digest;
    }

    byte[] encode() {
        RecordFields fields = RowFields.begin();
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
        return CborWriter.encode(fields.dictionary());
    }

    static KeptCall decode(RecordFields fields) {
        KeyCall call = new KeyCall(
                Right.valueOf(fields.text(3)),
                fields.text(4),
                fields.number(5),
                fields.text(6),
                fields.anyBytes(7),
                fields.anyBytes(8),
                fields.number(9) == 1,
                fields.number(10) == 1);
        return new KeptCall(
                fields.uuid(2),
                call,
                Optional.ofNullable(fields.optionalText(11))
                        .map(algorithm -> new CallResult(
                                call.operation(), call.version(), algorithm, fields.anyBytes(12), Optional.empty())));
    }
}
