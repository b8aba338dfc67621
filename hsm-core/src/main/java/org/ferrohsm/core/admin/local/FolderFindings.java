// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.FolderApplication;
import org.ferrohsm.core.boot.FolderApplication.Part;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.HsmException;

/** The findings of all stores in a token folder, in terms of the folder's slots. */
record FolderFindings(FolderApplication folder) {
    private static final String CHECK = "SoftHSM2";

    /** {@code examine} returns the findings of one store. */
    List<Finding> of(Function<Part, List<?>> examine) {
        List<Finding> findings = new ArrayList<>();
        for (HsmException problem : folder.problems()) {
            findings.add(own(
                    Level.ERROR,
                    String.valueOf(problem.getMessage()),
                    "programs do not see it until you have repaired it"));
        }
        if (folder.folder().hasOldStore()) {
            findings.add(own(
                    Level.WARNING,
                    "the tokens of release 1.1.0 in " + DropInStore.OLD_FOLDER
                            + " are not migrated, so they cannot be changed",
                    "stop the programs that use release 1.1.0, remove any ACL from that subfolder, and list the tokens once as its owner"
                            + " or as root, with write access and room on the disk"));
        }
        Map<UUID, Long> slots = new HashMap<>();
        for (Part store : folder.stores()) {
            examine.apply(store).forEach(found -> findings.add(inFolder((Finding) found, store)));
            store.runtime().slots().identities().forEach((slot, token) -> {
                long shown = folder.slotOf(store.runtime(), slot);
                Long first = slots.putIfAbsent(token, shown);
                if (first != null) {
                    findings.add(own(
                            Level.WARNING,
                            "the slots " + first + " and " + shown + " have copies of one token, whose keys may differ",
                            "move one of the two subfolders to another token folder"));
                }
            });
        }
        return findings;
    }

    private static Finding own(Level level, String text, String advice) {
        return new Finding("", Optional.empty(), "", level, CHECK, text, advice, "", Optional.empty(), List.of());
    }

    /** Among several stores, a finding about a whole store needs a slot too. */
    private Finding inFolder(Finding found, Part store) {
        Optional<Long> slot = found.slot()
                .or(() -> store.tokenSlots().stream()
                        .findFirst()
                        .filter(any -> folder.stores().size() > 1))
                .map(own -> folder.slotOf(store.runtime(), own));
        if (slot.isEmpty()) {
            return found;
        }
        String name = "slot:" + slot.get();
        return new Finding(
                found.kind(),
                slot,
                found.subject(),
                found.level(),
                found.slot().isEmpty()
                        ? name + " " + found.check()
                        : found.check().replaceFirst("^slot:\\d+", name),
                found.text(),
                found.advice().replaceAll("--token slot:\\d+", "--token " + name),
                found.command().replaceAll("--token slot:\\d+", "--token " + name),
                found.due(),
                found.measures());
    }
}
