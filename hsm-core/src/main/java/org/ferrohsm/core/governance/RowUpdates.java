// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.jspecify.annotations.Nullable;

/**
 * Changes several rows of the {@link Registry} at once. The rows must contain no secret, because their old versions are
 * not erased.
 */
public record RowUpdates(Governance governance, Slots slots) {
    /**
     * The rows to store in one transaction, with their audit record.
     *
     * @param issued the records of issued certificates, by their ids. The governance book does not list them, so that
     *     there can be any number
     * @param action the operation that the administration quorum must approve, whose description states the whole
     *     change; null if no approval is needed
     */
    public record Update(
            Map<String, byte[]> rows,
            Map<String, byte[]> issued,
            AuditEvent.Builder event,
            @Nullable GovernedAction action) {}

    /** The result for the caller, and the update to store with it, if there is one. */
    public record Planned<T>(T result, Optional<Update> update) {}

    private record Outcome<T>(T result, Optional<HsmException> refusal) {}

    /**
     * Plans and stores an update in one transaction. If it needs approval, this throws FUNCTION_REJECTED until it is
     * approved.
     */
    public <T> T make(TokenKeys keys, Function<Registry.Rows, Planned<T>> planner) {
        Outcome<T> outcome = governance.store().write(tx -> {
            slots.requireSame(tx, keys.token(), keys.initialisation());
            Registry.Rows rows = new Registry.Rows(
                    tx,
                    governance.ledger().readOrBegin(tx, keys.token()),
                    keys.initialisation().number());
            Planned<T> planned = planner.apply(rows);
            return new Outcome<>(planned.result, planned.update.flatMap(update -> make(tx, rows, update)));
        });
        if (outcome.refusal.isPresent()) {
            throw outcome.refusal.get();
        }
        return outcome.result;
    }

    /**
     * Stores an update that results from a {@linkplain GovernedUse#deferred deferred} use of a key, and spends that
     * use's approval in the same transaction.
     */
    public void makeWith(GovernedUse use, TokenKeys keys, Function<Registry.Rows, Optional<Update>> planner) {
        use.usedFor(new Execution.SpendOnBook((tx, state) -> {
            slots.requireSame(tx, keys.token(), keys.initialisation());
            Registry.Rows rows =
                    new Registry.Rows(tx, state, keys.initialisation().number());
            return planner.apply(rows).map(update -> work(rows, update).run(tx)).orElse(List.of());
        }));
    }

    private static Governance.Work work(Registry.Rows rows, Update update) {
        return writer -> {
            update.rows.forEach((name, content) -> Registry.put(writer, rows, name, content));
            update.issued.forEach((id, content) ->
                    rows.state().putBeside(writer, rows.state().entry(EntryKind.ISSUED, id), content));
            return List.of(update.event);
        };
    }

    private Optional<HsmException> make(StoreWriter tx, Registry.Rows rows, Update update) {
        Governance.Work work = work(rows, update);
        GovernedAction action = update.action;
        Optional<ActivePolicy> policy = action == null ? Optional.empty() : Governance.policy(tx, rows.state());
        if (action != null && policy.isPresent()) {
            byte[] data = CallBytes.digest(
                    Objects.requireNonNull(action.description()).getBytes(UTF_8));
            return governance.perform(tx, rows.state(), policy.get(), action, data, work);
        }
        governance.ledger().save(tx, rows.state(), work.run(tx));
        return Optional.empty();
    }
}
