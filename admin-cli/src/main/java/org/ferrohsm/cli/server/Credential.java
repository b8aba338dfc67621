// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.store.SealSecrets;

/** The secret of the credential seal. systemd encrypts it for this machine, and the safe has it in the clear. */
record Credential(ServerSystem system) {
    static final String REMEDY = "run `ferrohsm server init --safe FOLDER`, or see docs/runbooks/lost-seal.md";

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

    /** Keeps the old file, because it may open again on the machine or with the TPM that it was made for. */
    void replace(byte[] secret) {
        Path file = system.layout().credential();
        Path aside = Path.of(file + ".unreadable");
        for (int number = 2; Files.exists(aside); number++) {
            aside = Path.of(file + ".unreadable-" + number);
        }
        Disk.move(file, aside);
        install(secret);
    }

    boolean isReadable() {
        return decrypt().status() == 0;
    }

    byte[] read() {
        ServerSystem.Result result = decrypt();
        if (result.status() != 0) {
            throw new CliException(
                    ExitCode.DAMAGED,
                    "systemd cannot decrypt " + system.layout().credential() + " ("
                            + result.errors().strip() + "): " + REMEDY);
        }
        return result.output();
    }

    private ServerSystem.Result decrypt() {
        return system.attempt(
                "systemd-creds", "decrypt", NAME, system.layout().credential().toString(), "-");
    }

    /** Installs the unit that runs before each start of the daemon. */
    List<Step> unit() {
        Layout layout = system.layout();
        Path file = layout.units().resolve(Units.CREDENTIAL);
        byte[] text = """
                # `ferrohsm server init` writes this file. systemd starts no unit whose credential it cannot decrypt, so the
                # daemon's unit is shown the credential only if it can. Otherwise the daemon starts sealed, and takes shares.
                [Unit]
                Description=FerroHSM check of the seal's credential
                StartLimitIntervalSec=0

                [Service]
                Type=oneshot
                ExecStart=rm -f %1$s
                ExecStart=systemd-creds decrypt %2$s %3$s -
                ExecStart=ln -s %3$s %1$s
                # The output is the secret.
                StandardOutput=null
                StandardError=journal
                TimeoutStartSec=60
                LimitCORE=0
                """.formatted(layout.checkedCredential(), NAME, layout.credential())
                .getBytes(StandardCharsets.UTF_8);
        return Disk.has(file, text)
                ? List.of()
                : List.of(new Step("Install the unit " + Units.CREDENTIAL + ".", () -> Disk.writePublic(file, text)));
    }
}
