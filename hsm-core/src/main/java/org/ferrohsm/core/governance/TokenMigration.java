// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.governance.policy.PolicyUpgrade;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;

/**
 * Brings one token to store format 2 (docs/spec/store.md, "Migration"). It marks the token's row, closes its open requests
 * except reviews, and protects a token whose policy has format 1 against rollbacks. The policy's text stays as it is.
 */
public final class TokenMigration {
    private static final String WHY = "the store has been migrated to FerroHSM 2";

    /**
     * What a token's migration means for its people.
     *
     * @param sentences each of which names the token, because a store can have several
     * @param hasLostQuorum whether the approvers cannot meet the quorum that administration will need
     */
    public record Report(List<String> sentences, boolean hasLostQuorum) {}

    private final Ledger ledger;
    private final AuditLog audit;
    private final RequestStore requestStore;
    private final RootKey root;
    private final SecureRandom random;

    public TokenMigration(Ledger ledger, AuditLog audit, VoteCounter voteCounter, RootKey root, SecureRandom random) {
        this.ledger = ledger;
        this.audit = audit;
        this.requestStore = new RequestStore(voteCounter, random);
        this.root = root;
        this.random = random;
    }

    /** Returns whether a token has yet to be migrated. */
    public boolean isDue(TokenRow row) {
        return TokenDescription.migrated(row, root, random).isPresent();
    }

    /** Says what {@link #migrate} will do to a token. */
    public Report preview(StoreReader tx, TokenRow row) {
        TokenDescription token = TokenDescription.open(row, root);
        GovernanceState state = ledger.readOrBegin(tx, token.id());
        String name = "token " + KeyWording.quoted(token.label().strip()) + " in slot " + row.slot();
        List<String> sentences = new ArrayList<>();
        closing(tx, state)
                .forEach(open -> sentences.add("The migration closes the request "
                        + open.request().id() + " (" + open.request().subject().operation() + ") of the " + name
                        + ". Repeat its call to ask again."));
        ActivePolicy active = outdatedPolicy(tx, state).orElse(null);
        if (active == null || isErased(tx, state, token, active)) {
            return new Report(sentences, false);
        }
        Quorum quorum = active.policy().administration().quorum();
        boolean isLost = !active.people().withoutPasskeys().canMeet(quorum);
        sentences.add("The " + name + " has a policy of format 1. From the migration on, these acts need " + quorum
                + " too: " + String.join("; ", PolicyUpgrade.newlyAdministered(active.text())) + ".");
        sentences.add("The quorum of the " + name
                + (isLost ? " is LOST, because it has only these approvers: " : " is met among ")
                + voters(active, quorum)
                + ". Without it, nobody can erase the token, change a seal or prune the audit log.");
        if (active.policy().protectsNames()) {
            sentences.add("In the " + name
                    + ", a key that needs approval and has an OpenPGP certificate stops making bare signatures. "
                    + (token.profile() == Profile.COMPAT ? "With the profile compat, no new key" : "Only a clean key")
                    + " can come under a rule with approvals.");
        }
        sentences.add("The keys of the " + name
                + " are NOT protected until that quorum has reviewed the PINs and credentials:"
                + " run `ferrohsm policy upgrade --token slot:" + row.slot() + "`, and apply the result.");
        return new Report(sentences, isLost);
    }

    private static String voters(ActivePolicy active, Quorum quorum) {
        return active.people().withoutPasskeys().all().stream()
                .filter(approver ->
                        !Collections.disjoint(approver.groups(), quorum.counts().keySet()))
                .map(Approver::person)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /**
     * Migrates a token, unless another process has. The transaction must be one that compares its rows with the audit log, so
     * that nothing which was rolled back becomes the valid state.
     *
     * @return the sentences of {@link #preview}
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the token does not match the audit log
     */
    public List<String> migrate(StoreWriter tx, UUID id, Actor actor) {
        TokenRow row = tx.token(id)
                .flatMap(stored -> TokenDescription.migrated(stored, root, random))
                .orElse(null);
        if (row == null) {
            return List.of();
        }
        List<String> sentences = preview(tx, row).sentences();
        tx.updateToken(row);
        AuditEvent.Builder event =
                AuditEvent.of(AuditAction.TOKEN_CHANGE).actor(actor).detail("change", WHY);
        GovernanceState state = ledger.read(tx, id).orElse(null);
        if (state == null) {
            audit.append(tx, event.token(id).build());
            return sentences;
        }
        state.verify(tx);
        List<AuditEvent.Builder> events = new ArrayList<>();
        closing(tx, state)
                .forEach(open -> requestStore.end(tx, state, open, RequestState.Event.SUPERSESSION, WHY, events));
        outdatedPolicy(tx, state).ifPresent(active -> {
            TokenDescription token = TokenDescription.open(row, root);
            long since = token.initialisation().number() - (isErased(tx, state, token, active) ? 1 : 0);
            // Storing the policy again builds the token's hash trees.
            state.put(tx, state.policy(), active.text(), ErasedTokens.hint(since));
        });
        events.add(event);
        ledger.save(tx, state, events);
        return sentences;
    }

    private List<RequestRecord> closing(StoreReader tx, GovernanceState state) {
        return requestStore.all(tx, state).stream()
                .filter(open -> !open.request().isReview())
                .toList();
    }

    private static Optional<ActivePolicy> outdatedPolicy(StoreReader tx, GovernanceState state) {
        return Governance.policy(tx, state).filter(active -> active.policy().isOutdated());
    }

    /** Returns whether the token has no say in the store as a whole, which it must not regain. See {@link ErasedTokens}. */
    private boolean isErased(StoreReader tx, GovernanceState state, TokenDescription token, ActivePolicy active) {
        long initialisation = token.initialisation().number();
        return initialisation > 0
                && !PolicyReader.listedInFirstFormat(active.text()).contains(GovernedOperation.INITIALISE)
                && ErasedTokens.isEmpty(tx, state, initialisation, new StateRoot(root, random));
    }
}
