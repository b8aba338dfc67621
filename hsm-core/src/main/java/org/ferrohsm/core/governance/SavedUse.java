// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.Arrays;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/**
 * A use that waits for approval, in the form in which another process can resume it (PKCS#11 3.2 section 5.21.2).
 *
 * @param function the function that waits, e.g. {@code C_Sign}
 * @param action as what the use is recorded
 * @param operation what it is
 * @param key the stored key
 * @param keyVersion the key's version
 * @param mechanism CKM_*
 * @param parameters digest of the mechanism's parameters, null if there are none
 * @param data digest of what the key is used on
 * @param requester who asked
 * @param result what the use gives, sealed
 * @param isOutcome whether {@code result} can also be a failure, and is padded
 * @param message what modules see of it, sealed; null if the policy has none
 */
public record SavedUse(
        String function,
        AuditAction action,
        GovernedOperation operation,
        UUID key,
        long keyVersion,
        @Nullable Long mechanism,
        byte @Nullable [] parameters,
        byte[] data,
        RequesterId requester,
        byte[] result,
        boolean isOutcome,
        byte @Nullable [] message) {
    private static final long FORMAT = 1;
    private static final long FORMAT_WITH_MESSAGE = 2;
    /** What an outcome adds to the format's number. */
    private static final long WITH_OUTCOME = 2;

    private static final int DIGEST = 32;

    /** The use as its own process has it; {@code null} where it cannot go on elsewhere, since the key cannot. */
    static @Nullable SavedUse of(
            String function, GovernedAction governedAction, byte[] data, byte[] result, byte @Nullable [] message) {
        HsmObject key = governedAction.key();
        return key == null || !key.onToken() || governedAction.recovery()
                ? null
                : new SavedUse(
                        function,
                        governedAction.action(),
                        governedAction.operation(),
                        key.id(),
                        VersionId.revision(key),
                        governedAction.mechanism(),
                        governedAction.parameters(),
                        data,
                        governedAction.requester().id(),
                        result,
                        !SharedKey.is(key.attributes()),
                        message);
    }

    /** A copy of this use by {@code caller}, with the reopened key. */
    public GovernedUse by(
            Governance governance,
            UUID token,
            Requester caller,
            HsmObject opened,
            ImpliedOperations given,
            @Nullable Message seen) {
        GovernedAction governedAction =
                GovernedAction.onKey(token, caller, action, operation, opened).using(mechanism, parameters, given);
        return new GovernedUse(governance, governedAction, data, seen);
    }

    /**
     * Whether its result is right for another use of the same request too. The digests do not cover the signature of a verification,
     * or a nonce that the token has made. The results must not be compared, since that would tell of them before the approval.
     */
    boolean canReplace(SavedUse other) {
        return (operation == GovernedOperation.SIGN || operation == GovernedOperation.DECRYPT)
                && function.equals(other.function)
                && Arrays.equals(parameters, other.parameters)
                && Arrays.equals(data, other.data);
    }

    byte[] encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, (message == null ? FORMAT : FORMAT_WITH_MESSAGE) + (isOutcome ? WITH_OUTCOME : 0));
        fields.put(2, function);
        fields.put(3, action.name());
        fields.put(4, operation.name());
        fields.put(5, key);
        fields.put(6, keyVersion);
        fields.put(7, mechanism);
        fields.put(8, parameters);
        fields.put(9, data);
        fields.put(10, requester.text());
        fields.put(11, result);
        fields.put(12, message);
        return CborWriter.encode(fields.dictionary());
    }

    static SavedUse decode(byte[] bytes) {
        try {
            RecordFields fields = RecordFields.parseSealed(bytes);
            long number = fields.number(1);
            boolean isOutcome = number > FORMAT_WITH_MESSAGE;
            long format = number - (isOutcome ? WITH_OUTCOME : 0);
            if (format != FORMAT && format != FORMAT_WITH_MESSAGE) {
                throw new CborException("unsupported format version");
            }
            SavedUse saved = new SavedUse(
                    fields.text(2),
                    AuditAction.valueOf(fields.text(3)),
                    GovernedOperation.valueOf(fields.text(4)),
                    fields.uuid(5),
                    fields.number(6),
                    fields.optionalNumber(7),
                    fields.optionalBytes(8, DIGEST),
                    fields.bytes(9, DIGEST),
                    RequesterId.parse(fields.text(10)),
                    fields.anyBytes(11),
                    isOutcome,
                    format == FORMAT ? null : fields.anyBytes(12));
            fields.requireNoMore();
            return saved;
        } catch (CborException | IllegalArgumentException e) {
            throw Fault.DEVICE_ERROR.because("a saved operation is damaged", e);
        }
    }
}
