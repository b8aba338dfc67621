// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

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
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key decrypt}. */
@Command(name = "decrypt", description = "decrypts files written by `ferrohsm key encrypt`")
public final class KeyDecrypt extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    DataFiles files = new DataFiles();

    KeyDecrypt(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            FileKeys keys = new FileKeys(session, key.half(session, Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY));
            files.read(in -> {
                EncryptedFile.Header header = EncryptedFile.header(in);
                files.write(
                        invocation,
                        out -> EncryptedFile.decrypt(header, in, out, guarded -> keys.open(header.method(), guarded)));
                return true;
            });
        }
        return ExitCode.OK;
    }
}
