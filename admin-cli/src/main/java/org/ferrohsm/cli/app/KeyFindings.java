// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.doctor.Findings;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.service.KeyConcern;

/** What the doctor says of keys that were made under fewer rules than hold now (docs/operate/upgrading.md). */
final class KeyFindings {
    private KeyFindings() {}

    static List<Finding> of(Token token, List<KeyOperations.Concern> concerns) {
        String check = "slot:" + token.slot() + " keys";
        return concerns.isEmpty()
                ? List.of(Findings.ok(check, "each can do everything its attributes allow"))
                : concerns.stream()
                        .map(concern -> finding(check, token, concern))
                        .toList();
    }

    static List<Finding> unfetchable(Hsm hsm, Session session, Token token) {
        try {
            return hsm.admin().clients().unfetchableKeys(session.handle()).stream()
                    .map(problem -> Findings.warning(
                            "slot:" + token.slot() + " kmip",
                            problem,
                            "correct the policy or the client before its server next starts, or destroy the keys"))
                    .toList();
        } catch (HsmException e) {
            // This user may not list its clients.
            return List.of();
        }
    }

    private static Finding finding(String check, Token token, KeyOperations.Concern concern) {
        StoredKey key = StoredKey.of(concern.key());
        KeyConcern.Kind kind = KeyConcern.Kind.valueOf(concern.kind());
        return Findings.warning(
                check,
                key.described() + " " + kind.detail(),
                kind.advice(" --token slot:" + token.slot() + " --unique-id " + key.uniqueId()));
    }
}
