// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.security.SecureRandom;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.EncryptedFile;
import org.ferrohsm.client.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key encrypt}. */
@Command(
        name = "encrypt",
        description = "encrypts data of any length with an AES key, or with a public RSA key, which needs no PIN")
public final class KeyEncrypt extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    DataFiles files = new DataFiles();

    KeyEncrypt(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.loginFor(key, invocation, hsm, choice.in(hsm));
            FileKeys keys = new FileKeys(session, key.one(hsm, session).openHalf(session));
            String method = keys.method();
            files.write(
                    invocation,
                    out -> files.read(in -> {
                        EncryptedFile.encrypt(in, out, method, keys::protect, new SecureRandom());
                        return true;
                    }));
        }
        return ExitCode.OK;
    }
}
