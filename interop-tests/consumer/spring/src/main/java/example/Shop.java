// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example;

import jakarta.annotation.PreDestroy;
import java.security.KeyStore;
import java.security.Security;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Also finds the provider by name, before and after every other bean of the application. */
@SpringBootApplication
public class Shop {
    public Shop() throws Exception {
        System.out.println("has its key at the start: " + hasKey());
    }

    @PreDestroy
    void stop() throws Exception {
        System.out.println("has its key at the end: " + hasKey());
    }

    private static boolean hasKey() throws Exception {
        KeyStore keys = KeyStore.getInstance("FERROHSM");
        keys.load(null, null);
        return keys.getKey("invoices", null) != null;
    }

    public static void main(String[] arguments) {
        System.out.println("java.security has registered it: " + (Security.getProvider("FerroHSM") != null));
        SpringApplication.run(Shop.class, arguments);
    }
}
