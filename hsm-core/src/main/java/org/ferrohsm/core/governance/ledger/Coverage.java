// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.ListedObject;
import org.ferrohsm.core.token.ObjectListing;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.TokenStates;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Protects a token's rows against removal and rollback, once it has a policy (ADR 79). Such a token is
 * "covered": its governance book has the digest of the entries on which decisions depend, and the audit log says which
 * book is current. {@link CheckedStore} applies this to every transaction. Backups, restores and salvages also use this
 * class to verify whole tokens.
 *
 * <p>Its methods take transactions of the underlying, unchecked store.
 */
public final class Coverage implements TokenStates {

    /** The name of the policy's entry. Writing a policy there makes the token covered. */
    static final String POLICY_ENTRY = EntryKind.POLICY.entryName();

    final Ledger ledger;
    final StateRoot stateRoot;
    final EntryTree entries = new EntryTree();
    final ObjectListing objects;

    private final TokenRows rows;
    private final RootKey root;
    private final SecureRandom random;

    public Coverage(Ledger ledger, RootKey root, SecureRandom random) {
        this.ledger = ledger;
        this.root = root;
        this.random = random;
        this.stateRoot = new StateRoot(root, random);
        this.objects = new ObjectListing(root, stateRoot);
        this.rows = new TokenRows(ledger, root, random);
    }

    public TokenRows rows() {
        return rows;
    }

    /**
     * Verifies every row that a restore needs to produce a working token.
     *
     * @return the number of the token's objects
     * @throws HsmException DEVICE_ERROR if the token is damaged, so that a backup of it must not replace an earlier one
     */
    public long requireRestorable(StoreReader tx, UUID token) {
        verify(tx, token);
        rows.requireUsable(tx, tx.token(token).orElseThrow(() -> tampered(token, "its row")));
        long count = stateRoot.verify(tx, token);
        Confirmed confirmed = ledger.confirm(tx, token);
        if (confirmed.knowsObjects()) {
            requireObjects(tx, token, confirmed.objects());
        }
        return count;
    }

    /**
     * Checks a token's governance book against the audit log, and verifies every row whose digest the book has.
     *
     * @throws HsmException DEVICE_ERROR if a row has been changed, removed or rolled back
     */
    public void verify(StoreReader tx, UUID token) {
        Confirmed confirmed = ledger.confirm(tx, token);
        ledger.read(tx, token).ifPresent(state -> state.verify(tx));
        if (confirmed.isCovered()) {
            requireObjects(tx, token, confirmed.objects());
            verifiedItems(tx, token, tx.entryNames(token), confirmed);
        }
    }

    /** Fails if the audit log records a token whose row is missing from the store. */
    public void requireTokens(StoreReader tx) {
        for (UUID token : ledger.tail().tokens(tx)) {
            if (tx.token(token).isEmpty()) {
                throw tampered(token, "its row");
            }
        }
    }

    /**
     * Verifies a token and returns its state root. If the audit log is damaged, the verification is skipped: the log's
     * verifier reports that damage itself, and it must not appear as damage of the token.
     */
    @Override
    public byte[] current(StoreReader reader, UUID token) {
        if (ledger.tail().isSound(reader)) {
            verify(reader, token);
        }
        return stateRoot.current(reader, token);
    }

    /**
     * Rebuilds the entry tree of a restored token and records its digest, because the restore has changed some entries.
     * The entries are trusted because the backup was authenticated.
     */
    public void restored(StoreWriter tx, UUID token) {
        if (ledger.confirm(tx, token).isCovered()) {
            cover(tx, token);
        }
    }

    /**
     * Compares every row of a token that is being restored with the old audit log, before the new log records the
     * token.
     *
     * @param logged the token's last state in the old log
     * @return a phrase that names the part which differs; empty if everything matches
     * @throws HsmException DEVICE_ERROR if a row is damaged
     */
    public Optional<String> compare(StoreReader tx, TokenRow row, TokenSummary logged) {
        UUID token = TokenDescription.open(row, root).id();
        stateRoot.verify(tx, token);
        if (!Arrays.equals(logged.stateRoot(), stateRoot.current(tx, token))) {
            return Optional.of("objects");
        }
        Optional<GovernanceState> book = ledger.unconfirmed(tx, token);
        if (book.map(GovernanceState::changes).orElse(0L) != logged.change()) {
            return Optional.of("governance");
        }
        book.ifPresent(state -> state.verify(tx));
        return book.filter(state -> hasOtherEntries(tx, token, state)).map(state -> "PINs, logins or key records");
    }

    /**
     * Removes the entries of a restored token that its recorded entry tree does not contain. A backup chain can still
     * have an entry that the store lost before the token was covered, because no increment reports such a loss.
     */
    public void removeUncovered(StoreWriter tx, UUID token) {
        try {
            ledger.unconfirmed(tx, token)
                    .filter(book -> hasOtherEntries(tx, token, book))
                    .flatMap(book -> book.hint(EntryKind.ENTRY_DIGEST.in(token)))
                    .ifPresent(digest -> coveredNames(tx, token)
                            .filter(name -> entries.has(tx, token, digest, name, Optional.empty()))
                            .forEach(name -> tx.removeEntry(token, name)));
        } catch (HashTree.Broken e) {
            throw tampered(token, "one of its entries");
        }
    }

    private static Stream<String> coveredNames(StoreReader tx, UUID token) {
        return tx.entryNames(token).stream().filter(name -> EntryKind.isCovered(token, name));
    }

    private boolean hasOtherEntries(StoreReader tx, UUID token, GovernanceState book) {
        return book.hint(EntryKind.ENTRY_DIGEST.in(token))
                .filter(digest ->
                        !Arrays.equals(digest, entries.digestOf(EntryTree.items(tx, token, tx.entryNames(token)))))
                .isPresent();
    }

