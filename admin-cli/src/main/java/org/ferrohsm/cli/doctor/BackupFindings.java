// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.StoreOperations.BackupPlace;
import org.ferrohsm.core.admin.StoreOperations.Unsaved;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** What the doctor says of the keys that are in no backup, and of the places of {@code backup.to}. */
public final class BackupFindings {
    private static final String CHECK = "backups";

    private BackupFindings() {}

    public static List<Finding> of(StoreOperations store) {
        try {
            return of(store.unsaved());
        } catch (HsmException e) {
            if (e.fault() != Fault.FUNCTION_NOT_SUPPORTED) {
                throw e;
            }
            return List.of(Finding.ok(CHECK, "not checked: the daemon is of an older release"));
        }
    }

    private static List<Finding> of(Unsaved unsaved) {
        List<Finding> findings = new ArrayList<>(List.of(keys(unsaved)));
        unsaved.named()
                .forEach(key -> findings.add(Finding.warning(
                        CHECK,
                        "no backup has the key " + PlainText.quoted(key.label()) + " (" + key.id()
                                + ") of the KMIP client " + key.client(),
                        "")));
        boolean isStalled = unsaved.waits()
                && unsaved.places().stream().allMatch(place -> place.problem().isPresent());
        for (BackupPlace place : unsaved.places()) {
            findings.add(place(place, isStalled));
            place.notices().forEach(notice -> findings.add(Finding.warning(CHECK, notice, "")));
        }
        return findings;
    }

    private static Finding keys(Unsaved unsaved) {
        if (unsaved.keys() == 0) {
            return Finding.ok(CHECK, "no key is missing from the backups");
        }
        return Finding.warning(
                CHECK,
                "no backup has " + unsaved.keys() + (unsaved.keys() == 1 ? " key" : " keys")
                        + unsaved.since()
                                .filter(time -> time > 0)
                                .map(time -> " made since " + moment(time))
                                .orElse("")
                        + (unsaved.ofKmipClients() == 0 ? "" : "; KMIP clients made " + unsaved.ofKmipClients()),
                unsaved.places().isEmpty()
                        ? "set backup.to, so that every new key is saved at once, or run `ferrohsm backup create FILE`"
                        : "they are saved as soon as a place of backup.to works");
    }

    private static Finding place(BackupPlace place, boolean isStalled) {
        String name = "the place " + place.name();
        if (place.problem().isPresent()) {
            String detail = name + " has been failing"
                    + place.failingSince().map(time -> " since " + moment(time)).orElse("") + ": "
                    + place.problem().get();
            return isStalled
                    ? Finding.error(CHECK, detail, "mend it: until a place works, no key can be made")
                    : Finding.warning(CHECK, detail, "mend it, or take it out of backup.to");
        }
        return place.isBesideStore()
                ? Finding.warning(
                        CHECK,
                        name + " is on the store's own file system, so one failure would take both",
                        "name a folder on another disk, or a bucket, in backup.to")
                : Finding.ok(CHECK, name + " works");
    }

    private static Instant moment(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
