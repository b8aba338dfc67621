// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.crypto.object.PolicyTags;

/** The keys that clients and {@code ferrohsm apply} can create. */
public final class KeyKinds {
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private KeyKinds() {}

    /** Whether the HTTP service could name a key with this label. */
    public static boolean isLabel(String label) {
        return LABEL.matcher(label).matches();
    }

    /** Refuses any other label. */
    public static void checkLabel(String label) {
        if (!isLabel(label)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a label can have up to 128 letters, digits, dots, dashes and underscores, and begins with a letter or digit");
        }
    }

    /** Those of a type's uses that the HTTP service has calls for. */
    static List<KeyUsage> clientUses(KeyType type) {
        return switch (type) {
            case RSA -> type.uses();
            case AES -> List.of(KeyUsage.DECRYPT, KeyUsage.UNWRAP);
            case HMAC -> List.of(KeyUsage.SIGN);
            default ->
                type.uses().stream().filter(use -> use != KeyUsage.UNWRAP).toList();
        };
    }

    /** The uses that a client wants for a new key, which must be among the {@code possible} ones. The first of those is the default. */
    static Set<KeyUsage> chosen(Set<KeyUsage> wanted, List<KeyUsage> possible, String what) {
        if (!possible.containsAll(wanted)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("the usage of " + what + " can only be "
                    + possible.stream().map(KeyUsage::httpName).collect(Collectors.joining(" or ")));
        }
        return wanted.isEmpty() ? EnumSet.of(possible.get(0)) : EnumSet.copyOf(wanted);
    }

    /** Generates a key that never leaves the token, starting from templates for the private or secret key and for a public key. */
    public static Change generation(
            String label,
            KeySpec spec,
            Set<KeyUsage> uses,
            List<String> tags,
            Template.Builder secret,
            Template.Builder publicKey) {
        secret.put(Cka.CKA_PRIVATE, true).put(Cka.CKA_SENSITIVE, true).put(Cka.CKA_EXTRACTABLE, false);
        if (!tags.isEmpty()) {
            secret.put(PolicyTags.ATTRIBUTE, String.join(",", tags));
        }
        return Change.of(spec.generate(label, uses, secret, publicKey));
    }
}
