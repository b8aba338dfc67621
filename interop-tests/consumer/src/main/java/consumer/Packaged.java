// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package consumer;

import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import org.ferrohsm.jca.FerroHsmProvider;

/** Signs with the key "api" of the only token, however it has been packaged. */
public final class Packaged {
    private Packaged() {}

    public static void main(String[] arguments) throws Exception {
        FerroHsmProvider provider = new FerroHsmProvider();
        KeyStore keys = KeyStore.getInstance("FERROHSM", provider);
        keys.load(null, System.getenv("PIN").toCharArray());
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign((PrivateKey) keys.getKey("api", null));
        Signature verifier = Signature.getInstance("SHA256withECDSA");
        verifier.initVerify(keys.getCertificate("api"));
        System.out.println("verified: " + verifier.verify(signature.sign()));
    }
}
