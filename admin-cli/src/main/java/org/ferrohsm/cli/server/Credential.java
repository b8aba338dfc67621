// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import org.ferrohsm.cli.store.SealSecrets;

/** The secret of the credential seal. systemd encrypts it for this machine, and the safe has it in the clear. */
record Credential(ServerSystem system) {
    private static final String NAME = "--name=" + SealSecrets.CREDENTIAL;

    boolean exists() {
        return Files.exists(system.layout().credential());
    }

    /** With systemd's default PCRs, an update of the firmware would seal the daemon. */
    void install(byte[] secret) {
        Disk.writeSecret(
                system.layout().credential(),
                system.require(secret, "systemd-creds", "encrypt", NAME, "--tpm2-pcrs=", "-", "-")
                        .output());
    }

    byte[] read() {
        return system.require(
                        "systemd-creds",
                        "decrypt",
                        NAME,
                        system.layout().credential().toString(),
                        "-")
                .output();
    }
}
