// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.spec.X509EncodedKeySpec;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Programs written for another HSM may get our services under that vendor's provider name. */
class RenamedProviderTest {
    private static final class Renamed extends Provider {
        private static final long serialVersionUID = 1;

        Renamed(Provider.Service real) {
            super("Renamed", "1", "forwards to FerroHSM");
            putService(
                    new Provider.Service(this, real.getType(), real.getAlgorithm(), real.getClassName(), null, null) {
                        @Override
                        public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                            return real.newInstance(parameter);
                        }
                    });
        }
    }

    @Test
    void a_forwarded_service_in_first_place_does_not_call_itself() throws Exception {
        PublicKey key =
                KeyPairGenerator.getInstance("EC", "SunEC").generateKeyPair().getPublic();
        Security.insertProviderAt(
                new Renamed(Objects.requireNonNull(new FerroHsmProvider().getService("KeyFactory", "EC"))), 1);
        try {
            assertEquals(
                    key,
                    KeyFactory.getInstance("EC", "Renamed").generatePublic(new X509EncodedKeySpec(key.getEncoded())));
        } finally {
            Security.removeProvider("Renamed");
        }
    }
}
