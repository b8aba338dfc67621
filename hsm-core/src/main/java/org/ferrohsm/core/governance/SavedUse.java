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
 * A call that is waiting for approval, saved so that another process can resume it (PKCS#11 3.2 section 5.21.2).
 *
 * @param function the PKCS#11 function, such as {@code C_Sign}
 * @param action the type of the use's audit record
 * @param operation the operation, as the policy names it
 * @param key the id of the stored key
 * @param keyVersion the revision of the key
 * @param mechanism the CKM_* value
 * @param parameters the digest of the mechanism's parameters; null if there are none
 * @param data the digest of the input
 * @param requester who asked
 * @param result the call's result, sealed
 * @param isOutcome whether {@code result} is padded and can also contain a failure
 * @param message the input as modules see it, sealed; null if the policy has no modules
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
    /** Is added to the format version if {@code isOutcome} is true. */
    private static final long WITH_OUTCOME = 2;

    private static final int DIGEST = 32;

    /**
     * Builds the saved form of a use. Returns null if the use cannot be resumed elsewhere, because its key is a session
     * key or is out of use.
     */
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

    /** Recreates the use for {@code caller}, who resumes it with the reopened key. */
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
     * Whether this saved call may replace another one for the same request, because its result is right for both.
     *
     * <p>Only signing and decrypting qualify: the digests cover neither the signature of a verification nor a nonce
     * that the token has generated. The results themselves must not be compared, because that would reveal something
     * about them before the approval.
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
