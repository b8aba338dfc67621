// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.StoreMaintenance;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code store copy}. */
@Command(
        name = "copy",
        description = {
            "copies all tokens and the audit log to an empty store, and retires the original",
            "Stop all programs and daemons first. The copy is read back and compared. If the command is interrupted, run it again."
        })
public final class StoreCopy extends Verb {
    @Parameters(paramLabel = "URL", description = "the new store: postgres://HOST/DATABASE or sqlite:PATH")
    String url = "";

    @Option(
            names = "--force",
            description = "copy a retired store again. Only safe if its first copy has never been used")
    boolean force;

    StoreCopy(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig source = invocation.config();
        HsmConfig target = invocation.configWithStore(url);
        BackupContents copied = new StoreMaintenance(source, Machine.clock()).copyTo(target, force);
        invocation
                .output()
                .statement(
                        List.of(
                                "Copied " + BackupText.contents(copied) + ", and compared them with the original.",
                                source.store() + " is now retired. Put this line in the configuration:",
                                "store = " + target.store()),
                        new TreeMap<>(Map.of(
                                "store",
                                target.store(),
                                "tokens",
                                copied.tokens(),
                                "objects",
                                copied.objects(),
                                "records",
                                copied.records())));
        return ExitCode.OK;
    }
}
