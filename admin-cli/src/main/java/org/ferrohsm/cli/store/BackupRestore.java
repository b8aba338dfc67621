// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.fault.HsmException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code backup restore}. */
@Command(
        name = "restore",
        description = {
            "restores a backup to an empty store; needs one of the seals that the store had then",
            "A new audit log begins. The old one, up to the backup, is written to a file and can"
                    + " still be verified."
        })
public final class BackupRestore extends Verb {
    @Parameters(paramLabel = "FILE", description = "the backup")
    Path file = Path.of("");

    @Mixin
    SecretOption secrets = new SecretOption();

    BackupRestore(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        HsmRestore.Restored restored;
        try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            restored = secrets.unsealing(
                    invocation, seals -> new HsmRestore(config, Hsm.actor()).restore(file, seals, bar));
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
        Map<String, Object> fields = BackupText.fields(restored.manifest());
        fields.put("store", config.store());
        fields.put("oldLog", restored.oldLog().toString());
        fields.put("newKey", restored.newKey().toString());
        invocation
                .output()
                .statement(
                        List.of(
                                "Restored " + BackupText.contents(restored.manifest()) + " to " + config.store()
                                        + ", as they were at " + BackupText.origin(restored.manifest()) + ".",
                                "Everything after the backup is lost: newer keys are gone, destroyed keys are back, and"
                                        + " the PINs are those from the time of the backup.",
                                "The audit log up to the backup is in " + restored.oldLog()
                                        + ", and a new one has begun: move its verification key " + restored.newKey()
                                        + " to the auditor."),
                        fields);
        return ExitCode.OK;
    }
}
