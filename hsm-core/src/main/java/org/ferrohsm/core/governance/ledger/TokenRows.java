// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.PinRow;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Checks that a token's rows decrypt, for {@code doctor}, backups, restores and salvages. It reads the rows that need
 * no PIN, except for objects. This detects damage under any policy, but only {@link Coverage} detects that a row was
 * rolled back.
 */
public final class TokenRows {
    private static final String RUNBOOK = "follow docs/runbooks/damaged-store.md";

    /** An entry that does not decrypt, but that the rest of its token can work without. */
    private record Damaged(EntryKind kind, String name) {}

    private final Ledger ledger;
    private final RootKey root;
    private final RowSealer sealer;
    private final KeyBindings bindings;
    private final KeyRecords records;

    TokenRows(Ledger ledger, RootKey root, SecureRandom random) {
        this.ledger = ledger;
        this.root = root;
        this.sealer = new RowSealer(root, random);
        this.bindings = new KeyBindings(root, random);
        this.records = new KeyRecords(root, random);
    }

    /** Returns why nobody can log in to a token; empty if its own row and its PIN entry are intact. */
    public Optional<String> whyUnusable(StoreReader tx, TokenRow row) {
        return damage(() -> TokenDescription.open(row, root))
                .map(why -> "its row has been changed or damaged")
                .or(() -> damage(() -> PinRow.check(tx, row.id(), root)).map(why -> "its PINs are missing or damaged"));
    }

    void requireUsable(StoreReader tx, TokenRow row) {
        whyUnusable(tx, row).ifPresent(why -> {
            throw Fault.DEVICE_ERROR.because(
                    "the token in slot " + row.slot() + " cannot be used, because " + why + ": " + RUNBOOK);
        });
    }

    /**
     * Fails if a restored store has tokens but none of them is usable. One usable token is enough, because earlier
     * releases backed up unusable tokens, and those must not prevent restoring the others.
     */
    public void requireAnyUsable(StoreReader tx) {
        List<TokenRow> tokens = tx.tokens();
        if (!tokens.isEmpty()
                && tokens.stream().allMatch(row -> whyUnusable(tx, row).isPresent())) {
            throw Fault.DATA_INVALID.because("no token could be used. The store was damaged when it was backed up:"
                    + " restore an earlier backup, and then bring newer keys back with `ferrohsm key recover`");
        }
    }

    /**
     * Checks a token for damage that affects only some keys or tasks, and fails with DEVICE_ERROR if it finds any. Such
     * damage does not stop backups.
     */
    public void requireIntact(StoreReader tx, UUID token) {
        PinRow.checkWithTries(tx, token, root);
        ledger.unconfirmed(tx, token).ifPresent(book -> book.counts(tx));
        List<Damaged> all = damaged(tx, token);
        if (!all.isEmpty()) {
            throw Fault.DEVICE_ERROR.because("entry " + all.get(0).name + " of token " + token
                    + " has been changed or damaged" + (all.size() > 1 ? ", like " + (all.size() - 1) + " more" : "")
                    + ", so some keys or tasks fail: " + RUNBOOK);
        }
    }

    /**
     * Describes the damage among the rows and usage counters in a token's governance book; empty if there is none. A
     * salvage cannot leave those out, because they restrict the use of keys.
     */
    public Optional<String> damageInBook(StoreReader tx, UUID token) {
        return ledger.unconfirmed(tx, token)
                .flatMap(book -> damage(() -> book.verify(tx))
                        .or(() -> damage(() -> book.counts(tx)).map(why -> "the counts of uses are damaged")));
    }

    /**
     * Replaces or removes the damaged entries that a token can do without. Returns a sentence for each that says what
     * was done.
     */
    public List<String> mend(StoreWriter tx, UUID token, long now) {
        List<String> done = new ArrayList<>();
        ledger.unconfirmed(tx, token).ifPresent(book -> mend(tx, book, done));
        for (Damaged entry : damaged(tx, token)) {
            String what = "the entry " + Printable.line(entry.name) + " was damaged, ";
            if (entry.kind == EntryKind.KEY_BINDING) {
                bindings.replaceDamaged(tx, token, id(entry.kind, entry.name), now);
                done.add(what + "so the keys with that value are suspended and not trusted, and what their first use"
                        + " has fixed is forgotten");
            } else {
                tx.removeEntry(token, entry.name);
                done.add(what + "and has been left out"
                        + (entry.kind == EntryKind.KEY_RECORD
                                ? ", so the name, CKA_ID or value of a former key is NOT reserved"
                                : ""));
            }
        }
        return done;
    }

    /**
     * Repairs the rows of a book that a salvage can do without. It removes damaged requests and all kept signatures,
     * since a salvage ends both anyway. It also rewrites the row for the digest of the entries, which has no content of
     * its own.
     */
    private void mend(StoreWriter tx, GovernanceState book, List<String> done) {
        for (String id : book.hints(EntryKind.REQUEST).keySet()) {
            StoreEntry<byte[]> request = book.entry(EntryKind.REQUEST, id).as(EntryCodec.cbor(raw -> raw, raw -> raw));
            if (damage(() -> book.row(tx, request)).isPresent()) {
                book.remove(tx, request);
                done.add("the request " + id + " was damaged, and has been left out");
            }
        }
        book.hints(EntryKind.KEPT_SIGNATURE)
                .forEach((id, hint) -> book.remove(tx, book.entry(EntryKind.KEPT_SIGNATURE, id)));
        StoreEntry<byte[]> digest = book.entry(EntryKind.ENTRY_DIGEST);
        book.hint(digest).ifPresent(hint -> book.put(tx, digest, new byte[0], hint));
        ledger.putUnconfirmed(tx, book);
    }

    private List<Damaged> damaged(StoreReader tx, UUID token) {
        Optional<GovernanceState> book = ledger.unconfirmed(tx, token);
        List<Damaged> found = new ArrayList<>();
        for (String name : tx.entryNames(token)) {
            EntryKind.of(token, name)
                    .filter(kind ->
                            damage(() -> open(tx, token, book, kind, name)).isPresent())
                    .ifPresent(kind -> found.add(new Damaged(kind, name)));
        }
        return found;
    }

    private void open(StoreReader tx, UUID token, Optional<GovernanceState> book, EntryKind kind, String name) {
        if (kind == EntryKind.KEY_BINDING) {
            bindings.check(tx, token, id(kind, name));
        } else if (kind == EntryKind.KEY_RECORD) {
            records.check(tx, token, id(kind, name));
        } else if (kind.sealing() == EntryKind.Sealing.GOVERNANCE_KEY
                && book.filter(state -> state.lists(name)).isEmpty()) {
            tx.entry(token, name).ifPresent(stored -> sealer.open(token, RowSealer.rowName(name), stored));
        }
    }

    private static String id(EntryKind kind, String name) {
        return name.substring(kind.entryName("").length());
    }

    private static Optional<String> damage(Runnable reading) {
        try {
            reading.run();
            return Optional.empty();
        } catch (HsmException e) {
            if (!Transactions.isDamagedRow(e)) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
