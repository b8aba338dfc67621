// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.ServiceAccount;
import org.ferrohsm.cli.doctor.Finding;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;

/** What the doctor says about clients: an identity that an earlier release has given to two tokens, and the service's account. */
final class IdentityFindings {
    private IdentityFindings() {}

    /** Credentials that no service on this machine can present. */
    static Optional<Finding> account(HsmConfig config, Hsm hsm, Token token) {
        return ServiceAccount.problem(config, hsm, hsm.session(token))
                .or(() -> ServiceAccount.lostFiles(config, hsm, hsm.session(token)))
                .map(problem -> new Finding(
                        "slot:" + token.slot() + " clients", Finding.Status.WARNING, problem, ServiceAccount.ADVICE));
    }

    static List<Finding> of(Hsm hsm, Token token) {
        try {
            return hsm.admin().clients().identities(hsm.session(token).handle()).stream()
                    .filter(each -> !each.sharedWith().isEmpty())
                    .map(each -> new Finding(
                            "slot:" + token.slot() + " identity",
                            Finding.Status.WARNING,
                            "the token " + String.join(" and ", each.sharedWith()) + " also has " + each.identity()
                                    + ", and could answer in this token's place",
                            "remove that client or issuer from the token that should not have it"))
                    .toList();
        } catch (HsmException e) {
            // Whatever is wrong with the token or the caller's rights has a finding of its own.
            return List.of();
        }
    }
}
