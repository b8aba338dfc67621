// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.List;
import java.util.Set;
import org.ferrohsm.core.ck.Cko;

/**
 * A key or a certificate as PKCS#11 shows it.
 *
 * @param uid CKA_UNIQUE_ID
 * @param id CKA_ID in hexadecimal
 * @param place {@code archived}, {@code trashed}, or empty if programs can find it
 * @param value in hexadecimal, a certificate or what tells a key's value from others
 * @param uses those of the attributes such as CKA_SIGN that are true
 * @param disabled whether it is below Vault's minimum version for decryption
 * @param held whether a KMIP client can fetch it
 */
record Item(
        String uid,
        long objectClass,
        String label,
        String id,
        String place,
        String state,
        String value,
        String tags,
        Set<Long> uses,
        boolean disabled,
        boolean held) {
    static final String PLANNED = "planned";
    static final String ACTIVE = "active";
    static final String SUSPENDED = "suspended";
    static final String RETIRED = "retired";
    static final String COMPROMISED = "compromised";
    static final String ARCHIVED = "archived";
    static final String TRASHED = "trashed";

    /** The label without a version's number. */
    String name() {
        return label.replaceFirst("@.*", "");
    }

    /** Whether it is a private or a secret key, and so a version. */
    boolean isKey() {
        return objectClass == Cko.CKO_PRIVATE_KEY || objectClass == Cko.CKO_SECRET_KEY;
    }

    boolean isCertificate() {
        return objectClass == Cko.CKO_CERTIFICATE;
    }

    boolean isVisible() {
        return place.isEmpty();
    }

    boolean hasPlainLabel() {
        return label.equals(name());
    }

    boolean is(String... states) {
        return List.of(states).contains(state);
    }

    /** Whether it is this key's own public key or certificate. */
    boolean isPartOf(Item key) {
        return !isKey() && id.equals(key.id) && label.equals(key.label);
    }

    String noun() {
        return isKey() ? "key" : isCertificate() ? "certificate" : "public key";
    }
}
