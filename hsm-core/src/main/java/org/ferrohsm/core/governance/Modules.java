// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.module.ModuleInput;
import org.ferrohsm.core.governance.module.Sandbox;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.sandbox.Outcome;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/** Stores each token's policy modules in its governance book, and runs them in a sandbox. */
public final class Modules implements AutoCloseable {

    /** The name for modules in the error of a store that does not run them. */
    public static final String NAME = "a policy's module";

    private final Transactions store;
    private final Ledger ledger;
    private final Supplier<Sandbox> newSandbox;
    private final Map<UUID, Sandbox> sandboxes = new ConcurrentHashMap<>();

    Modules(Transactions store, Ledger ledger, Supplier<Sandbox> newSandbox) {
        this.store = store;
        this.ledger = ledger;
        this.newSandbox = newSandbox;
    }

    /**
     * Validates the modules for a new policy. Those of the policy in force need not be given again. Do not call this
     * inside a transaction.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if a module is missing, is not named by the policy, or
     *     is invalid
     */
    public void check(UUID token, PolicyDocument policy, List<ModuleCode> given) {
        given.forEach(module -> module.requireIn(policy, "a file"));
        if (policy.modules().isEmpty()) {
            return;
        }
        Set<String> stored =
                store.read(tx -> ledger.read(tx, token).map(Modules::stored).orElse(Set.of()));
        requireAll(policy, stored, given);
        // Use a separate sandbox process, so that the token's decisions do not have to wait for the validation.
        try (Sandbox sandbox = newSandbox.get()) {
            given.stream()
                    .filter(module -> !stored.contains(module.sha256()))
                    .forEach(module -> sandbox.check(module, module.described()));
        }
    }

    /** Stores the modules of a policy, and removes all others from the governance book. */
    static void put(StoreWriter tx, GovernanceState state, PolicyDocument policy, List<ModuleCode> given) {
        Set<String> stored = stored(state);
        requireAll(policy, stored, given);
        stored.stream()
                .filter(sha256 -> !policy.modules().containsKey(sha256))
                .forEach(sha256 -> state.remove(tx, state.entry(EntryKind.POLICY_MODULE, sha256)));
        given.stream()
                .filter(module -> !stored.contains(module.sha256()))
                .forEach(module -> state.put(
                        tx, state.entry(EntryKind.POLICY_MODULE, module.sha256()), module.bytes(), new byte[0]));
    }

    private static void requireAll(PolicyDocument policy, Set<String> stored, List<ModuleCode> given) {
        ModuleCode.requireAll(
                policy,
                sha256 -> stored.contains(sha256)
                        || given.stream().anyMatch(module -> module.sha256().equals(sha256)),
                "give its file with --module");
    }

    static List<ModuleCode> all(StoreReader tx, GovernanceState state) {
        return stored(state).stream()
                .sorted()
                .map(sha256 -> new ModuleCode(
                        sha256,
                        state.row(tx, state.entry(EntryKind.POLICY_MODULE, sha256))
                                .orElseThrow()))
                .toList();
    }

    private static Set<String> stored(GovernanceState state) {
        return state.hints(EntryKind.POLICY_MODULE).keySet();
    }

    /** Runs a module of the token's policy for one decision. Do not call this inside a transaction. */
    Outcome decide(UUID token, String sha256, ModuleInput input) {
        RunningCall.suspend();
        try {
            return sandboxes
                    .computeIfAbsent(token, absent -> newSandbox.get())
                    .decide(sha256, () -> code(token, sha256), input);
        } finally {
            RunningCall.checkpoint();
        }
    }

    private byte[] code(UUID token, String sha256) {
        return store.read(tx -> ledger.read(tx, token)
                        .flatMap(state -> state.row(tx, state.entry(EntryKind.POLICY_MODULE, sha256))))
                .orElseThrow(() -> Consultation.changed("the policy"));
    }

    /** Stops the sandbox process of a token whose policy no longer has modules. */
    void release(UUID token) {
        Sandbox sandbox = sandboxes.remove(token);
        if (sandbox != null) {
            sandbox.close();
        }
    }

    @Override
    public void close() {
        sandboxes.values().forEach(Sandbox::close);
    }
}
