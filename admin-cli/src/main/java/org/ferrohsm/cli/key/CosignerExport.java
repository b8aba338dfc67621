// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.CosignerOperations.Holding;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.threshold.Group;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cosigner export}. */
@Command(
        name = "export",
        description = {
            "writes a shared key's group file again",
            "It works on the front and on each co-signer, whose SO can use --so-pin instead of the user PIN."
        })
public final class CosignerExport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Parameters(
            paramLabel = "NAME",
            description = "the key's label or, for a co-signer's SO, a fingerprint from `cosigner list`")
    String name = "";

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "the new file")
    Path out = Path.of("");

    CosignerExport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (pin.isGiven() && soPin.isGiven()) {
            throw new CliException(ExitCode.USAGE, "use only one of --pin and --so-pin");
        }
        OutputFile.requireWritable(out);
        try (Hsm hsm = invocation.open()) {
            Group group = soPin.isGiven()
                    ? held(hsm.admin()
                            .cosigners()
                            .holdings(
                                    soPin.login(invocation, hsm, choice.in(hsm)).handle()))
                    : Groups.named(hsm, pin.login(invocation, hsm, choice.in(hsm)), name)
                            .orElseThrow(this::notFound);
            OutputFile.write(out, false, writer -> writer.write(group.text()));
            Map<String, Object> fields = Groups.fields(group);
            fields.put("file", out.toString());
            invocation
                    .output()
                    .statement(
                            "Wrote " + out + ", the group file of epoch " + group.epoch() + " with the fingerprint "
                                    + group.fingerprint() + ".",
                            fields);
        }
        return ExitCode.OK;
    }

    /** A label only stands for a share in use, since an unfinished dealing has the same. */
    private Group held(List<Holding> holdings) {
        List<Group> found = holdings.stream()
                .filter(each -> (each.label().equals(name) && each.publicKey().length > 0)
                        || Group.decode(each.group()).fingerprint().equals(Groups.fingerprint(name)))
                .map(each -> Group.decode(each.group()))
                .toList();
        if (found.stream().map(Group::fingerprint).distinct().count() > 1) {
            throw new CliException(
                    ExitCode.USAGE, "several shares have that label: give a fingerprint from `ferrohsm cosigner list`");
        }
        return found.stream().findFirst().orElseThrow(this::notFound);
    }

    private CliException notFound() {
        return new CliException(Fault.KEY_HANDLE_INVALID, "the token has no shared key " + PlainText.quoted(name));
    }
}
