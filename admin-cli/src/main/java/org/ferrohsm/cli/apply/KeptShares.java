// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.findings.FindingKind;

/** Tells whoever has removed a person of the recovery shares that this person keeps. */
final class KeptShares {
    private KeptShares() {}

    /** One line for each such share. It does not fail, because the change has been made. */
    static List<String> warnings(Hsm hsm) {
        try {
            return hsm.admin().findings().examine(Optional.empty()).stream()
                    .filter(finding -> finding.kind().equals(FindingKind.SHARE_HOLDER.toString()))
                    .map(finding -> "Warning: " + finding.text() + ": " + finding.advice())
                    .toList();
        } catch (HsmException e) {
            return List.of("Did not check who holds recovery shares (" + e.getMessage() + "): run `ferrohsm doctor`.");
        }
    }
}
