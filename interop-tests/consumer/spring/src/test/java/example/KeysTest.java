// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.KeyPairGenerator;
import java.security.KeyStore;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.spring.test.WithTestToken;
import org.ferrohsm.test.TestToken;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@DirtiesContext
@WithTestToken(profile = "strict", keys = "invoices")
class KeysTest {
    @Test
    void what_goes_by_name_reaches_the_test_token(@Autowired TestToken token) throws Exception {
        KeyStore.getInstance("FERROHSM").load(null, token.pin().toCharArray());
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", "FerroHSM");
        generator.initialize(FerroKeySpec.builder().label("new").build());
        generator.generateKeyPair();
        assertTrue(token.keyStore().containsAlias("new"));
    }
}
