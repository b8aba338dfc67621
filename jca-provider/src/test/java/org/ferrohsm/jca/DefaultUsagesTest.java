// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.KeyUsage;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keys can do when the program does not say. */
class DefaultUsagesTest {
    @ParameterizedTest
    @CsvSource({"DEFAULT, true", "STRICT, false"})
    void secret_keys_get_a_second_role_where_the_profile_allows_it(
            Profile profile, boolean second, @TempDir Path folder) throws Exception {
        TestToken token = TestToken.in(folder);
        token.addToken("other", profile);
        try (FerroHsmProvider provider =
                (FerroHsmProvider) new FerroHsmProvider().configure(token.config() + "token = other")) {
            KeyStore store = TestToken.keyStore(provider);
            OpaqueKey aes =
                    (OpaqueKey) KeyGenerator.getInstance("AES", provider).generateKey();
            assertTrue(aes.permits(KeyUsage.ENCRYPT));
            assertEquals(second, aes.permits(KeyUsage.SIGN));
            assertEquals(second, imported(store, "Generic").permits(KeyUsage.DERIVE));
            assertFalse(imported(store, "HmacSHA256").permits(KeyUsage.DERIVE));
        }
    }

    private static OpaqueKey imported(KeyStore store, String algorithm) throws GeneralSecurityException {
        store.setKeyEntry(algorithm, new SecretKeySpec(new byte[32], algorithm), null, null);
        return (OpaqueKey) store.getKey(algorithm, null);
    }
}
