// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.HostJce;

/** Describes keys and their tags in requests and refusals. Text from users is quoted, and truncated if it is long. */
public final class KeyWording {
    static final int LONGEST_IN_REQUEST = 1024;

    private KeyWording() {}

    /** Returns the SHA-256 of a SubjectPublicKeyInfo, in hexadecimal. */
    public static String fingerprint(byte[] publicKeyInfo) {
        return HexFormat.of().formatHex(HostJce.sha256().digest(publicKeyInfo));
    }

    /** Describes a key by its label, and by its version number if the key has had several versions. */
    public static String version(HsmObject key) {
        return isOneOfSeveral(key)
                ? "version " + VersionId.of(key.attributes()).number() + " of the key "
                        + quoted(VersionId.family(key.attributes()))
                : kindOf(key) + quoted(key);
    }

    private static String kindOf(HsmObject object) {
        if (object.objectClass() == Cko.CKO_PUBLIC_KEY) {
            return "the public key ";
        }
        if (object.objectClass() == Cko.CKO_CERTIFICATE) {
            return "the certificate ";
        }
        return object.isKey() ? "the key " : "the object ";
    }

    static boolean isOneOfSeveral(HsmObject key) {
        return key.holdsSecret()
                && (key.attributes().contains(VersionId.FAMILY)
                        || VersionId.of(key.attributes()).number() > 1);
    }

    /** Describes the tags that a key gets, and those that they replace. */
    public static String retagging(AttributeSet before, AttributeSet after) {
        Set<String> tags = PolicyTags.of(after);
        Set<String> old = PolicyTags.of(before);
        return (tags.isEmpty() ? "no policy tags" : "the policy tags " + some(tags))
                + (old.isEmpty() ? "" : " in place of " + some(old));
    }

    /**
     * Joins names with commas. If the list has to be truncated, it ends with a warning, because a name that is left out
     * may be the one that matters.
     */
    public static String some(Collection<String> names) {
        String all = String.join(", ", names);
        String shown = ShownText.cut(all, LONGEST_IN_REQUEST);
        return shown.equals(all) ? all : shown + ", " + names.size() + " in all, of which the last are NOT SHOWN";
    }

    /** Describes the copies that remain after a key is destroyed. */
    public static String stayingCopies(List<HsmObject> copies) {
        String labels = some(copies.stream().map(KeyWording::quoted).toList());
        return copies.size() == 1 ? "its copy " + labels + " stays" : "its copies " + labels + " stay";
    }

    /** Returns a key's label in quotes that the label cannot close. */
    public static String quoted(HsmObject key) {
        return quoted(label(key));
    }

    public static String quoted(String label) {
        return ShownText.quoted(label);
    }

    static String label(HsmObject key) {
        return new String(key.attributes().bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8);
    }
}
