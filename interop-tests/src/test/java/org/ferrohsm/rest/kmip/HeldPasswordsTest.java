// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.ferrohsm.rest.kmip.Messages.named;
import static org.ferrohsm.rest.kmip.Messages.registerSecret;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.Test;

class HeldPasswordsTest extends KmipSiteTest {
    @Test
    void a_user_can_neither_read_nor_match_the_check_value_of_what_a_client_has_registered() throws Exception {
        byte[] password = "sixteen letters.".getBytes(StandardCharsets.UTF_8);
        KmipClient client = connect(app);
        client.add(registerSecret(1, password, named("secret")));
        client.register("key", password);
        client.create("random");

        try (Cryptoki program = node.connect();
                SecretBytes pin = SecretBytes.adopt(Node.PIN.getBytes(StandardCharsets.UTF_8))) {
            Session session = program.open(program.tokens().get(0).slot());
            session.login(Cku.CKU_USER, pin);
            assertEquals(0, checkValue(session, "app/secret").length);
            assertEquals(0, checkValue(session, "app/key").length);
            assertEquals(3, checkValue(session, "app/random").length);
            byte[] guess = Arrays.copyOf(MessageDigest.getInstance("SHA-1").digest(password), 3);
            assertEquals(
                    0,
                    session.search(Template.builder()
                                    .put(Cka.CKA_CHECK_VALUE, guess)
                                    .build())
                            .length);
        }
    }

    private static byte[] checkValue(Session session, String label) {
        long key = session.search(Template.builder().put(Cka.CKA_LABEL, label).build())[0];
        return Objects.requireNonNull(session.read(key, Cka.CKA_CHECK_VALUE).get(Cka.CKA_CHECK_VALUE))
                .asBytes();
    }
}
