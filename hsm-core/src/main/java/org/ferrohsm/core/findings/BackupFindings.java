// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.StoreOperations.BackupPlace;
import org.ferrohsm.core.admin.StoreOperations.Unsaved;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;

/** The last backup, the keys that are in none, and the places of {@code backup.to}. */
final class BackupFindings {
    private static final Duration OLD = Duration.ofDays(30);
    private static final String CREATE = "ferrohsm backup create FILE";
    private static final String VERIFY = "ferrohsm backup verify PLACE --secret file:COPY";
    private static final String SET_PLACE =
            "set backup.to, so that every new key is saved at once, or run `" + CREATE + "`";

    private BackupFindings() {}

    static void of(Examination examination) {
        Unsaved unsaved = UnsavedViews.of(examination.runtime());
        last(examination, unsaved);
        keys(examination, unsaved);
        boolean isStalled = unsaved.waits()
                && unsaved.places().stream().allMatch(place -> place.problem().isPresent());
        for (int i = 0; i < unsaved.places().size(); i++) {
            place(examination, unsaved.places().get(i), i + 1, isStalled);
        }
    }

    /** A database whose key is lost cannot start, so these keys are named. */
    static void ofKmipClients(Examination examination, TokenDescription token) {
        examination.runtime().backups().saving().count().named().stream()
                .filter(key -> key.token().equals(token.id()))
                .forEach(key -> examination
                        .warning(
                                FindingKind.UNSAVED_KEYS,
                                "no backup has the key " + KeyWording.quoted(key.label()) + " (" + key.id()
                                        + ") of the KMIP client " + key.client())
                        .about(key.id().toString())
                        .command(CREATE)
                        .reveals(Detail.NAMES, "no backup has a key of a KMIP client", CREATE));
    }

    /** A place that works has every change, however long ago it got a whole copy. */
    private static void last(Examination examination, Unsaved unsaved) {
        UncheckedStore store = examination.runtime().store();
        Optional<Long> last = store.read(BackupHistory::newest);
        boolean isSaved =
                unsaved.places().stream().anyMatch(place -> place.problem().isEmpty());
        if (last.isEmpty()) {
            if (!isSaved && !store.read(StoreReader::tokens).isEmpty()) {
                examination
                        .warning(FindingKind.BACKUP, "the store has never been backed up")
                        .advice(SET_PLACE)
                        .command(CREATE);
            }
            return;
        }
        Duration age = Duration.ofMillis(examination.now() - last.get());
        Observation found;
        if (age.toDays() < 0 && !isSaved) {
            found = examination.warning(
                    FindingKind.BACKUP,
                    "the last backup is dated " + Examination.moment(last.get())
                            + ", which is in the future, so its age is unknown");
        } else if (age.compareTo(OLD) > 0 && !isSaved) {
            found = examination.warning(FindingKind.BACKUP, "the last backup is " + age.toDays() + " days old");
        } else {
            found = examination.ok(
                    FindingKind.BACKUP, "the last full backup was made at " + Examination.moment(last.get()));
        }
        found.advice(SET_PLACE)
                .command(CREATE)
                .measure("backup_age_seconds", "The age of the last whole backup.", age.toSeconds());
    }

    private static void keys(Examination examination, Unsaved unsaved) {
        if (examination.runtime().backups().saving().lacksVerifiedSeal()) {
            examination
                    .error(
                            FindingKind.UNSAVED_KEYS,
                            "the seals have changed, and no copy of a current one has been verified, so "
                                    + "all changes since then count as unsaved (new keys: " + unsaved.keys() + ")")
                    .about("seals")
                    .advice(
                            "keep a copy of a current seal away from this machine, and run `" + VERIFY
                                    + "` with that copy, or with the seal's passphrase or shares. A seal in a KMS needs no --secret")
                    .command(VERIFY);
            return;
        }
        if (unsaved.keys() == 0) {
            examination.ok(FindingKind.UNSAVED_KEYS, "no key is missing from the backups");
            return;
        }
        examination
                .warning(
                        FindingKind.UNSAVED_KEYS,
                        unsaved.keys() + (unsaved.keys() == 1 ? " key" : " keys")
                                + unsaved.since()
                                        .filter(time -> time > 0)
                                        .map(time -> " made since " + Examination.moment(time))
                                        .orElse("")
                                + (unsaved.keys() == 1 ? " is" : " are") + " in no backup"
                                + (unsaved.ofKmipClients() == 0
                                        ? ""
                                        : "; KMIP clients made " + unsaved.ofKmipClients()))
                .advice(unsaved.places().isEmpty() ? SET_PLACE : "they are saved as soon as a place of backup.to works")
                .command(CREATE);
    }

    /** Its name is a path, so most readers know a place by its position. */
    private static void place(Examination examination, BackupPlace place, int position, boolean isStalled) {
        Level level = Level.OK;
        String state = " works";
        String advice = "";
        if (place.problem().isPresent()) {
            level = isStalled ? Level.ERROR : Level.URGENT;
            state = " has been failing"
                    + place.failingSince()
                            .map(time -> " since " + Examination.moment(time))
                            .orElse("");
            advice = isStalled
                    ? "repair it: no key can be created until a backup place works"
                    : "repair it, or remove it from backup.to";
        } else if (place.isBesideStore()) {
            level = Level.WARNING;
            state =
                    " is on the store's own file system, so one disk failure would destroy both the store and these backups";
            advice = "name a folder on another disk, or a bucket, in backup.to";
        }
        String number = "place " + position + " of backup.to";
        examination
                .add(
                        FindingKind.BACKUP_PLACE,
                        level,
                        "the place " + place.name() + state
                                + place.problem().map(why -> ": " + why).orElse(""))
                .about(Integer.toString(position))
                .advice(advice)
                .reveals(Detail.FILES, number + state, "ferrohsm doctor");
        place.notices()
                .forEach(notice -> examination
                        .warning(FindingKind.BACKUP_PLACE, notice)
                        .about(position + " notice")
                        .reveals(Detail.FILES, number + " needs attention", "ferrohsm doctor"));
    }
}
