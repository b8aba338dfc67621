// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Invoices {
    private final KeyStore keys;

    Invoices(KeyStore keys) {
        this.keys = keys;
    }

    @PostMapping("/sign")
    byte[] sign(@RequestBody byte[] invoice) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign((PrivateKey) keys.getKey("invoices", null));
        signature.update(invoice);
        return signature.sign();
    }
}
