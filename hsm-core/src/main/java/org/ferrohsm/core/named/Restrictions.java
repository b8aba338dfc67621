// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.CkDate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/**
 * Extracts and combines the attributes that limit the use of a key. They must also limit the key's value if that is
 * stored under another name.
 */
final class Restrictions {
    private static final List<Long> PERMITS = List.of(
            Cka.CKA_SIGN,
            Cka.CKA_SIGN_RECOVER,
            Cka.CKA_VERIFY,
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE,
            Cka.CKA_DECAPSULATE,
            Cka.CKA_EXTRACTABLE);
    private static final List<Long> DEMANDS =
            List.of(Cka.CKA_PRIVATE, Cka.CKA_SENSITIVE, Cka.CKA_WRAP_WITH_TRUSTED, Cka.CKA_ALWAYS_AUTHENTICATE);
    private static final List<Long> LIMITS = List.of(
            Cka.CKA_START_DATE,
            Cka.CKA_END_DATE,
            Cka.CKA_ALLOWED_MECHANISMS,
            Cka.CKA_WRAP_TEMPLATE,
            Cka.CKA_UNWRAP_TEMPLATE,
            Cka.CKA_DERIVE_TEMPLATE,
            Cka.CKA_DECAPSULATE_TEMPLATE);

    private Restrictions() {}

    /**
     * Returns the attributes that identify a key and by which rules select it: its class, name, number, CKA_ID and
     * tags.
     */
    static AttributeSet identity(AttributeSet key) {
        return some(key, Stream.of(Cka.CKA_CLASS, Cka.CKA_ID, PolicyTags.ATTRIBUTE))
                .put(Cka.CKA_LABEL, AttributeValue.of(VersionId.family(key)))
                .put(VersionId.NUMBER, VersionId.of(key).number())
                .build();
    }

    /**
     * Returns the attributes that limit how a key can be used, which are those in {@link #PERMITS}, {@link #DEMANDS}
     * and {@link #LIMITS}, together with those that {@link #identity} returns.
     */
    static AttributeSet of(AttributeSet key) {
        return some(key, Stream.of(PERMITS, DEMANDS, LIMITS).flatMap(List::stream))
                .putAll(identity(key))
                .build();
    }

    private static AttributeSet.Builder some(AttributeSet key, Stream<Long> types) {
        AttributeSet.Builder some = AttributeSet.builder();
        types.forEach(type -> Optional.ofNullable(key.get(type)).ifPresent(value -> some.put(type, value)));
        return some;
    }

    /**
     * Returns a key's attributes with the restrictions of {@code former} added. If the two have different classes, only
     * the tags are added.
     */
    static AttributeSet with(AttributeSet key, AttributeSet former) {
        AttributeSet.Builder both = withTags(key, PolicyTags.of(former)).toBuilder();
        if (key.number(Cka.CKA_CLASS, -1) != former.number(Cka.CKA_CLASS, -1)) {
            return both.build();
        }
        PERMITS.stream().filter(type -> key.flag(type) && !former.flag(type)).forEach(type -> both.put(type, false));
        DEMANDS.stream().filter(former::flag).forEach(type -> both.put(type, true));
        for (long type : LIMITS) {
            AttributeValue limit = former.get(type);
            if (limit != null
                    && (limit.isTemplate() || limit.length() > 0)
                    && !isStricter(type, key.get(type), limit)) {
                both.put(type, limit);
            }
        }
        return both.build();
    }

    /**
     * Returns whether a copy has a use that {@code key} lacks, is valid on more dates, or can be wrapped by more keys.
     */
    static boolean permitsMore(AttributeSet copy, AttributeSet key) {
        AttributeSet both = with(copy, key);
        return Stream.concat(
                        PERMITS.stream(), Stream.of(Cka.CKA_WRAP_WITH_TRUSTED, Cka.CKA_START_DATE, Cka.CKA_END_DATE))
                .anyMatch(type -> !Objects.equals(copy.get(type), both.get(type)));
    }

    /**
     * Returns a key's attributes with more tags. If that adds a tag, it also sets CKA_SENSITIVE, because a key with
     * tags must be sensitive.
     */
    static AttributeSet withTags(AttributeSet key, Set<String> more) {
        Set<String> tags = PolicyTags.of(key);
        return tags.addAll(more)
                ? key.toBuilder()
                        .put(PolicyTags.ATTRIBUTE, AttributeValue.of(String.join(",", tags)))
                        .put(Cka.CKA_SENSITIVE, true)
                        .build()
                : key;
    }

    private static boolean isStricter(long type, @Nullable AttributeValue own, AttributeValue limit) {
        if (own == null || own.isTemplate() || own.length() == 0) {
            return false;
        }
        if (type == Cka.CKA_ALLOWED_MECHANISMS) {
            return LongStream.of(own.asMechanisms())
                    .allMatch(each -> LongStream.of(limit.asMechanisms()).anyMatch(allowed -> allowed == each));
        }
        Optional<LocalDate> other = CkDate.of(limit.asBytes());
        return other.isEmpty()
                || CkDate.of(own.asBytes())
                        .filter(date ->
                                type == Cka.CKA_START_DATE ? date.isAfter(other.get()) : date.isBefore(other.get()))
                        .isPresent();
    }
}
