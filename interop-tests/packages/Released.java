// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.UUID;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.sdk.FerroHsmClient;

/** A program that is compiled against the last release's API. It uses the provider and the SDK. */
public final class Released {

    private static final byte[] DATA = {1, 2, 3};

    private Released() {}

    public static void main(String[] unused) throws Exception {
        String pin = System.getenv("PIN");
        Provider provider = new FerroHsmProvider();
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, pin.toCharArray());
        String label = UUID.randomUUID().toString();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(FerroKeySpec.builder().label(label).build());
        generator.generateKeyPair();
        Signature signer = Signature.getInstance("SHA256withECDSA", provider);
        signer.initSign((PrivateKey) store.getKey("invoices", null));
        signer.update(DATA);

        try (FerroHsmClient hsm = FerroHsmClient.fromEnvironment()) {
            require(hsm.key("invoices").verify(DATA, signer.sign()), "the provider's signature");
            require(hsm.key("invoices").verify(DATA, hsm.key("invoices").sign(DATA)), "the service's signature");
        }

        require(store.isKeyEntry(label), "the new key");
        System.out.println("The program works with " + provider.getVersionStr());
    }

    private static void require(boolean isRight, String what) {
        if (!isRight) {
            throw new AssertionError(what + " is wrong");
        }
    }
}
