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
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code backup restore}. */
@Command(
        name = "restore",
        description = {
            "restores a backup to an empty store; needs one of the seals that the store had then, or --secret",
            "A new audit log begins. The old one, up to the backup, is written to a file and can"
                    + " still be verified."
        })
public final class BackupRestore extends Verb {
    @Parameters(paramLabel = "FILE", description = "the backup")
    Path file = Path.of("");

    BackupRestore(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        DaemonAccount.SHIPPED.refuseStoreOfRoot(config);
        DaemonAccount.SHIPPED
                .adviceOnStore(config)
                .ifPresent(advice -> invocation.remark("Restoring to this account's own store. " + advice));
        HsmRestore.Restored restored;
        SecretBytes secrets = invocation.secrets();
        try (Ceremony ceremony = new Ceremony(config.seals(), System::nanoTime);
                ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            restored = new HsmRestore(config, Hsm.actor()).restore(file, ceremony.with(secrets, ""), bar);
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
        Map<String, Object> fields = BackupText.fields(restored.manifest());
        fields.put("store", config.store());
        fields.put("oldLog", restored.oldLog().toString());
        fields.put("firstLostRecord", restored.firstLost());
        fields.put("newKey", restored.newKey().toString());
        invocation
                .output()
                .statement(
                        List.of(
                                "Restored " + BackupText.contents(restored.manifest()) + " to " + config.store()
                                        + ", as they were at " + BackupText.origin(restored.manifest()) + ".",
                                "Everything after the backup is undone. Newer keys are gone. Keys that were destroyed, suspended or marked as compromised work again, and so do revoked API tokens and issuer keys, removed clients, users and approvers, and earlier PINs, policies and seals.",
                                "Repeat those changes before you start any program. If you still have the old store, this lists them: ferrohsm audit show --changes --from "
                                        + restored.firstLost() + " --store OLD",
                                "The audit log up to the backup is in " + restored.oldLog()
                                        + ", and a new one has begun: move its verification key " + restored.newKey()
                                        + " to the auditor."),
                        fields);
        return ExitCode.OK;
    }
}
