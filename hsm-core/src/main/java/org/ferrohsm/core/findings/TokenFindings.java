// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.service.HealthService;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenDescription;

/** Whether the tokens hold what was written, and whether their PINs can be used. */
final class TokenFindings {
    private TokenFindings() {}

    static void contents(Examination examination) {
        HsmRuntime runtime = examination.runtime();
        if (runtime.config().isTrial()) {
            examination
                    .warning(
                            FindingKind.STORE,
                            "this is a trial copy, which sends nothing to webhooks, anchors or backup.to")
                    .about("trial")
                    .advice("to put a store into service, run `ferrohsm backup restore` without --trial")
                    .command("ferrohsm backup restore PLACE");
        }
        if (!examination.isThorough()) {
            examination.ok(
                    FindingKind.STORE,
                    "not checked: only root, the daemon's own user and the users in daemon.officers can check the store");
            return;
        }
        List<HealthService.TokenHealth> all = runtime.health().tokens();
        String store = runtime.config()
                .storeFile()
                .map(file -> "sqlite:" + file.toAbsolutePath())
                .orElseGet(runtime.config()::store);
        examination.ok(FindingKind.STORE, store + ", " + all.size() + " tokens");
        for (HealthService.TokenHealth token : all) {
            String problem = token.problem();
            examination
                    .of(token.slot())
                    .add(
                            FindingKind.TOKEN,
                            problem == null ? Level.OK : Level.ERROR,
                            problem == null
                                    ? KeyWording.quoted(token.label()) + ", " + token.objects() + " objects intact"
                                    : problem)
                    .advice("restore a backup, or salvage the store: docs/runbooks/damaged-store.md")
                    .command("ferrohsm backup restore PLACE")
                    .reveals(Detail.FILES);
        }
        if (all.stream().allMatch(token -> token.problem() == null)) {
            // This fails as the archiving of the log would, if an ended request has been put back to an open state.
            runtime.governance().endedRequests().page(Optional.empty());
        }
    }

    static void privateEntries(Examination examination, TokenDescription token) {
        if (examination.isThorough()) {
            examination.user().ifPresent(examination.runtime().health()::checkPrivateEntries);
        }
    }

    static void pins(Examination examination, TokenDescription token) {
        TokenInfo info =
                examination.runtime().slots().tokenInfo(examination.reader().application(), token.slot());
        String states = "user PIN " + info.userPin() + ", SO PIN " + info.soPin();
        String unlock = examination.command("token unlock");
        if ((info.flags() & Ckf.CKF_USER_PIN_LOCKED) != 0) {
            examination.error(FindingKind.PIN, states).about("user").command(unlock);
        } else if ((info.flags() & Ckf.CKF_SO_PIN_LOCKED) != 0) {
            String reset = examination.command("token reset-tries");
            examination
                    .urgent(FindingKind.PIN, states)
                    .about("so")
                    .advice("as the store's owner: " + reset
                            + "; a second SO (ferrohsm user add NAME --so) also helps if the PIN is forgotten")
                    .command(reset);
        } else if ((info.flags() & Ckf.CKF_USER_PIN_INITIALIZED) == 0) {
            examination
                    .warning(FindingKind.PIN, states)
                    .about("user")
                    .advice(unlock + " sets it")
                    .command(unlock);
        } else {
            examination.ok(FindingKind.PIN, states);
        }
    }

    /** The administration's quorum and a user's PIN can replace a forgotten SO PIN. */
    static void officers(Examination examination, TokenDescription token) {
        HsmRuntime runtime = examination.runtime();
        Set<Holder> holders = runtime.clientServices().review().pinHolders(token.id());
        long officers =
                holders.stream().filter(holder -> holder.role() == Role.SO).count();
        boolean hasPolicy = runtime.governance().activePolicy(token.id()).isPresent();
        if (officers < 2 && !(hasPolicy && holders.size() > officers)) {
            examination
                    .warning(
                            FindingKind.SINGLE_SO,
                            "the token has one SO and no " + (hasPolicy ? "user" : "policy")
                                    + ", so if that PIN is forgotten, no user or client can be changed again")
                    .command(examination.command("user add NAME --so"));
        }
    }
}
