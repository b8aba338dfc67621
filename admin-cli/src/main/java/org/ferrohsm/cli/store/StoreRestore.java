// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.LaterChanges;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.LaterRecords;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.secret.SecretBytes;

/** One restore of a backup or a place to an empty store, and what the operator must be told of it. */
public final class StoreRestore {
    private static final String UNDONE =
            "Newer keys are missing until you recover them. Keys that were destroyed, suspended or marked as compromised work again, and so do revoked API tokens and issuer keys, removed clients, users and approvers, and earlier PINs, policies and seals.";

    private final HsmConfig config;
    private final String source;
    private final Selection selection;
    private final boolean trial;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** {@code source} is a file, a folder or a bucket. */
    public StoreRestore(HsmConfig config, String source, Selection selection, boolean trial) {
        this.config = config;
        this.source = source;
        this.selection = selection;
        this.trial = trial;
    }

    /** Without {@code secrets}, a seal must open by itself. A place's files are first copied to {@code scratch}. */
    public void run(SecretBytes secrets, Path scratch, Progress progress) {
        try (Ceremony ceremony = new Ceremony(config.seals(), System::nanoTime)) {
            run(ceremony.with(secrets, ""), scratch, progress);
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    private void run(SealKeySource seals, Path scratch, Progress progress) {
        Optional<Place> place = PlaceOptions.place(config, source);
        HsmRestore.Restored restored = restore(place, seals, scratch, progress);
        fields.put("store", config.store());
        fields.put("oldLog", restored.oldLog().toString());
        fields.put("firstLostRecord", restored.firstLost());
        fields.put("newKey", restored.newKey().toString());
        fields.put("trial", trial);
        if (trial) {
            lines.add("This is a trial copy. It sends nothing to webhooks, anchors or backup.to, so never put it"
                    + " into service. It has the real keys: delete it when you are done.");
        } else {
            tellOfOthers(restored, place);
            tellOfLater(restored, place);
        }
        place.ifPresent(from -> ArchiveText.addFound(from, lines, fields));
        BackupText.addAccounts(restored.accounts(), lines, fields);
    }

    public List<String> lines() {
        return lines;
    }

    Map<String, Object> fields() {
        return fields;
    }

    private HsmRestore.Restored restore(Optional<Place> place, SealKeySource seals, Path scratch, Progress progress) {
        HsmRestore real = new HsmRestore(config, Hsm.actor());
        HsmRestore restore = trial ? real.asTrial() : real;
        if (place.isPresent()) {
            HsmRestore.FromPlace result = restore.restore(place.get(), selection, seals, scratch, progress);
            lines.add("Restored " + BackupText.contents(result) + ", to " + config.store() + ".");
            lines.addAll(BackupText.end(result.chosen()));
            fields.putAll(BackupText.fields(result));
            return result.restored();
        }
        HsmRestore.Restored restored = restore.restore(PlaceOptions.path(source), seals, scratch, progress);
        lines.add("Restored " + BackupText.contents(restored.manifest()) + " to " + config.store()
                + ", as they were at " + BackupText.origin(restored.manifest()) + ".");
        fields.putAll(BackupText.fields(restored.manifest()));
        return restored;
    }

    private void tellOfLater(HsmRestore.Restored restored, Optional<Place> place) {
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

    private void tellOfOthers(HsmRestore.Restored restored, Optional<Place> place) {
        List<LaterRecords> others = restored.others();
        if (place.isPresent() && others.stream().noneMatch(LaterRecords::isAnchor)) {
            lines.add(
                    "No anchor is configured, so FerroHSM cannot tell whether the backup place has lost its newest files.");
        }
        Map<String, Object> inPlaces = new LinkedHashMap<>();
        for (LaterRecords other : others) {
            lines.add(sentence(other, restored.lastKept()));
            other.changes().ifPresent(later -> {
                lines.addAll(later.lines());
                inPlaces.put(other.name(), BackupText.fields(later));
            });
        }
        fields.put("laterInOtherPlaces", inPlaces);
        others.stream()
                .filter(LaterRecords::isAnchor)
                .flatMapToLong(anchor -> anchor.last().stream())
                .max()
                .ifPresent(known -> fields.put("lastAnchoredRecord", known));
    }

    private static String sentence(LaterRecords other, long last) {
        String name = (other.isAnchor() ? "anchor " : "place ") + other.name();
        if (!other.unread().isEmpty()) {
            return "The " + name + " was not read, and may show later audit records: " + other.unread() + ".";
        }
        long known = other.last().orElse(-1);
        if (known <= last) {
            boolean isSure = other.changes().map(LaterChanges::isEmpty).orElse(true);
            return "The " + name + (isSure ? " shows no later audit record." : " may show later audit records.");
        }
        if (other.changes().filter(LaterChanges::isEmpty).isPresent()) {
            return "The " + name + " shows later audit records, up to " + known + ", but no later change.";
        }
        return "WARNING: the " + name + " shows later audit records, up to " + known + ". "
                + (other.isAnchor()
                        ? "They may be uses of keys, which are saved once a minute, or changes that are now undone."
                        : "Restore from that place instead, or compare it with `ferrohsm backup show`.");
    }
}
