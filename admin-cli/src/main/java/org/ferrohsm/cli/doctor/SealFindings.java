// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Checks whether the store would open after a restart, and after the loss of one seal. */
public final class SealFindings {
    private SealFindings() {}

    /** The checks, or none for a client that is not an officer. */
    public static List<SealOperations.Check> checkIfAllowed(SealOperations seals) {
        try {
            return seals.check();
        } catch (HsmException e) {
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e;
            }
            return List.of();
        }
    }

    /** Describes a rotation that has not ended. */
    public static String unfinished(SealOperations.RootStatus root) {
        return "rotation to root key " + root.version() + " has re-encrypted "
                + (root.total() == 0 ? "no" : root.done() + " of about " + root.total()) + " rows, and root key "
                + (root.version() - 1) + " stays valid until it ends";
    }

    public static List<Finding> of(SealOperations operations) {
        List<Finding> findings = new ArrayList<>();
        for (SealOperations.Check check : checkIfAllowed(operations)) {
            findings.add(
                    check.health() == SealOperations.Health.FAILED
                            ? Finding.error(
                                    "seal " + check.name(),
                                    check.detail(),
                                    "repair or replace it before the next restart: docs/runbooks/lost-seal.md")
                            : Finding.ok("seal " + check.name(), check.detail()));
        }
        SealOperations.Status status = operations.status();
        SealOperations.RootStatus root = status.sealed() ? null : operations.root();
        if (root != null && root.rotating()) {
            findings.add(Finding.warning(
                    "root key", "the " + unfinished(root), "if it was interrupted: ferrohsm seal rotate-root"));
        }
        List<SealOperations.Seal> seals = status.seals();
        List<String> files = seals.stream()
                .filter(seal -> seal.type().equals("file"))
                .map(SealOperations.Seal::name)
                .toList();
        // A key file needs no second seal, because it can be copied.
        if (files.isEmpty() && seals.size() == 1) {
            findings.add(Finding.warning(
                    "seals",
                    "if the only seal is lost, so are the store and its backups",
                    "add another with `ferrohsm seal add`"));
        } else if (!files.isEmpty() && files.size() < seals.size()) {
            findings.add(Finding.warning(
                    "seals",
                    "a key file still opens the store without any of the other seals",
                    "unless you want that: ferrohsm seal remove " + files.get(0)));
        }
        return findings;
    }
}
