// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;

/**
 * An object of SoftHSM2 as a template for C_CreateObject.
 *
 * @param warnings what its owner should know about the move
 */
public record SoftHsmObject(Template template, List<String> warnings) {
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

    private static final AttributeValue TRUE = AttributeValue.of(true);
    private static final int DATE_LENGTH = 8;

    /** Reads and decrypts an object. */
    public static SoftHsmObject read(Path path, TokenKey key) {
        ObjectFile file = ObjectFile.read(path);
        Template stored = file.attributes();
        boolean encrypted = TRUE.equals(stored.get(Cka.CKA_PRIVATE));
        Map<Long, AttributeValue> kept = new LinkedHashMap<>();
        for (long type : stored.types()) {
            if (!DROPPED.contains(type)) {
                AttributeValue value = encrypted && isEncrypted(file, type)
                        ? decrypt(file.byteString(type), key)
                        : Objects.requireNonNull(stored.get(type));
                // SoftHSM2 stores an empty value for everything that was never set.
                if (value.isTemplate() ? value.asTemplate().size() > 0 : value.length() > 0) {
                    kept.put(type, value);
                }
            }
        }
        if (MONTGOMERY.contains(HexFormat.of()
                .formatHex(kept.getOrDefault(Cka.CKA_EC_PARAMS, AttributeValue.empty())
                        .asBytes()))) {
            kept.put(Cka.CKA_KEY_TYPE, AttributeValue.of(Ckk.CKK_EC_MONTGOMERY));
        }
        Template.Builder template = Template.builder();
        kept.forEach(template::put);
        List<String> warnings = new ArrayList<>();
        if (!encrypted && stored.contains(Cka.CKA_SENSITIVE)) {
            warnings.add("SoftHSM2 stored this key unencrypted");
        }
        if (TRUE.equals(stored.get(Cka.CKA_TRUSTED))) {
            warnings.add("it was trusted: the SO can trust it again with `ferrohsm key trust`");
        }
        return new SoftHsmObject(template.build(), warnings);
    }

    private static boolean isEncrypted(ObjectFile file, long type) {
        int length = file.byteString(type).length;
        boolean plainDate = length == DATE_LENGTH && (type == Cka.CKA_START_DATE || type == Cka.CKA_END_DATE);
        return length > 0 && !plainDate;
    }

    private static AttributeValue decrypt(byte[] encrypted, TokenKey key) {
        return AttributeValue.of(key.decrypt(encrypted).orElseThrow(ObjectFile::damaged));
    }
}
