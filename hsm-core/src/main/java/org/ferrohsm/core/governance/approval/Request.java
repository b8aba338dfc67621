// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.jspecify.annotations.Nullable;

/**
 * A request for approval, with everything that approvers agree to. It is immutable, and approvers sign its
 * {@link #digest}.
 *
 * @param id the request's identifier
 * @param nonce 32 random bytes, so that no two requests have the same digest
 * @param subject the exact operation that is asked for
 * @param label the key's label, for display
 * @param tags the key's policy tags, for display
 * @param description what will be done, in words; null if the other fields say it all
 * @param purpose the purpose that the calling program states, which nothing checks; null if it states none
 * @param policyVersion the version of the policy that was in force when the request was opened
 * @param policyHash that policy's digest
 * @param quorum who must approve
 * @param opened when the request was opened, in milliseconds since 1970-01-01T00:00Z
 * @param decideBy when the request expires if it has not reached its quorum, in the same unit
 * @param useWithin for how many milliseconds the approval may be used once the quorum is reached
 * @param uses how many times the approval may be used; 1 unless the request is an {@linkplain #isActivation activation}
 * @param emergency the break-glass terms; null if there are none
 * @param caller the process that opened the request; null in version 1 of the format
 * @param passkeys whether votes by passkey count. They never count towards the administration quorum
 */
public record Request(
        UUID id,
        byte[] nonce,
        Subject subject,
        String label,
        String tags,
        @Nullable String description,
        @Nullable String purpose,
        long policyVersion,
        byte[] policyHash,
        Quorum quorum,
        long opened,
        long decideBy,
        long useWithin,
        long uses,
        @Nullable Emergency emergency,
        @Nullable Actor caller,
        boolean passkeys) {
    private static final String DIGEST = "ferrohsm-approval-request-v1";
    private static final long WITHOUT_CALLER = 1;
    private static final long WITH_CALLER = 2;
    private static final long WITH_PASSKEYS = 3;
    /** Is added to format version 2 or 3 if the request also has a separate administration quorum. */
    private static final long WITH_ADMINISTRATION = 2;

    /**
     * Whether this is an activation: a request that allows several uses of a key with any data for a limited time,
     * rather than one exact operation.
     */
    public boolean isActivation() {
        return subject.data() == null;
    }

    /**
     * Whether this request asks approvers to review something that has already happened. A review authorises nothing,
     * and a pending one never expires.
     */
    public boolean isReview() {
        return subject.operation() == GovernedOperation.REVIEW;
    }

    /** Returns the digest that approvers sign. */
    public byte[] digest() {
        return Digests.of(DIGEST, encode());
    }

    /** Returns the version of the format. It says whether passkeys count, and whether the quorum has two parts. */
    public long version() {
        return caller == null
                ? WITHOUT_CALLER
                : (passkeys ? WITH_PASSKEYS : WITH_CALLER) + (hasTwoParts() ? WITH_ADMINISTRATION : 0);
    }

    private boolean hasTwoParts() {
        return !quorum.administration().isEmpty();
    }

    /** Encodes the request as canonical CBOR. */
    public byte[] encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, version());
        fields.put(2, id);
        fields.put(3, nonce);
        subject.put(fields);
        fields.put(12, label.isEmpty() ? null : label);
        fields.put(13, tags.isEmpty() ? null : tags);
        fields.put(14, description);
        fields.put(15, policyVersion);
        fields.put(16, policyHash);
        fields.put(17, groups(quorum));
        fields.put(18, opened);
        fields.put(19, decideBy);
        fields.put(20, useWithin);
        fields.put(21, uses);
        if (emergency != null) {
            fields.put(22, groups(emergency.quorum()));
            fields.put(23, emergency.after());
            fields.put(24, emergency.opened().nanos());
            fields.put(25, emergency.opened().boot());
        }
        fields.put(26, purpose);
        fields.put(27, caller == null ? null : caller.encode());
        fields.put(28, hasTwoParts() ? groups(quorum.parts().get(1)) : null);
        return CborWriter.encode(fields.dictionary());
    }

    private static CborValue.Dictionary groups(Quorum quorum) {
        SortedMap<CborValue.Key, CborValue> groups = new TreeMap<>();
        quorum.counts().forEach((group, count) -> groups.put(new CborValue.Text(group), new CborValue.Unsigned(count)));
        return new CborValue.Dictionary(groups);
    }

    /** Parses the output of {@link #encode}. Throws {@link CborException} for any other input. */
    public static Request decode(byte[] bytes) {
        RecordFields fields = RecordFields.parse(bytes);
        long number = fields.number(1);
        boolean hasTwoParts = number > WITH_PASSKEYS;
        long version = number - (hasTwoParts ? WITH_ADMINISTRATION : 0);
        if (version < WITHOUT_CALLER || version > WITH_PASSKEYS) {
            throw new CborException("unsupported format version");
        }
        long opened = fields.number(18);
        Request request = new Request(
                fields.uuid(2),
                fields.bytes(3, Subject.HASH),
                Subject.take(fields),
                orEmpty(fields.optionalText(12)),
                orEmpty(fields.optionalText(13)),
                fields.optionalText(14),
                fields.optionalText(26),
                fields.number(15),
                fields.bytes(16, Subject.HASH),
                new Quorum(
                        quorum(17, fields.optionalDictionary(17)).counts(),
                        hasTwoParts ? quorum(28, fields.optionalDictionary(28)).counts() : new TreeMap<>()),
                opened,
                fields.number(19),
                fields.number(20),
                fields.number(21),
                emergency(fields, opened),
                version >= WITH_CALLER ? Actor.decode(fields.optionalDictionary(27)) : null,
                version == WITH_PASSKEYS);
        fields.requireNoMore();
        return request;
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static @Nullable Emergency emergency(RecordFields fields, long opened) {
        Long after = fields.optionalNumber(23);
        return after == null
                ? null
                : new Emergency(
                        quorum(22, fields.optionalDictionary(22)),
                        after,
                        new GovernanceTime.Mark(opened, fields.number(24), fields.text(25)));
    }

    private static Quorum quorum(int field, CborValue.Dictionary groups) {
        if (groups.entries().isEmpty()) {
            throw new CborException("field " + field + " is missing: the quorum is empty");
        }
        SortedMap<String, Integer> counts = new TreeMap<>();
        groups.entries().forEach((key, value) -> {
            if (!(key instanceof CborValue.Text group)
                    || !(value instanceof CborValue.Unsigned count)
                    || count.value() < 1
                    || count.value() > Short.MAX_VALUE) {
                throw new CborException("a quorum must map groups to numbers");
            }
            counts.put(group.value(), (int) count.value());
        });
        return new Quorum(counts);
    }
}
