// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.source;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;

/**
 * An object of another product.
 *
 * @param origin where it was found, for the report
 * @param template for C_CreateObject; only its names if it cannot be imported
 * @param notes what its owner should know
 */
public record SourceObject(String origin, Template template, Result result, List<String> notes) {
    /** What the token computes, what only the SO may set, and claims about a key's past that the move makes untrue. */
    private static final Set<Long> DROPPED = Set.of(
            Cka.CKA_TOKEN,
            Cka.CKA_LOCAL,
            Cka.CKA_ALWAYS_SENSITIVE,
            Cka.CKA_NEVER_EXTRACTABLE,
            Cka.CKA_KEY_GEN_MECHANISM,
            Cka.CKA_TRUSTED,
            Cka.CKA_CHECK_VALUE,
            Cka.CKA_PUBLIC_KEY_INFO,
            Cka.CKA_MODULUS_BITS,
            Cka.CKA_PRIME_BITS,
            Cka.CKA_VALUE_BITS,
            Cka.CKA_VALUE_LEN);

    /** SoftHSM2 gives X25519 and X448 keys the type of Edwards keys. These are their names and identifiers in DER. */
    private static final Set<String> MONTGOMERY =
            Set.of("130a63757276653235353139", "13086375727665343438", "06032b656e", "06032b656f");

    private static final String RETYPED =
            "its type is now CKK_EC_MONTGOMERY: a search for CKK_EC_EDWARDS finds it only by its label, id or curve";

    private static final AttributeValue TRUE = AttributeValue.of(true);

    /** Where the import of an object stands. No key is skipped unless another row has it. */
    public enum Result {
        READY,
        IMPORTED,
        PRESENT,
        SKIPPED,
        REFUSED
    }

    /** An object with those of its attributes that can move to another token. */
    public static SourceObject of(String origin, Map<Long, AttributeValue> attributes) {
        Map<Long, AttributeValue> kept = new LinkedHashMap<>(attributes);
        kept.keySet().removeIf(SourceObject::drops);
        // Tokens store an empty value for everything that was never set.
        kept.values().removeIf(value -> value.isTemplate() ? value.asTemplate().size() == 0 : value.length() == 0);
        boolean retyped = AttributeValue.of(Ckk.CKK_EC_EDWARDS).equals(kept.get(Cka.CKA_KEY_TYPE))
                && MONTGOMERY.contains(HexFormat.of()
                        .formatHex(kept.getOrDefault(Cka.CKA_EC_PARAMS, AttributeValue.empty())
                                .asBytes()));
        if (retyped) {
            kept.put(Cka.CKA_KEY_TYPE, AttributeValue.of(Ckk.CKK_EC_MONTGOMERY));
        }
        Template.Builder template = Template.builder();
        kept.forEach(template::put);
        SourceObject object =
                new SourceObject(origin, template.build(), Result.READY, retyped ? List.of(RETYPED) : List.of());
        return TRUE.equals(attributes.get(Cka.CKA_TRUSTED))
                ? object.noting("it was trusted: the SO can trust it again with `ferrohsm key trust`")
                : object;
    }

    /** Whether an attribute stays behind. */
    public static boolean drops(long type) {
        return DROPPED.contains(type);
    }

    /** Something that cannot be read at all. */
    public static SourceObject unreadable(String origin, RuntimeException cause) {
        return of(origin, Map.of()).refused(String.valueOf(cause.getMessage()));
    }

    public SourceObject refused(String reason) {
        return with(Result.REFUSED).noting(reason);
    }

    public SourceObject skipped(String reason) {
        return with(Result.SKIPPED).noting(reason);
    }

    public SourceObject with(Result other) {
        return new SourceObject(origin, template, other, notes);
    }

    /** The same with another note, before the others. */
    public SourceObject noting(String note) {
        return new SourceObject(
                origin,
                template,
                result,
                Stream.concat(Stream.of(note), notes.stream()).toList());
    }
}
