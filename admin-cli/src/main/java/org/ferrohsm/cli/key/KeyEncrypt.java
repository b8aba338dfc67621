// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.security.SecureRandom;
import org.ferrohsm.cli.command.ChosenKey;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.FormatOption;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.EncryptedFile;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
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

    @Mixin
    AssociatedData associated = new AssociatedData();

    @Mixin
    FormatOption format = new FormatOption();

    KeyEncrypt(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        int fileFormat = format.checked();
        try (Hsm hsm = invocation.open()) {
            Session session = pin.loginFor(key, invocation, hsm, choice.in(hsm));
            ChosenKey chosen = key.one(hsm, session);
            FileKeys keys = new FileKeys(session, chosen.openHalf(session), associated.bytes());
            long version = chosen.version().map(Version::number).orElse(0L);
            EncryptedFile.FirstLine line = new EncryptedFile.FirstLine(fileFormat, keys.method(), version);
            files.write(
                    invocation,
                    out -> files.read(in -> {
                        EncryptedFile.encrypt(in, out, line, keys::protect, new SecureRandom());
                        return true;
                    }));
        }
        return ExitCode.OK;
    }
}
