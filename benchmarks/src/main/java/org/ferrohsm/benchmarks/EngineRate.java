// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Signature;
import org.ferrohsm.crypto.engine.Engines;

/** Answers each line "sign_p256 SECONDS" with the engine's signatures a second, as {@code p11bench -i} does for a module. */
public final class EngineRate {
    private EngineRate() {}

    /** Needs no arguments. */
    public static void main(String[] arguments) throws GeneralSecurityException, IOException {
        Engines engines = new Engines();
        KeyPairGenerator generator = engines.keyPairGenerator("EC");
        generator.initialize(256);
        Signature signature = engines.signature("SHA256withECDSA");
        signature.initSign(generator.generateKeyPair().getPrivate());
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            double nanos = 1e9 * Double.parseDouble(line.substring(line.indexOf(' ')));
            long begun = System.nanoTime();
            long done = 0;
            while (System.nanoTime() - begun < nanos) {
                signature.update(new byte[32]);
                done += signature.sign().length > 0 ? 1 : 0;
            }
            System.out.println(1e9 * done / (System.nanoTime() - begun));
        }
    }
}
