// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.governance.ledger.CheckedStore;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.PinKdf;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.KeySaving;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.LastRows;
import org.ferrohsm.core.token.ObjectSealer;
import org.ferrohsm.core.token.ObjectWriter;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.Places;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;

/** What reads and writes the tokens of an open store, below the services. */
final class TokenParts {
    final Transactions transactions;
    final Slots directory;
    final StateRoot stateRoot;
    final Coverage coverage;
    final KeyStates keyStates;
    final KeySaving saving;
    final TokenAdmin admin;

    private final RootKey root;
    private final ObjectSealer sealer;
    private final ObjectWriter writer;
    private final LastRows rows;

    TokenParts(
            HsmConfig config,
            LayeredStore store,
            RootKey root,
            AuditLog audit,
            Ledger ledger,
            Places places,
            Clock clock,
            SecureRandom random) {
        this.root = root;
        UncheckedStore unchecked = new UncheckedStore(store);
        stateRoot = new StateRoot(root, random);
        coverage = new Coverage(ledger, root, random);
        transactions = Transactions.of(new CheckedStore(store, coverage));
        sealer = new ObjectSealer(random);
        directory = new Slots(transactions, unchecked, root, random);
        KeyBindings bindings = new KeyBindings(root, random);
        keyStates = new KeyStates(transactions, bindings, random);
        saving = new KeySaving(
                unchecked, places, Duration.ofSeconds(config.values().number(ConfigKey.BACKUP_WAIT)), clock);
        writer = new ObjectWriter(transactions, directory, sealer, stateRoot, bindings, audit, saving, Quota.NONE);
        rows = new LastRows(transactions, directory, stateRoot, ledger.tail());
        PinGuard pins =
                new PinGuard(transactions, root, new PinKdf(root, config.pinCost(), random), config.pinTries(), clock);
        admin = new TokenAdmin(transactions, directory, pins, stateRoot, audit, random, config.isDropIn());
    }

    /** One application's view of a token. */
    TokenAccess access(
            Application application,
            UUID token,
            Function<Profile, ProfileRules> policies,
            MechanismTable mechanisms,
            Engines engines) {
        return new TokenAccess(
                application.caller().actor(),
                application.caller().remote(),
                token,
                transactions,
                rows,
                root,
                directory,
                policies,
                sealer,
                writer.within(application.quota()),
                mechanisms,
                engines,
                application.handles());
    }
}
