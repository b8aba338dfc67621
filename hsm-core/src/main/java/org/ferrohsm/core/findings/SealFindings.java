// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations.SealState;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.maintenance.SealService;

/** Whether the store would open after a restart, and after the loss of one seal. */
final class SealFindings {
    private static final String STATUS = "ferrohsm seal status";

    private SealFindings() {}

    static void of(Examination examination) {
        SealService seals = examination.runtime().seals();
        if (examination.isThorough()) {
            seals.check().forEach(check -> examination.add(checked(check)));
        }
        for (SealState seal : seals.states()) {
            String name = "the seal " + KeyWording.quoted(seal.name());
            if (seal.works()) {
                seal.expires()
                        .ifPresent(end -> new Deadline(end, examination.now())
                                .report(
                                        examination,
                                        FindingKind.SEAL_CREDENTIAL,
                                        Level.URGENT,
                                        "the credential of " + name)
                                .about(seal.name())
                                .advice(
                                        "replace it, or use a kind of credential that is renewed automatically: docs/operate/cloud-seals.md")
                                .command(STATUS));
            } else if (!examination.isThorough()) {
                examination
                        .error(FindingKind.SEAL, name + " does not open, so the daemon may stay sealed after a restart")
                        .about(seal.name())
                        .command(STATUS);
            }
        }
        SealOperations.RootStatus root = seals.rotation().status();
        if (root.rotating()) {
            examination
                    .warning(FindingKind.ROOT_KEY, "the " + root.unfinished())
                    .advice("if it was interrupted: ferrohsm seal rotate-root")
                    .command("ferrohsm seal rotate-root");
        }
        risks(examination, seals);
    }

    static Observation checked(SealOperations.Check check) {
        Level level = check.health() == SealOperations.Health.FAILED ? Level.ERROR : Level.OK;
        return new Observation(FindingKind.SEAL, Optional.empty(), level, check.detail())
                .about(check.name())
                .check("seal " + check.name())
                .advice("repair or replace it before the next restart: docs/runbooks/lost-seal.md")
                .command(STATUS)
                .reveals(Detail.FILES);
    }

    private static void risks(Examination examination, SealService seals) {
        seals.warnings()
                .forEach(warning -> examination
                        .warning(FindingKind.SEAL_RISK, warning)
                        .command(STATUS)
                        .reveals(Detail.FILES));
        if (seals.recovery().stream().noneMatch(SealOperations.Recovery::portable)) {
            examination
                    .warning(
                            FindingKind.SEAL_RISK,
                            "no seal opens a backup on another machine, so the keys would be lost with this machine")
                    .about("portable")
                    .advice("add shares with `ferrohsm seal add`, and then make a backup")
                    .command("ferrohsm seal add paper --threshold 2 --share a --share b --share c");
        }
        seals.status()
                .weakness()
                .ifPresent(weakness -> examination
                        .warning(FindingKind.SEAL_RISK, weakness.text())
                        .about("spare")
                        .advice("unless you accept the risk: " + weakness.command())
                        .command(weakness.command()));
    }
}
