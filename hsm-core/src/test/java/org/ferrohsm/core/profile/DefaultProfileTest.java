// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.junit.jupiter.api.Test;

class DefaultProfileTest {
    private static final MechanismTable TABLE = Families.table(new Engines());

    @Test
    void by_default_nothing_wraps_but_what_protects_integrity() {
        ProfileRules rules = ProfileRules.of(Profile.DEFAULT);
        Set<String> wrapping = TABLE.types().stream()
                .map(TABLE::require)
                .filter(mechanism -> mechanism.wrapper() != null && wraps(rules, mechanism))
                .map(Mechanism::name)
                .collect(Collectors.toSet());
        assertEquals(
                Set.of(
                        "CKM_AES_GCM",
                        "CKM_AES_CCM",
                        "CKM_AES_KEY_WRAP",
                        "CKM_AES_KEY_WRAP_PKCS7",
                        "CKM_AES_KEY_WRAP_KWP",
                        "CKM_AES_KEY_WRAP_PAD",
                        "CKM_RSA_PKCS_OAEP",
                        "CKM_RSA_AES_KEY_WRAP",
                        "CKM_ECDH_AES_KEY_WRAP",
                        "CKM_ECDH_X_AES_KEY_WRAP",
                        "CKM_ECDH_COF_AES_KEY_WRAP"),
                wrapping);
    }

    private static boolean wraps(ProfileRules rules, Mechanism mechanism) {
        try {
            rules.wrapBy(MechanismCall.of(mechanism.type()));
            return true;
        } catch (HsmException e) {
            return false;
        }
    }
}
