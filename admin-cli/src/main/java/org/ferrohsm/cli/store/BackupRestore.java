// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.LaterRecords;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code backup restore}. */
@Command(
        name = "restore",
        description = {
            "restores a backup or a place to an empty store; needs one of the seals that the store had then, or --secret",
            "A place is restored up to its last change. A new audit log begins. The old one, up to the backup, is"
                    + " written to a file and can still be verified."
        })
public final class BackupRestore extends Verb {
    private static final String UNDONE =
            "Newer keys are gone. Keys that were destroyed, suspended or marked as compromised work again, and so do revoked API tokens and issuer keys, removed clients, users and approvers, and earlier PINs, policies and seals.";

    @Mixin
    PlaceOptions source = new PlaceOptions();

    @Option(
            names = "--trial",
            description = "make a copy to rehearse with, which never sends anything to webhooks, anchors or backup.to")
    boolean trial;

    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();

    BackupRestore(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        Optional<Place> place = source.place(config);
        DaemonAccount.SHIPPED.refuseStoreOfRoot(config);
        DaemonAccount.SHIPPED
                .adviceOnStore(config)
                .ifPresent(advice -> invocation.remark("Restoring to this account's own store. " + advice));
        HsmRestore.Restored restored = restore(config, place);
        fields.put("store", config.store());
        fields.put("oldLog", restored.oldLog().toString());
        fields.put("firstLostRecord", restored.firstLost());
        fields.put("newKey", restored.newKey().toString());
        fields.put("trial", trial);
        if (trial) {
            lines.add("This is a trial copy. It sends nothing to webhooks, anchors or backup.to, so never put it"
                    + " into service. It has the real keys: delete it when you are done.");
        } else {
            tellOfLater(config, restored, place);
        }
        BackupText.addAccounts(restored.accounts(), lines, fields);
        invocation.output().statement(lines, fields);
        return ExitCode.OK;
    }

    private HsmRestore.Restored restore(HsmConfig config, Optional<Place> place) {
        HsmRestore real = new HsmRestore(config, Hsm.actor());
        HsmRestore restore = trial ? real.asTrial() : real;
        SecretBytes secrets = invocation.secrets();
        try (Ceremony ceremony = new Ceremony(config.seals(), System::nanoTime);
                ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            SealKeySource seals = ceremony.with(secrets, "");
            if (place.isPresent()) {
                HsmRestore.FromPlace result =
                        restore.restore(place.get(), source.selection(), seals, PlaceOptions.scratch(config), bar);
                lines.add("Restored " + BackupText.contents(result) + ", to " + config.store() + ".");
                lines.addAll(BackupText.end(result.chosen()));
                fields.putAll(BackupText.fields(result));
                return result.restored();
            }
            HsmRestore.Restored restored = restore.restore(source.file(), seals, bar);
            lines.add("Restored " + BackupText.contents(restored.manifest()) + " to " + config.store()
                    + ", as they were at " + BackupText.origin(restored.manifest()) + ".");
            fields.putAll(BackupText.fields(restored.manifest()));
            return restored;
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    private void tellOfLater(HsmConfig config, HsmRestore.Restored restored, Optional<Place> place) {
        place.ifPresent(from -> tellOfOthers(
                LaterRecords.ask(config, restored.manifest().record().log(), restored.firstLost(), from.name()),
                restored.firstLost() - 1));
        lines.add((place.isPresent() ? "Any change after the last record" : "Everything after the backup")
                + " is undone. " + UNDONE);
        lines.add(
                "Repeat those changes before you start any program. If you still have the old store, this lists them: ferrohsm audit show --changes --from "
                        + restored.firstLost() + " --store OLD");
        lines.add("Do not restart a KMIP client that may have made a key since then: it would get Item Not Found, and"
                + " its memory may have the only copy. Bring the key back with `ferrohsm key recover`, or rotate it in"
                + " the running client.");
        lines.add("The audit log up to the backup is in " + restored.oldLog()
                + ", and a new one has begun: move its verification key " + restored.newKey() + " to the auditor.");
    }

    private void tellOfOthers(List<LaterRecords> others, long last) {
        if (others.stream().noneMatch(LaterRecords::isAnchor)) {
            lines.add("No anchor is configured, so nothing shows whether the place has lost its last files.");
        }
        others.forEach(other -> lines.add(sentence(other, last)));
        others.stream()
                .filter(LaterRecords::isAnchor)
                .flatMapToLong(anchor -> anchor.last().stream())
                .max()
                .ifPresent(known -> fields.put("lastAnchoredRecord", known));
    }

    private static String sentence(LaterRecords other, long last) {
        String name = (other.isAnchor() ? "anchor " : "place ") + other.name();
        if (!other.unread().isEmpty()) {
            return "The " + name + " was not read, and may know later records: " + other.unread() + ".";
        }
        long known = other.last().orElse(-1);
        if (known <= last) {
            return "The " + name + " knows no later record.";
        }
        return "WARNING: the " + name + " knows later records, up to " + known + ". "
                + (other.isAnchor()
                        ? "They may be uses of keys, which are saved once a minute, or changes that are now lost."
                        : "Restore from there instead, or compare it with `ferrohsm backup show`.");
    }
}
