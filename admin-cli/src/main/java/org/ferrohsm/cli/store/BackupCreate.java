// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Safekeeping;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealSlot;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code backup create}. */
@Command(
        name = "create",
        description = {
            "writes all tokens, their policies and the audit log to an encrypted file; programs can" + " keep running",
            "If a token's policy requires approval for backups, the first call opens a request. Run"
                    + " the command again once it is approved."
        })
public final class BackupCreate extends Verb {
    @Parameters(paramLabel = "FILE", description = "a file that does not exist yet")
    Path file = Path.of("");

    BackupCreate(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        NewFile.requireOnDisk(file);
        Backup backup = invocation.daemon().map(this::download).orElseGet(this::write);
        Map<String, Object> fields = BackupText.fields(backup.manifest());
        fields.put("file", file.toString());
        List<String> seals =
                backup.seals().seals().stream().map(SealOperations.Seal::name).toList();
        if (seals.contains(SealSlot.DEFAULT)) {
            fields.put("sealKey", backup.sealKey());
        }
        fields.put("seals", seals);
        fields.put("keep", backup.keep().files());
        List<String> lines =
                new ArrayList<>(List.of("Wrote " + BackupText.contents(backup.manifest()) + " to " + file + "."));

        if (backup.keep().seals().size() != 1) {
            lines.add("It can only be restored with one of these seals, as they are now: " + String.join(", ", seals)
                    + ".");
        }
        lines.addAll(backup.keep().lines());
        invocation.output().statement(lines, fields);
        backup.keep().warn(invocation, List.of());
        return ExitCode.OK;
    }

    private record Backup(Manifest manifest, String sealKey, SealOperations.Status seals, Safekeeping keep) {}

    private Backup write() {
        try (HsmRuntime runtime = HsmRuntime.open(invocation.config());
                ProgressBar bar = new ProgressBar(invocation, "tokens, objects and records")) {
            Manifest manifest = invocation
                    .approvals()
                    .repeat(() -> runtime.backups().create(runtime.newApplication(Hsm.actor()), file, bar));
            return new Backup(
                    manifest,
                    runtime.config().sealKeyFile().toString(),
                    runtime.seals().status(),
                    new Safekeeping(runtime.seals().recovery()));
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    /** The file is created first, so that a wrong path does not use up an approval. */
    private Backup download(Hsm daemon) {
        try (daemon;
                ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            StoreOperations store = daemon.admin().store();
            NewFile.writeBytes(file, true, out -> {
                long length = store.createBackup();
                long done = 0;
                for (byte[] part = store.readBackup(); part.length > 0; part = store.readBackup()) {
                    out.write(part);
                    done += part.length;
                    bar.at(done, length);
                }
            });
            NewFile.sync(file);
            return new Backup(
                    Manifest.read(file, (done, total) -> {}),
                    store.location().sealKey(),
                    daemon.admin().seals().status(),
                    Safekeeping.of(daemon.admin().seals()));
        }
    }
}
