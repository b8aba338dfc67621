// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.ck.Ckv;

/**
 * Objects that every token has and nobody changes: the profiles of PKCS#11 Profiles 3.2 whose conditions hold
 * (PKCS#11 3.2 section 4.13), and one for each mechanism (section 4.12).
 */
public final class BuiltIns {
    private static final long NAMESPACE = 0x466572726f48534dL;
    private static final long MECHANISMS = 0x466572726f4d6563L;

    /** The bit of C_GetSessionValidationFlags that stands for the FIPS module. */
    public static final long VALIDATION_FLAG = 1;

    public static final UUID VALIDATION = new UUID(0x466572726f56616cL, 0);

    /**
     * The profiles that every token keeps to. Public Certificates Token is not among them, because a certificate can be private, and
     * NSS would not log in to find it.
     */
    private static final List<Long> PROFILES = List.of(
            Ckp.CKP_BASELINE_PROVIDER, Ckp.CKP_EXTENDED_PROVIDER, Ckp.CKP_AUTHENTICATION_TOKEN, Ckp.CKP_HKDF_TLS_TOKEN);

    private final List<HsmObject> objects =
            PROFILES.stream().map(BuiltIns::profile).toList();

    /** The objects of the profiles. */
    public List<HsmObject> profiles() {
        return objects;
    }

    /** The object of a mechanism. */
    public static HsmObject mechanism(long type) {
        return object(new UUID(MECHANISMS, type), Cko.CKO_MECHANISM, Cka.CKA_MECHANISM_TYPE, type);
    }

    /** The object for the CMVP certificate of the module that the engine is. It says nothing about FerroHSM (section 4.14). */
    public static HsmObject validation(String module, String certificate) {
        HsmObject object = object(VALIDATION, Cko.CKO_VALIDATION, Cka.CKA_VALIDATION_FLAG, VALIDATION_FLAG);
        return object.seenAs(object.attributes().toBuilder()
                .put(Cka.CKA_VALIDATION_TYPE, Ckv.CKV_TYPE_SOFTWARE)
                // A CK_VERSION, for FIPS 140-3.
                .put(Cka.CKA_VALIDATION_VERSION, new byte[] {3, 0})
                .put(Cka.CKA_VALIDATION_LEVEL, 1L)
                .put(Cka.CKA_VALIDATION_MODULE_ID, AttributeValue.of(module))
                .put(Cka.CKA_VALIDATION_AUTHORITY_TYPE, Ckv.CKV_AUTHORITY_TYPE_NIST_CMVP)
                .put(Cka.CKA_VALIDATION_COUNTRY, AttributeValue.of("US"))
                .put(Cka.CKA_VALIDATION_CERTIFICATE_IDENTIFIER, AttributeValue.of(certificate))
                .put(
                        Cka.CKA_VALIDATION_CERTIFICATE_URI,
                        AttributeValue.of(
                                "https://csrc.nist.gov/projects/cryptographic-module-validation-program/certificate/"
                                        + certificate))
                .put(Cka.CKA_VALIDATION_VENDOR_URI, AttributeValue.of("https://www.bouncycastle.org/"))
                .put(Cka.CKA_VALIDATION_PROFILE, AttributeValue.empty())
                .build());
    }

    /** The built-in object with an identity, if there is one. */
    public Optional<HsmObject> find(UUID id) {
        if (id.getMostSignificantBits() == MECHANISMS) {
            return Optional.of(mechanism(id.getLeastSignificantBits()));
        }
        return id.getMostSignificantBits() == NAMESPACE
                ? objects.stream().filter(object -> object.id().equals(id)).findFirst()
                : Optional.empty();
    }

    private static HsmObject profile(long profile) {
        return object(new UUID(NAMESPACE, profile), Cko.CKO_PROFILE, Cka.CKA_PROFILE_ID, profile);
    }

    private static HsmObject object(UUID id, long objectClass, long attribute, long value) {
        AttributeSet attributes = AttributeSet.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_PRIVATE, false)
                .put(Cka.CKA_MODIFIABLE, false)
                .put(Cka.CKA_COPYABLE, false)
                .put(Cka.CKA_DESTROYABLE, false)
                .put(Cka.CKA_LABEL, AttributeValue.empty())
                .put(Cka.CKA_UNIQUE_ID, AttributeValue.of(id.toString()))
                .put(attribute, value)
                .build();
        return new HsmObject(id, 1, attributes, SecretAttributes.none());
    }
}
