// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.ChainCopy;
import org.ferrohsm.core.boot.BackupTrial;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.Verification;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.maintenance.BackupService;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code backup verify}. */
@Command(
        name = "verify",
        description = {
            "checks that a backup or a place is intact and can be restored here; needs no store",
            "A place is restored to a scratch store in the temporary folder, and every row is compared with the log."
                    + " The log's archives in it are verified too. It only writes an empty file to the place,"
                    + " if a chain is damaged or the store waits for a new seal to be verified.",
            "Exits with 13 if no seal opens it, or an archive is damaged. With --secret, only those secrets are tried, and all must be right."
        })
public final class BackupVerify extends Verb {
    @Mixin
    PlaceOptions source = new PlaceOptions();

    @Option(
            names = "--checkpoint-keys",
            paramLabel = "FILE",
            description = "the log's keys: the output of `audit checkpoint --keys`. Checks that the backup comes"
                    + " from their store")
    @Nullable
    Path keys;

    @Option(
            names = "--without-seal",
            description = "only check that the file is intact, and its origin; for those who have no seal")
    boolean withoutSeal;

    BackupVerify(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        return source.place(invocation.config()).map(this::verify).orElseGet(() -> verify(source.file()));
    }

    private ExitCode verify(Place place) {
        if (withoutSeal) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the increments in a backup place cannot be checked without a seal: leave out --without-seal");
        }
        List<NoteKey> signers = signers();
        HsmRestore.FromPlace tried;
        List<String> verifiedSeals;
        try (Ceremony ceremony = new Ceremony(invocation.config().seals(), System::nanoTime)) {
            Verification seals = seals(ceremony);
            try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
                tried = BackupTrial.run(
                        place, source.selection(), seals, PlaceOptions.scratch(invocation.config()), bar);
            } catch (HsmException e) {
                seals.failed(place, e).forEach(text -> invocation.remark("Warning: " + text + "."));
                throw e;
            }
            verifiedSeals = seals.passed(place);
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
        ChainCopy chain = tried.chosen().copy();
        String unsigned = chain.manifest().unsigned(chain.name(), signers);
        List<String> lines = new ArrayList<>();
        lines.add("OK: " + place.name() + " can be restored: " + BackupText.contents(tried) + ".");
        lines.addAll(BackupText.end(tried.chosen()));
        lines.addAll(verifiedSeals);
        if (unsigned != null) {
            lines.add("Its origin was not checked: " + unsigned);
        }
        Map<String, Object> fields = BackupText.fields(tried);
        boolean areArchivesOk =
                ArchiveText.addVerified(place, chain.manifest().record().log(), signers, lines, fields);
        fields.put("ok", areArchivesOk);
        fields.put("signed", unsigned == null);
        fields.put("opened", true);
        BackupText.addAccounts(tried.restored().accounts(), lines, fields);
        invocation.output().statement(lines, fields);
        return areArchivesOk ? ExitCode.OK : ExitCode.DAMAGED;
    }

    private Verification seals(Ceremony ceremony) {
        return new Verification(invocation.config(), invocation.secrets(), ceremony.withEvery(invocation.secrets()));
    }

    private List<NoteKey> signers() {
        return keys == null ? List.of() : AuditEvidence.keys(keys);
    }

    private ExitCode verify(Path file) {
        ServiceAccounts accounts = new ServiceAccounts(Machine.clock().millis());
        BackupService.Checked checked = check(file, accounts);
        boolean failed = !withoutSeal && checked.unopened() != null;
        String intact = file + " is intact, written at " + BackupText.origin(checked.manifest()) + ": "
                + BackupText.contents(checked.manifest()) + ".";
        List<String> lines = new ArrayList<>();
        if (failed) {
            lines.add("FAILED: " + file + " cannot be restored here: " + checked.unopened());
            DaemonAccount.SHIPPED.advice().ifPresent(lines::add);
            lines.add(intact + " To check only that, add --without-seal.");
        } else {
            lines.add("OK: " + intact);
        }
        if (checked.unsigned() != null) {
            lines.add("Its origin was not checked: " + checked.unsigned());
        }
        if (withoutSeal) {
            lines.add("No seal was tried, so this does not show that it can be restored.");
        }
        Map<String, Object> fields = BackupText.fields(checked.manifest());
        fields.put("ok", !failed);
        fields.put("signed", checked.unsigned() == null);
        fields.put("opened", checked.unopened() == null);
        BackupText.addAccounts(accounts, lines, fields);
        invocation.output().statement(lines, fields);
        return failed ? ExitCode.DAMAGED : ExitCode.OK;
    }

    private BackupService.Checked check(Path file, ServiceAccounts accounts) {
        try (Ceremony ceremony = new Ceremony(invocation.config().seals(), System::nanoTime)) {
            SealKeySource seals = withoutSeal ? null : seals(ceremony);
            try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
                return BackupService.check(file, signers(), seals, bar, accounts::add);
            }
        }
    }
}
