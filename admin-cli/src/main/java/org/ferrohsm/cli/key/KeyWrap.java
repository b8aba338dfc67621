// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.text.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key wrap}. */
@Command(
        name = "wrap",
        description = "wraps an exportable key for a trusted public key, as a cloud's key service imports it")
public final class KeyWrap extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(
            names = "--for",
            required = true,
            paramLabel = "LABEL",
            description = "the cloud's public key, from `key import`")
    String recipient = "";

    @Option(names = "--format", required = true, paramLabel = "FORMAT", description = "aws, google or azure")
    CloudFormat format = CloudFormat.aws;

    @Option(
            names = "--kid",
            paramLabel = "URL",
            description = "for azure: the key identifier of the vault's key exchange key")
    String kid = "";

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file for the wrapped key")
    Path out = Path.of("");

    KeyWrap(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (format == CloudFormat.azure ? !kid.matches("https://[^/\\s]+/keys/[^/\\s]+/[^/\\s]+") : !kid.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE, "--format azure, and no other, needs --kid https://VAULT/keys/NAME/VERSION");
        }
        OutputFile.requireWritable(out);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            StoredKey leaving = key.one(hsm, session).secretHalf();
            KeyName name = new KeyName();
            name.setName(recipient);
            StoredKey wrappingKey = name.one(hsm, session).openHalf(session);
            format.require(wrappingKey);
            byte[] wrapped = wrap(session, leaving, wrappingKey);
            OutputFile.writeBytes(out, true, file -> file.write(format.file(wrapped, kid)));
            report(leaving, wrappingKey);
        }
        return ExitCode.OK;
    }

    /** The token decides. This only adds the command that helps. */
    private byte[] wrap(Session session, StoredKey leaving, StoredKey wrappingKey) {
        try {
            return session.wrap(format.call(leaving), wrappingKey.handle(), leaving.handle());
        } catch (HsmException e) {
            if (e.fault() == Fault.KEY_UNEXTRACTABLE) {
                throw e.fault()
                        .because(
                                leaving.described()
                                        + " can never leave the token: create another with `ferrohsm key generate --exportable`",
                                e);
            }
            if (e.fault() == Fault.KEY_NOT_WRAPPABLE && !wrappingKey.flag(Cka.CKA_TRUSTED)) {
                throw e.fault()
                        .because(
                                e.getMessage() + ": the security officer must run "
                                        + ShellCommand.of("ferrohsm key trust").option("--label", wrappingKey.label()),
                                e);
            }
            throw e;
        }
    }

    private void report(StoredKey leaving, StoredKey wrappingKey) {
        String method = format.method(leaving, wrappingKey);
        String fingerprint = KeyWording.fingerprint(wrappingKey.publicKeyInfo());
        Map<String, Object> fields = leaving.fields();
        fields.put("method", method);
        fields.put("wrappingKeySha256", fingerprint);
        invocation
                .output()
                .statement(
                        List.of(
                                "Wrapped " + leaving.described() + " for the public key with the SHA-256 " + fingerprint
                                        + ".",
                                "Import " + out + " with the method " + method + "."),
                        fields);
    }
}
