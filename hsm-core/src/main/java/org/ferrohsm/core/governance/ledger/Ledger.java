// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditTail;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Loads and saves the governance book of each token, and detects rollbacks. Each change of a book gets a number, which
 * goes into an audit record of the same transaction. If an older book is put back, the audit log has a higher number
 * than the book.
 */
public final class Ledger {

    /** The name of the detail in an audit record that contains the change's number. */
    public static final String CHANGE = TokenSummary.CHANGE;

    static final String BOOK_ENTRY = EntryKind.BOOK.entryName();

    static final String WAY_OUT =
            "nothing has been erased: undo what was done to the store, or run `ferrohsm backup restore` into a new one;"
                    + " for newer keys, follow docs/runbooks/damaged-store.md";

    private final AuditLog audit;
    private final GovernanceTime time;
    private final RowSealer sealer;
    private final StateRoot stateRoot;
    private final AuditTail tail;

    /** A cache of each token's last decoded book. Decoding one with a thousand open requests takes milliseconds. */
    private final Map<UUID, Decoded> decoded = new ConcurrentHashMap<>();

    private record Decoded(byte[] row, GovernanceState state) {}

    public Ledger(RootKey root, AuditLog audit, GovernanceTime time, SecureRandom random) {
        this.audit = audit;
        this.tail = new AuditTail(audit);
        this.time = time;
        this.sealer = new RowSealer(root, random);
        this.stateRoot = new StateRoot(root, random);
    }

    /**
     * Reads a token's governance book and checks it against the audit log. Returns empty if the token has none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the book has been changed, is not the latest, or is
     *     missing although the log records it
     */
    public Optional<GovernanceState> read(StoreReader tx, UUID token) {
        Optional<Decoded> book = stored(tx, token);
        logged(tx, token, book);
        return book.map(known -> known.state.reopened(time));
    }

    /**
     * Checks a token's book as {@link #read} does, and returns the digests with which a {@link CheckedStore} checks
     * rows.
     */
    Confirmed confirm(StoreReader tx, UUID token) {
        Optional<Decoded> book = stored(tx, token);
        return new Confirmed(
                book.map(Decoded::row).orElse(new byte[0]),
                book.flatMap(known -> known.state.hint(EntryKind.ENTRY_DIGEST.in(token)))
                        .orElse(null),
                logged(tx, token, book).stateRoot());
    }

    /** Returns the tokens that have a governance book according to the audit log. */
    Set<UUID> governed(StoreReader tx) {
        return tail.governed(tx);
    }

    /** Returns this ledger's reader of the audit log. Other classes share it, so that each record is read only once. */
    public AuditTail tail() {
        return tail;
    }

    private TokenSummary logged(StoreReader tx, UUID token, Optional<Decoded> book) {
        if (book.isEmpty()) {
            return loggedWithoutBook(tx, token);
        }
        TokenSummary logged = tail.of(tx, token);
        GovernanceState state = book.get().state;
        if (logged.change() != state.changes() || logged.changeSeq() != state.recorded()) {
            throw Fault.DEVICE_ERROR.because("the governance of token " + token
                    + " is not what the audit log says: an earlier state has been put back, or the log is damaged; "
                    + WAY_OUT);
        }
        return logged;
    }

    private TokenSummary loggedWithoutBook(StoreReader tx, UUID token) {
        Optional<TokenSummary> logged = tail.find(tx, token);
        if (logged.isEmpty() && tx.token(token).isPresent()) {
            throw Coverage.tampered(token, "the log that recorded it");
        }
        if (logged.filter(summary -> summary.change() > 0).isPresent()) {
            throw Coverage.tampered(token, "its governance");
        }
        return logged.orElse(TokenSummary.NONE);
    }

    /**
     * Reads the book of a token that has been restored from a backup; empty if it had none. The book is not checked
     * against the audit log, and its count of changes restarts at 0, because a restore begins a new log.
     */
    public Optional<GovernanceState> restored(StoreReader tx, UUID token) {
        return unconfirmed(tx, token).map(GovernanceState::renumbered);
    }

    /** Reads a token's governance book without checking it against the audit log. */
    Optional<GovernanceState> unconfirmed(StoreReader tx, UUID token) {
        return stored(tx, token).map(known -> known.state.reopened(time));
    }

    /** Writes a book from {@link #unconfirmed} back without an audit record, before a new audit log records it. */
    void putUnconfirmed(StoreWriter tx, GovernanceState state) {
        book(state.token()).put(tx, sealer, state);
    }

    private StoreEntry<GovernanceState> book(UUID token) {
        return EntryKind.BOOK
                .in(token)
                .as(EntryCodec.cbor(GovernanceState::encode, plain -> GovernanceState.decode(token, sealer, plain)));
    }

    private Optional<Decoded> stored(StoreReader tx, UUID token) {
        return EntryKind.BOOK.in(token).stored(tx).map(row -> {
            try {
                Decoded known = decoded.get(token);
                if (known == null || !Arrays.equals(known.row, row)) {
                    known = new Decoded(row, book(token).open(row, sealer).orElseThrow());
                    decoded.put(token, known);
                }
                return known;
            } catch (CborException e) {
                throw Fault.DEVICE_ERROR.because("the governance of token " + token + " is damaged", e);
            }
        });
    }

    /**
     * Reads a token's governance book like {@link #read}, or returns an empty book if the token has never had one.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the book has been changed, rolled back or removed
     */
    public GovernanceState readOrBegin(StoreReader tx, UUID token) {
        return read(tx, token).orElseGet(() -> GovernanceState.empty(token, sealer, time));
    }

    /** Saves a changed book, and appends the audit records of the change. The last record gets the change's number. */
    public void save(StoreWriter tx, GovernanceState state, List<AuditEvent.Builder> events) {
        List<AuditEvent> records = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            AuditEvent.Builder event = events.get(i).token(state.token());
            if (i == events.size() - 1) {
                // The state root ties the change to the objects that the token has at this moment.
                event.detail(CHANGE, state.changes() + 1).stateRoot(stateRoot.current(tx, state.token()));
            }
            records.add(event.build());
        }
        long first = audit.append(tx, records);
        GovernanceState saved = state.changed(first + records.size() - 1);
        decoded.put(state.token(), new Decoded(book(state.token()).put(tx, sealer, saved), saved));
    }
}