    /**
     * Accepts a token's rows as they are for {@code store salvage}, before the new audit log records the token. It
     * leaves out damaged objects, and returns a sentence for each difference from the recorded state.
     *
     * @param change the number of the last governance change that remains in the old log
     * @param logged the last state root that remains in the old log
     * @throws HsmException DEVICE_ERROR if the token's book is missing or older than that change, because accepting it
     *     would free the keys from their rules
     */
    public List<String> salvage(StoreWriter tx, UUID token, long change, Optional<byte[]> logged) {
        List<String> names = tx.entryNames(token);
        Optional<GovernanceState> book = ledger.unconfirmed(tx, token);
        if (book.map(state -> state.changes() < change).orElse(change > 0 || names.contains(POLICY_ENTRY))) {
            throw Fault.DEVICE_ERROR.because("the record of the policy, approvers and clients of token " + token
                    + " has been removed or rolled back, so a salvage would free its keys from their rules: restore the newest version of the entry "
                    + Ledger.BOOK_ENTRY + " in the database, or run `ferrohsm backup restore`");
        }
        List<String> parts = new ArrayList<>();
        byte[] state = stateRoot.current(tx, token);
        Optional<List<ListedObject>> known = lostObjects(tx, token, state);
        if (known.isEmpty()
                && book.flatMap(each -> each.hint(EntryKind.ENTRY_DIGEST.in(token)))
                        .isPresent()) {
            parts.add(
                    "the list of objects was damaged, so keys may be missing, and their names are NOT reserved: recover them before any program starts");
        }
        List<ListedObject> lost = known.orElse(List.of());
        for (ListedObject object : lost) {
            UUID id = object.place().id();
            if (tx.object(token, id).isPresent()) {
                tx.deleteObject(token, id);
                parts.add("the object " + id + " was damaged, and has been left out");
            }
        }
        if (stateRoot.acceptRows(tx, token) || !Arrays.equals(logged.orElse(state), state)) {
            parts.add("the objects were not as recorded");
        }
        book.filter(each -> hasOtherEntries(tx, token, each))
                .ifPresent(each -> parts.add("the PINs, logins or key records were not as recorded"));
        // The names of lost objects stay reserved, because it is no longer known whether the policy protected them.
        KeyRecords records = new KeyRecords(root, random);
        lost.forEach(object -> records.put(
                tx, token, KeyRecords.By.LOST_ROW, KeyRecords.lostRow(object.columns()), AttributeSet.EMPTY));
        return parts;
    }

    /**
     * Returns the objects in the token's listing whose rows are damaged or missing. Returns empty if the token has no
     * usable listing, since only a login could then reveal the damage.
     */
    private Optional<List<ListedObject>> lostObjects(StoreReader tx, UUID token, byte[] state) {
        try {
            return Optional.of(objects.find(tx, token, state, Map.of(), 0, Integer.MAX_VALUE).orElseThrow().stream()
                    .flatMap(place -> objects.get(tx, token, state, place.id()).stream())
                    .filter(listed -> tx.object(token, listed.place().id())
                            .map(listed::isDamagedIn)
                            .orElse(true))
                    .toList());
        } catch (HashTree.Broken e) {
            return Optional.empty();
        }
    }

    /** Makes a token covered, in the transaction that stores its policy. It builds both hash trees. */
    void begin(StoreWriter tx, UUID token) {
        // Rewrite the entries so that the next increment contains them. The audit log now vouches for their present
        // values, even if they were changed directly in the database.
        coveredNames(tx, token)
                .forEach(name -> tx.putEntry(token, name, tx.entry(token, name).orElseThrow()));
        objects.build(tx, token);
        cover(tx, token);
    }

    private void cover(StoreWriter tx, UUID token) {
        record(tx, token, entries.build(tx, token, EntryTree.items(tx, token, tx.entryNames(token))));
    }

    /** Saves the digest of the token's entries in its governance book, with an ENTRY_STATE record in the audit log. */
    void record(StoreWriter tx, UUID token, byte[] digest) {
        GovernanceState state = ledger.read(tx, token).orElseThrow();
        state.put(tx, EntryKind.ENTRY_DIGEST.in(token), new byte[0], digest);
        ledger.save(tx, state, List.of(AuditEvent.of(AuditAction.ENTRY_STATE)));
    }

    /** Rebuilds the pages of the token's entry tree. Fails if the entries do not match the confirmed digest. */
    void repairEntries(StoreWriter tx, UUID token, Confirmed confirmed) {
        entries.build(tx, token, verifiedItems(tx, token, tx.entryNames(token), confirmed));
    }

    SortedMap<byte[], byte[]> verifiedItems(StoreReader tx, UUID token, List<String> names, Confirmed confirmed) {
        SortedMap<byte[], byte[]> items = EntryTree.items(tx, token, names);
        if (!Arrays.equals(entries.digestOf(items), confirmed.entries())) {
            throw tampered(token, "one of its entries");
        }
        return items;
    }

    void requireObjects(StoreReader tx, UUID token, byte[] state) {
        if (!Arrays.equals(stateRoot.current(tx, token), state)) {
            throw tampered(token, "the state of its objects");
        }
    }

    /**
     * Returns the error for a row that does not match the audit log. It is reported as a failure of the whole store, so
     * that no caller skips the row as it would skip a single damaged object.
     */
    static HsmException tampered(UUID token, String what) {
        return Transactions.fault(new StoreException(
                StoreException.Kind.DAMAGED,
                "token " + token + " is not what the audit log says: " + what
                        + " has been removed, changed or put back; " + Ledger.WAY_OUT,
                null));
    }
}
