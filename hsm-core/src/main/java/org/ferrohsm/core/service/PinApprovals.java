// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.Grants;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinRequest;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.TokenAdmin.Carrier;

/** Decides which changes of PINs need votes, and what approvers read about them (ADR 82). */
public final class PinApprovals {
    private final Governance governance;
    private final TokenAdmin admin;
    private final BiFunction<UUID, String, List<String>> ownership;

    /** {@code ownership} words what a person can do as the owner of a token's clients; empty if they own none. */
    public PinApprovals(Governance governance, TokenAdmin admin, BiFunction<UUID, String, List<String>> ownership) {
        this.governance = governance;
        this.admin = admin;
        this.ownership = ownership;
    }

    /** For a PIN that the SO has chosen. */
    Carrier toSet(Session session, Holder holder) {
        if (holder.isNamed() && keepsPinsPersonal(session)) {
            String command = holder.name() + (holder.role() == Role.SO ? " --so" : "");
            throw Fault.ACTION_PROHIBITED.because("under this policy, nobody chooses another's PIN: let "
                    + holder.name() + " run `ferrohsm user request " + command + "`, then run `ferrohsm user add "
                    + command + " --request FILE`, with --replace if there is a PIN already");
        }
        String choice = holder.isNamed() ? "; the SO chooses it, and so can log in as " + holder.name() : "";
        return carrier(
                session,
                AuditAction.PIN_INIT,
                withGrants("set the PIN of " + holder + choice, session, holder),
                holder);
    }

    /** For a change by somebody who knows the present PIN. A shared PIN is nobody's own. */
    Carrier toChange(Session session, Holder holder) {
        return holder.isNamed() && keepsPinsPersonal(session)
                ? admin::alone
                : carrier(
                        session, AuditAction.PIN_SET, withGrants("set the PIN of " + holder, session, holder), holder);
    }

    /** Taking rights away is free, but another SO may be the last way to propose a change. */
    Carrier toRemove(Session session, Holder holder) {
        return holder.role() == Role.USER && keepsPinsPersonal(session)
                ? admin::alone
                : carrier(session, AuditAction.PIN_REMOVE, "take the PIN away from " + holder, holder);
    }

    /** For the first PIN of a request; empty if no approver would see it. The approval fits only these words. */
    Optional<Carrier> toEnrol(Session session, PinRequest request, boolean replace) {
        Holder holder = request.holder();
        String enrolment = "give " + holder + " the PIN with the fingerprint " + request.fingerprint()
                + (replace ? ", in place of the present one" : "") + "; whoever made it can log in as " + holder.name()
                + ", so approve only if " + holder.name() + " has read it to you";
        String what = withGrants(enrolment, session, holder);
        return policy(session).map(any -> voted(session, AuditAction.PIN_INIT, what, what + request.text()));
    }

    /**
     * For a user's replacement of the SO PIN, which only a quorum makes possible. Others may know the user's PIN, so the approval
     * fits only this new PIN.
     */
    Carrier toResetOfficer(Session session, SecretBytes pin) {
        UUID token = session.access().token();
        if (governance.activePolicy(token) == null) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the token has no policy, so there is no quorum that could allow this."
                            + " If the SO PIN is only locked, the store's owner can run `ferrohsm token reset-tries`");
        }
        String what = "replace the SO PIN, WITHOUT KNOWING IT, with one that "
                + session.access().holder()
                + " has chosen, who can then do all that the SO can; approve only if somebody who should be SO has read"
                + " this request's id to you";
        GovernedAction action = GovernedAction.onToken(
                token, Gate.requester(session), AuditAction.SO_PIN_RESET, GovernedOperation.PIN, what);
        return change -> governance.perform(
                action, admin.pins().digestAsSuccessor(token, Holder.SO, pin), tx -> List.of(change.make(tx)));
    }

    /** No digest of a chosen PIN is kept: who approves the change approves that of this account to this holder's PIN. */
    private Carrier carrier(Session session, AuditAction action, String what, Holder holder) {
        String whose = holder.role()
                + (holder.isNamed() ? " " + holder.name() : "")
                + (action == AuditAction.PIN_REMOVE ? " removed" : "");
        return policy(session).isPresent() ? voted(session, action, what, whose) : admin::alone;
    }

    private Carrier voted(Session session, AuditAction action, String what, String bound) {
        UUID token = session.access().token();
        GovernedAction governed =
                GovernedAction.onToken(token, Gate.requester(session), action, GovernedOperation.PIN, what);
        return change -> governance.perform(governed, CallBytes.digest(bound.getBytes(StandardCharsets.UTF_8)), tx -> {
            // Otherwise a PIN could count as confirmed without votes.
            if (governingPins(governance.activePolicy(tx, token)).isEmpty()) {
                throw Fault.FUNCTION_REJECTED.because("the policy has changed meanwhile: start again");
            }
            return List.of(change.make(tx));
        });
    }

    private String withGrants(String what, Session session, Holder holder) {
        List<String> grants = new ArrayList<>();
        if (holder.isNamed() && holder.role() == Role.USER) {
            grants.addAll(ownership.apply(session.access().token(), holder.name()));
        }
        RequesterId named = RequesterId.ofName(holder.name());
        Stream.ofNullable(governance.activePolicy(session.access().token()))
                .flatMap(active -> active.policy().rules().stream()
                        .filter(rule -> !rule.accounts().isEmpty()
                                && active.policy()
                                        .admits(
                                                rule,
                                                named,
                                                group -> active.people().hasIn(group, named))))
                .forEach(rule -> grants.add(
                        "the rule " + KeyWording.quoted(rule.name()) + " admits " + holder.name() + " by name"));
        return Grants.after(what, grants);
    }

    private boolean keepsPinsPersonal(Session session) {
        return policy(session).isPresent();
    }

    /** The policy in force, if it administers PINs. */
    private Optional<PolicyDocument> policy(Session session) {
        return governingPins(
                Optional.ofNullable(governance.activePolicy(session.access().token())));
    }

    private static Optional<PolicyDocument> governingPins(Optional<ActivePolicy> active) {
        return active.map(ActivePolicy::policy)
                .filter(policy -> policy.administered().contains(GovernedOperation.PIN));
    }
}
