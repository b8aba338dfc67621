// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import java.nio.file.Files;
import org.ferrohsm.interop.walk.Node;

/** Somebody who has a key's public key and certificates, and asks OpenSSL and gpgv. */
record Verifier(Node node, ProjectKey key) {
    boolean accepts(byte[] file, byte[] signature, boolean isOpenPgp) {
        if (isOpenPgp) {
            return acceptsOpenPgp(certificate(), file, signature);
        }
        if (key.isMlDsa()) {
            return mu().verifies(file, signature);
        }
        node.write("judged", file);
        node.write("judged.sig", signature);
        String pem = key.label() + ".pem";
        if (!key.isRsa() && !key.isEc()) {
            return succeeds("openssl pkeyutl -verify -rawin -pubin -inkey " + pem + " -sigfile judged.sig -in judged");
        }
        String command = "openssl dgst -sha256 -verify " + pem + " -signature judged.sig ";
        return succeeds(command + "judged")
                || (key.isRsa() && succeeds(command + "-sigopt rsa_padding_mode:pss judged"));
    }

    boolean acceptsOpenPgp(byte[] certificate, byte[] file, byte[] signature) {
        node.write("judged", file);
        node.write("judged.sig", signature);
        node.write("judged.gpg", certificate);
        return succeeds("gpgv --homedir . --keyring ./judged.gpg judged.sig judged");
    }

    boolean acceptsX509(byte[] certificate) {
        node.write("judged.crt", certificate);
        return succeeds("openssl verify -CAfile root.crt judged.crt");
    }

    Mu mu() {
        return Mu.of(node, key.label());
    }

    byte[] certificate() {
        return Node.unchecked(() -> Files.readAllBytes(node.file(key.label() + ".gpg")));
    }

    private boolean succeeds(String command) {
        return Node.unchecked(() -> new ProcessBuilder(command.split(" ", -1))
                        .directory(node.file("").toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor())
                == 0;
    }
}
