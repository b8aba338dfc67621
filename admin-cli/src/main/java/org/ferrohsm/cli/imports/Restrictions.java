// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;

/** What a key may do. A key in the token only counts as the source's if it has the restrictions that the import would give it. */
record Restrictions(Template key) {
    private static final List<Long> USES = List.of(
            Cka.CKA_SIGN,
            Cka.CKA_VERIFY,
            Cka.CKA_DECRYPT,
            Cka.CKA_ENCRYPT,
            Cka.CKA_UNWRAP,
            Cka.CKA_WRAP,
            Cka.CKA_DERIVE);

    /** Each with its stricter value. */
    private static final List<Map.Entry<Long, Boolean>> PROTECTIONS = List.of(
            Map.entry(Cka.CKA_SENSITIVE, true),
            Map.entry(Cka.CKA_EXTRACTABLE, false),
            Map.entry(Cka.CKA_WRAP_WITH_TRUSTED, true),
            Map.entry(Cka.CKA_ALWAYS_AUTHENTICATE, true));

    /** The attributes that have to be read. Templates are not among them, because a daemon does not hand them out. */
    static LongStream types() {
        return Stream.of(
                        USES,
                        PROTECTIONS.stream().map(Map.Entry::getKey).toList(),
                        List.of(Cka.CKA_ALLOWED_MECHANISMS, PolicyTags.ATTRIBUTE))
                .flatMap(List::stream)
                .mapToLong(Long::longValue);
    }

    /** How this key falls short of {@code wanted}, as the end of a sentence. It may have gained tags and protections since its import. */
    Optional<String> shortOf(Restrictions wanted) {
        if (!wanted.tags().isEmpty() && !wanted.tags().equals(tags())) {
            return Optional.of((tags().isEmpty() ? "without tags" : "with the tags " + String.join(",", tags()))
                    + ": change them with `ferrohsm key tag`");
        }
        if (!wanted.uses().equals(uses())) {
            return Optional.of("with other uses: " + uses() + " instead of " + wanted.uses());
        }
        for (Map.Entry<Long, Boolean> strict : PROTECTIONS) {
            if (wanted.flag(strict.getKey()) == strict.getValue() && flag(strict.getKey()) != strict.getValue()) {
                return Optional.of("with " + Cka.name(strict.getKey()) + " " + !strict.getValue());
            }
        }
        AttributeValue mechanisms = wanted.key.get(Cka.CKA_ALLOWED_MECHANISMS);
        return mechanisms == null || mechanisms.equals(key.get(Cka.CKA_ALLOWED_MECHANISMS))
                ? Optional.empty()
                : Optional.of("with other allowed mechanisms");
    }

    Set<String> tags() {
        AttributeValue tags = key.get(PolicyTags.ATTRIBUTE);
        return tags == null ? Set.of() : new TreeSet<>(List.of(tags.asText().split(",", -1)));
    }

    private String uses() {
        String uses = USES.stream()
                .filter(this::flag)
                .map(type -> Cka.name(type).replace("CKA_", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
        return uses.isEmpty() ? "none" : uses;
    }

    private boolean flag(long type) {
        AttributeValue value = key.get(type);
        return value != null && value.asBoolean();
    }
}
