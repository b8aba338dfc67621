// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.threshold.Card;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cosigner card}. */
@Command(
        name = "card",
        description =
                "on a co-signer: writes the token's card, which has its name and public member key, for the front")
public final class CosignerCard extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "what the front calls this co-signer, e.g. ams")
    String name = "";

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "the new file")
    Path out = Path.of("");

    CosignerCard(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        OutputFile.requireWritable(out);
        try (Hsm hsm = invocation.open()) {
            Card card = Card.decode(hsm.admin()
                    .cosigners()
                    .card(pin.login(invocation, hsm, choice.in(hsm)).handle(), name));
            OutputFile.write(out, false, writer -> writer.write(card.text()));
            invocation
                    .output()
                    .statement(
                            "Wrote " + out + ", the card of " + name + " with the fingerprint " + card.fingerprint()
                                    + ".",
                            Map.of("name", name, "fingerprint", card.fingerprint(), "file", out.toString()));
        }
        return ExitCode.OK;
    }
}
