// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;

/**
 * Gets the approvals for an operation on the whole store: a backup, pruning the audit log, or a change of seals. Every
 * token whose policy covers the operation must approve it, unless the token is {@linkplain ErasedTokens erased}.
 */
public final class StorePolicyEnforcer {
    private static final int LONGEST_DESCRIPTION = 400;

    private record Action(AuditAction recordedAs, GovernedOperation operation, String description, byte[] data) {}

    private final Governance governance;
    private final ErasedTokens erased;
    private final AuditLog audit;
    private final Action action;

    private StorePolicyEnforcer(Governance governance, ErasedTokens erased, AuditLog audit, Action action) {
        this.governance = governance;
        this.erased = erased;
        this.audit = audit;
        this.action = action;
    }

    /**
     * Returns the enforcer for a backup. An approval lets one account make one backup, whatever the tokens contain by
     * then.
     */
    public static StorePolicyEnforcer toBackup(Governance governance, ErasedTokens erased, AuditLog audit) {
        return new StorePolicyEnforcer(
                governance,
                erased,
                audit,
                new Action(
                        AuditAction.BACKUP,
                        GovernedOperation.BACKUP,
                        "write a backup of everything in the token",
                        CallBytes.digest(new byte[0])));
    }

    /**
     * Returns the enforcer for pruning the audit log. An approval lets one account prune it once, however long it is by
     * then.
     */
    public static StorePolicyEnforcer toPrune(Governance governance, ErasedTokens erased, AuditLog audit) {
        return new StorePolicyEnforcer(
                governance,
                erased,
                audit,
                new Action(
                        AuditAction.LOG_PRUNE,
                        GovernedOperation.PRUNE,
                        "move the audit log's records so far to an archive, and delete them from the store",
                        CallBytes.digest(new byte[0])));
    }

    /**
     * Returns the enforcer for a change of seals. An approval lets one account make exactly the change that
     * {@code change} describes.
     */
    public static StorePolicyEnforcer toSealChange(
            Governance governance, ErasedTokens erased, AuditLog audit, String change) {
        if (change.length() > LONGEST_DESCRIPTION) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the seal's location is too long to show to approvers: use shorter paths and names");
        }
        return new StorePolicyEnforcer(
                governance,
                erased,
                audit,
                new Action(
                        AuditAction.SEAL_CHANGE,
                        GovernedOperation.SEAL,
                        change,
                        CallBytes.digest(change.getBytes(StandardCharsets.UTF_8))));
    }

    /** A token with a policy, as one transaction sees it, and the operation that its policy must decide on. */
    private record Governed(GovernanceState state, ActivePolicy activePolicy, GovernedAction governedAction) {}

    /**
     * Checks that every token allows the operation, and opens a request in each that still needs approval.
     *
     * @throws HsmException FUNCTION_REJECTED if any token has yet to approve; the message names all the requests
     */
    public void require(Requester requester) {
        useReserve();
        List<HsmException> refusals = governance.store().write(tx -> {
            List<HsmException> found = new ArrayList<>();
            for (Governed token : governed(tx, requester)) {
                if (!governance.isFree(tx, token.state, token.activePolicy, token.governedAction, action.data)) {
                    perform(tx, token, UnaryOperator.identity())
                            .ifPresent(refusal -> found.add(withToken(tx, token, refusal)));
                }
            }
            return found;
        });
        throwAll(refusals);
    }

    /** Throws one exception that combines the refusals of several tokens. It does nothing if the list is empty. */
    public static void throwAll(List<HsmException> refusals) {
        if (refusals.size() == 1) {
            throw refusals.get(0);
        }
        if (!refusals.isEmpty()) {
            UUID first = refusals.stream()
                    .map(HsmException::request)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow(() -> refusals.get(0));
            throw Fault.FUNCTION_REJECTED.awaiting(
                    first, refusals.stream().map(HsmException::getMessage).collect(Collectors.joining("; and ")));
        }
    }

    /** Whether {@link #require} would pass. No request is opened. */
    public boolean isAllowed(Requester requester) {
        return governance
                .store()
                .read(tx -> governed(tx, requester).stream()
                        .allMatch(token -> governance.isFree(
                                tx, token.state, token.activePolicy, token.governedAction, action.data)));
    }

    /** Lets pruning and backups use the store's reserve of disk space, because they have to work on a full disk. */
    private void useReserve() {
        switch (action.operation) {
            case PRUNE -> governance.store().useReserve(ReserveUse.PRUNING);
            case BACKUP -> governance.store().useReserve(ReserveUse.BACKUP);
            default -> {}
        }
    }

    private HsmException withToken(StoreReader tx, Governed governed, HsmException refusal) {
        TokenDescription token = erased.slots().description(tx, governed.state.token());
        return refusal.withPrefix("in the token \"" + token.label() + "\" (slot:" + token.slot() + "), ");
    }

    /**
     * Makes the change, spends the approvals and writes the audit records, all in one transaction.
     *
     * @param about adds the details of the change to each audit record
     * @return the number of the last audit record, which is the one for the store as a whole
     * @throws HsmException FUNCTION_REJECTED if an approval is no longer valid
     */
    public long record(Requester requester, UnaryOperator<AuditEvent.Builder> about, Consumer<StoreWriter> change) {
        useReserve();
        return governance.store().write(tx -> {
            change.accept(tx);
            for (Governed token : governed(tx, requester)) {
                perform(tx, token, about).ifPresent(refusal -> {
                    throw Fault.FUNCTION_REJECTED.because("an approval expired in the meantime: start again");
                });
            }
            return audit.append(
                    tx,
                    about.apply(AuditEvent.of(action.recordedAs).actor(requester.actor()))
                            .build());
        });
    }

    private Optional<HsmException> perform(StoreWriter tx, Governed token, UnaryOperator<AuditEvent.Builder> about) {
        Governance.Work work = inside -> List.of(about.apply(token.governedAction.event(action.recordedAs)));
        return governance.perform(tx, token.state, token.activePolicy, token.governedAction, action.data, work);
    }

    private List<Governed> governed(StoreReader tx, Requester requester) {
        List<Governed> all = new ArrayList<>();
        for (TokenRow token : tx.tokens()) {
            governance
                    .ledger()
                    .read(tx, token.id())
                    .ifPresent(state -> Governance.policy(tx, state)
                            .filter(this::hasSay)
                            .filter(activePolicy -> !erased.includes(tx, state))
                            .ifPresent(activePolicy ->
                                    all.add(new Governed(state, activePolicy, action(token.id(), requester)))));
        }
        return all;
    }

    /**
     * Whether a token takes part in the operation and gets an audit record of it. Every token with a policy does,
     * except that pruning involves only those whose policy demands approval for it.
     */
    private boolean hasSay(ActivePolicy activePolicy) {
        return action.operation != GovernedOperation.PRUNE
                || activePolicy.policy().administered().contains(GovernedOperation.PRUNE);
    }

    private GovernedAction action(UUID token, Requester requester) {
        return GovernedAction.onToken(token, requester, action.recordedAs, action.operation, action.description);
    }
}
