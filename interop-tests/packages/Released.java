// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.sdk.FerroHsmClient;

/** A program that is compiled against the last release's API. It uses the provider, the SDK and the administration of a daemon. */
public final class Released {

    private static final long CKU_USER = 1;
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

        try (Cryptoki daemon = new DaemonCryptoki(List.of(Path.of(System.getenv("FERROHSM_SOCKET"))), "released", "")) {
            Administration administration = daemon.administration();
            Session session = daemon.open(daemon.tokens().get(0).slot());
            session.login(CKU_USER, SecretBytes.adopt(pin.getBytes(StandardCharsets.UTF_8)));
            require(administration.named().read(session.handle(), label).current().isPresent(), "the new key");
            require(administration.audit().summary().last().isPresent(), "the log");
            require(administration.store().check().get(0).problem().isEmpty(), "the token");
            System.out.println("The program works with " + administration.store().installation().version());
        }
    }

    private static void require(boolean isRight, String what) {
        if (!isRight) {
            throw new AssertionError(what + " is wrong");
        }
    }
}
