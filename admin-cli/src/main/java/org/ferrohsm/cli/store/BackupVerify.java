// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.maintenance.BackupService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code backup verify}. */
@Command(name = "verify", description = "checks that a backup is intact and can be restored here; needs no store")
public final class BackupVerify extends Verb {
    @Parameters(paramLabel = "FILE", description = "the backup")
    Path file = Path.of("");

    @Option(
            names = "--checkpoint-keys",
            paramLabel = "FILE",
            description = "the log's keys: the output of `audit checkpoint --keys`. Checks that the backup comes"
                    + " from their store")
    @Nullable
    Path keys;

    @Mixin
    SecretOption secrets = new SecretOption();

    BackupVerify(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        BackupService.Checked checked;
        try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            checked = secrets.unsealing(
                    invocation,
                    seals ->
                            BackupService.check(file, keys == null ? List.of() : AuditEvidence.keys(keys), seals, bar));
        }
        List<String> lines = new ArrayList<>();
        lines.add("OK: " + file + " is intact, written at " + BackupText.origin(checked.manifest()) + ": "
                + BackupText.contents(checked.manifest()) + ".");
        if (checked.unsigned() != null) {
            lines.add("Its origin was not checked: " + checked.unsigned());
        }
        if (checked.unopened() != null) {
            lines.add("It cannot be restored here: " + checked.unopened());
        }
        Map<String, Object> fields = BackupText.fields(checked.manifest());
        fields.put("ok", true);
        fields.put("signed", checked.unsigned() == null);
        fields.put("opened", checked.unopened() == null);
        invocation.output().statement(lines, fields);
        return ExitCode.OK;
    }
}
