// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import java.time.Clock;
import java.util.function.Function;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.core.backup.history.HistoryWatch;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.TokenRow;

/** What resuming a store needs. {@code describe} opens the row of a token in any history. */
public record ResumeParts(
        Transactions store,
        HistoryWatch watch,
        Anchoring anchoring,
        Checkpoints checkpoints,
        Governance governance,
        Coverage coverage,
        StateRoot stateRoot,
        Slots slots,
        KeyStates states,
        KeyBindings bindings,
        Function<TokenRow, TokenDescription> describe,
        Clock clock) {}
