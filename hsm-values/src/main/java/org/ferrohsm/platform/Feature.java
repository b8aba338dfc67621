// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

/** What FerroHSM has on Linux only. {@link Host#has} tells whether it is here. */
public enum Feature {
    DAEMON("the machine's daemon", "leave out mode = daemon to use your own tokens, or run it on Linux and set remote"),
    SERVICE("`ferrohsm serve`", "run it on a Linux machine or in the container image, and connect to it from here"),
    CLUSTER("a PostgreSQL store", "use a SQLite store here, or run the nodes on Linux and set remote"),
    TPM("a TPM seal", "use a key file, a passphrase, shares, Vault or a cloud's key service as the seal"),
    PKCS11_SEAL("a pkcs11 seal", "use a key file, a passphrase, shares, Vault or a cloud's key service as the seal"),
    PKCS11_IMPORT(
            "`ferrohsm import pkcs11`",
            "import on Linux, and bring the store here with `ferrohsm backup create` and `ferrohsm backup restore`");

    private final String subject;
    private final String alternative;

    Feature(String subject, String alternative) {
        this.subject = subject;
        this.alternative = alternative;
    }

    String refusal(String system) {
        return subject + " needs Linux, and this is " + system + ": " + alternative;
    }
}
