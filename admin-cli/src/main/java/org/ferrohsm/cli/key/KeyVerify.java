// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.DataSigner;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key verify}. */
@Command(
        name = "verify",
        description = "verifies a signature, and names the version of the key that made it; public keys need no PIN")
public final class KeyVerify extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(names = "--in", paramLabel = "FILE", description = "the data (default: standard input)")
    @Nullable
    Path data;

    @Option(names = "--signature", paramLabel = "FILE", required = true, description = "the signature")
    Path signature = Path.of("");

    KeyVerify(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        byte[] signed = SignatureFile.read(signature);
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            // Only a login shows the versions that are secret keys, or that have lost their public keys.
            Session session =
                    pin.isGiven() ? pin.login(invocation, hsm, token) : pin.loginFor(key, invocation, hsm, token);
            StoredKey signer = signer(hsm, session, signed);
            String state = signer.state().equals(KeyState.ACTIVE.toString()) ? "" : ", which is " + signer.state();
            invocation
                    .output()
                    .statement(
                            "The signature is valid: signed by " + signer.described() + state + ".",
                            Map.of("valid", true, "label", signer.label(), "id", signer.id(), "state", signer.state()));
        }
        return ExitCode.OK;
    }

    private StoredKey signer(Hsm hsm, Session session, byte[] signed) {
        RepeatedInput input = new RepeatedInput(DataFiles.fileOf(data));
        try {
            return new VersionSearch(invocation, hsm, session, key)
                    .find(version -> {
                        StoredKey verifier = version.verifier(hsm, session);
                        DataSigner check = new DataSigner(session, verifier, signing.of(verifier));
                        return input.readUntilApproved(invocation.approvals(), in -> {
                            check.verify(in, signed);
                            return true;
                        });
                    })
                    .key();
        } catch (RepeatedInput.TooLongException e) {
            throw Fault.SIGNATURE_INVALID.because(
                    "the signature does not match the key's newest version, and " + e.getMessage()
                            + " for the older ones: save the data and use --in FILE, or name the version as NAME@NUMBER",
                    e);
        }
    }
}
