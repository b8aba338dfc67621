// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import static org.ferrohsm.store.entry.EntryKind.Backup.OMITTED;
import static org.ferrohsm.store.entry.EntryKind.Backup.RECOVERED;
import static org.ferrohsm.store.entry.EntryKind.Backup.SAVED;
import static org.ferrohsm.store.entry.EntryKind.Encoding.ATTRIBUTES;
import static org.ferrohsm.store.entry.EntryKind.Encoding.BINARY;
import static org.ferrohsm.store.entry.EntryKind.Encoding.CBOR;
import static org.ferrohsm.store.entry.EntryKind.Encoding.DATA_STREAM;
import static org.ferrohsm.store.entry.EntryKind.Encoding.TEXT;
import static org.ferrohsm.store.entry.EntryKind.Rotation.CLEAR;
import static org.ferrohsm.store.entry.EntryKind.Rotation.DROPPED;
import static org.ferrohsm.store.entry.EntryKind.Rotation.WRAPPED;
import static org.ferrohsm.store.entry.EntryKind.Scope.STORE;
import static org.ferrohsm.store.entry.EntryKind.Scope.TOKEN;
import static org.ferrohsm.store.entry.EntryKind.Sealing.GOVERNANCE_KEY;
import static org.ferrohsm.store.entry.EntryKind.Sealing.IN_FORMAT;
import static org.ferrohsm.store.entry.EntryKind.Sealing.LOG_KEY;
import static org.ferrohsm.store.entry.EntryKind.Sealing.MAC;
import static org.ferrohsm.store.entry.EntryKind.Sealing.NONE;
import static org.ferrohsm.store.entry.EntryKind.Sealing.STATE_KEY;
import static org.ferrohsm.store.entry.EntryKind.Sealing.TOKEN_KEY;
import static org.ferrohsm.store.entry.EntryKind.Trust.ADVICE;
import static org.ferrohsm.store.entry.EntryKind.Trust.DECIDES;
import static org.ferrohsm.store.entry.EntryKind.Trust.DERIVED;
import static org.ferrohsm.store.entry.EntryKind.Trust.IN_BOOK;
import static org.ferrohsm.store.entry.EntryKind.Trust.RECORDED;
import static org.ferrohsm.store.entry.EntryKind.Trust.UNRECORDED;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Declares each kind of entry in a store (docs/spec/entries.md). The checks against the log, the rotation of the root key, backups and
 * recovery all treat an entry as its row says.
 *
 * <p>A star in a name stands for any text, and the first row that matches counts. Stored hash trees and backups depend on it, so a row's
 * treatment must not change after its release.
 */
public enum EntryKind {
    // A token's governance.
    BOOK(TOKEN, "governance/book", RECORDED, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    POLICY(TOKEN, "governance/policy", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, TEXT),
    PEOPLE(TOKEN, "governance/people", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    ENTRY_DIGEST(TOKEN, "governance/entries", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    POLICY_MODULE(TOKEN, "governance/module/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    REQUEST(TOKEN, "governance/request/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    COUNT_PAGE(TOKEN, "governance/counts/*", IN_BOOK, NONE, WRAPPED, SAVED, BINARY),
    // The book of version 1 has these rows. Stored trees of entries have them too, so their trust is fixed.
    OLD_COUNT(TOKEN, "governance/count/*", DECIDES, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    SERVICE_ROW(TOKEN, "governance/service/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    LASTING_ROW(TOKEN, "governance/lasting/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    PERSON_ROW(TOKEN, "governance/person/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    ISSUED(TOKEN, "governance/issued/*", DECIDES, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    CHANGE_SEEN(TOKEN, "governance/change/seen/*", DECIDES, GOVERNANCE_KEY, WRAPPED, SAVED, TEXT),
    CHANGE_TEXT(TOKEN, "governance/change/text/*", DERIVED, GOVERNANCE_KEY, WRAPPED, SAVED, TEXT),
    CHANGE_REQUEST(TOKEN, "governance/change/request/*", ADVICE, GOVERNANCE_KEY, WRAPPED, SAVED, TEXT),
    PAST_CHANGE(TOKEN, "governance/change/past/*", ADVICE, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    CHANGE_COUNT(TOKEN, "governance/change/count", ADVICE, GOVERNANCE_KEY, WRAPPED, SAVED, BINARY),
    KEPT_SIGNATURE(TOKEN, "governance/result/signed/*", IN_BOOK, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    REQUEST_RESULT(TOKEN, "governance/result/*", DERIVED, GOVERNANCE_KEY, WRAPPED, SAVED, CBOR),
    REQUEST_JOB(TOKEN, "governance/job/*", ADVICE, GOVERNANCE_KEY, WRAPPED, SAVED, TEXT),

    // A token's PINs and keys.
    STATE_ROOT(TOKEN, "state", RECORDED, IN_FORMAT, WRAPPED, RECOVERED, BINARY),
    PINS(TOKEN, "pins", DECIDES, MAC, WRAPPED, SAVED, BINARY),
    LOGIN_MARK(TOKEN, "login/*", DECIDES, NONE, WRAPPED, SAVED, BINARY),
    OWN_PIN(TOKEN, "own-pin/*", DECIDES, MAC, WRAPPED, SAVED, BINARY),
    PIN_TRIES(TOKEN, "tries/*", UNRECORDED, NONE, WRAPPED, SAVED, TEXT),
    KEY_BINDING(TOKEN, "key/*", DECIDES, STATE_KEY, WRAPPED, RECOVERED, ATTRIBUTES),
    KEY_RECORD(TOKEN, "kept/*", DECIDES, STATE_KEY, WRAPPED, SAVED, ATTRIBUTES),
    DESTROYED_KEY(TOKEN, "destroyed/*", DECIDES, TOKEN_KEY, WRAPPED, RECOVERED, BINARY),
    KEY_STATE_STAMP(TOKEN, "lifecycle/stamp", DECIDES, NONE, WRAPPED, SAVED, BINARY),
    JOBS(TOKEN, "lifecycle/jobs/*", DECIDES, TOKEN_KEY, WRAPPED, SAVED, CBOR),
    // Nothing depends on it, but stored trees of entries have it.
    OPENPGP_EXPIRIES(TOKEN, "openpgp/expiries", DECIDES, NONE, WRAPPED, RECOVERED, TEXT),
    OPENPGP(TOKEN, "openpgp/*", DECIDES, TOKEN_KEY, WRAPPED, RECOVERED, CBOR),
    DELETABLE(TOKEN, "deletable/*", DECIDES, NONE, WRAPPED, SAVED, BINARY),
    ENCRYPTION_COUNT(TOKEN, "encryptions/*", DECIDES, NONE, WRAPPED, RECOVERED, BINARY),
    CALL_INDEX(TOKEN, "calls/*/", ADVICE, TOKEN_KEY, WRAPPED, SAVED, CBOR),
    KEPT_CALL(TOKEN, "calls/*", ADVICE, TOKEN_KEY, WRAPPED, SAVED, CBOR),
    LAST_FETCH(TOKEN, "fetched/*", ADVICE, TOKEN_KEY, WRAPPED, SAVED, TEXT),
    OBJECT_PAYERS(TOKEN, "usage/object/*", ADVICE, NONE, WRAPPED, SAVED, TEXT),
    STORED_BYTES(TOKEN, "usage/*", ADVICE, NONE, WRAPPED, SAVED, BINARY),

    // A token's indexes.
    ENTRY_PAGE(TOKEN, "entries/*", DERIVED, NONE, WRAPPED, SAVED, BINARY),
    LISTING(TOKEN, "listing", DERIVED, MAC, WRAPPED, SAVED, BINARY),
    LISTING_PAGE(TOKEN, "listing/*", DERIVED, NONE, WRAPPED, SAVED, BINARY),
    ROW_INDEX(TOKEN, "rows", DERIVED, MAC, WRAPPED, SAVED, BINARY),
    ROW_INDEX_PAGE(TOKEN, "rows/*", DERIVED, NONE, WRAPPED, SAVED, BINARY),
    TERM_PAGE(TOKEN, "terms/*/*", DERIVED, IN_FORMAT, WRAPPED, SAVED, BINARY),
    TERM_INDEX(TOKEN, "terms/*", DERIVED, IN_FORMAT, WRAPPED, SAVED, BINARY),

    // The store as a whole. No token's state covers these entries, so nothing new that decides belongs here.
    ROOT(STORE, "root", UNRECORDED, IN_FORMAT, CLEAR, SAVED, BINARY),
    ROTATION_PROGRESS(STORE, "root.progress", ADVICE, NONE, WRAPPED, SAVED, BINARY),
    MOVED_HEAD(STORE, "moved.head", UNRECORDED, IN_FORMAT, CLEAR, SAVED, CBOR),
    MOVED(STORE, "moved.*", UNRECORDED, NONE, CLEAR, SAVED, TEXT),
    FREE_SLOT(STORE, "free-slot", DERIVED, NONE, WRAPPED, SAVED, BINARY),
    NEWEST_BACKUP(STORE, "backups", ADVICE, NONE, WRAPPED, SAVED, BINARY),
    PACKED_BACKUPS(STORE, "backups/packed", ADVICE, NONE, WRAPPED, SAVED, BINARY),
    BACKUP(STORE, "backups/*", ADVICE, NONE, WRAPPED, SAVED, BINARY),

    // The audit log.
    LOG_HEAD(STORE, "audit.head", RECORDED, IN_FORMAT, CLEAR, OMITTED, CBOR),
    LOG_HEAD_MAC(STORE, "audit.head-mac", RECORDED, IN_FORMAT, CLEAR, OMITTED, BINARY),
    EPOCH_KEY(STORE, "audit.key", RECORDED, IN_FORMAT, WRAPPED, OMITTED, CBOR),
    CHECKPOINT_KEYS(STORE, "audit.signer", RECORDED, LOG_KEY, WRAPPED, OMITTED, CBOR),
    CHECKPOINT(STORE, "audit.checkpoint", DERIVED, IN_FORMAT, CLEAR, OMITTED, TEXT),
    FIRST_RECORD(STORE, "audit.first", DERIVED, NONE, CLEAR, OMITTED, BINARY),
    LOG_TREE(STORE, "audit.tree", DERIVED, LOG_KEY, WRAPPED, OMITTED, CBOR),
    LOG_SUBTREE(STORE, "audit.subtree.*", DERIVED, NONE, CLEAR, OMITTED, BINARY),
    LOG_SUMMARY(STORE, "audit.summary", DERIVED, LOG_KEY, WRAPPED, OMITTED, BINARY),
    OPEN_TALLY(STORE, "audit.tally", DERIVED, LOG_KEY, DROPPED, OMITTED, CBOR),
    LOG_INDEX(STORE, "audit.index.*", DERIVED, LOG_KEY, DROPPED, OMITTED, BINARY),

    // State that is valid for one log. A restored store begins a new log, so backups omit it.
    TRIAL_MARK(STORE, "audit.trial", UNRECORDED, LOG_KEY, CLEAR, OMITTED, BINARY),
    ANCHOR_COMPARED(STORE, "audit.anchor.*.compared", ADVICE, LOG_KEY, CLEAR, OMITTED, CBOR),
    ANCHOR_CONTRADICTION(STORE, "audit.anchor.*.contradiction", UNRECORDED, IN_FORMAT, CLEAR, OMITTED, TEXT),
    ANCHOR_TRIED(STORE, "audit.anchor.*.tried", UNRECORDED, NONE, CLEAR, OMITTED, BINARY),
    ANCHOR_PENDING(STORE, "audit.anchor.*.*", UNRECORDED, IN_FORMAT, CLEAR, OMITTED, TEXT),
    ANCHOR_STATE(STORE, "audit.anchor.*", UNRECORDED, NONE, CLEAR, OMITTED, CBOR),
    WEBHOOK_FINDINGS(STORE, "audit.webhook.findings.*", ADVICE, LOG_KEY, CLEAR, OMITTED, CBOR),
    WEBHOOK_DELIVERY(STORE, "audit.webhook.*", ADVICE, LOG_KEY, CLEAR, OMITTED, CBOR),
    UNSAVED_KEYS(STORE, "audit.unsaved", ADVICE, NONE, CLEAR, OMITTED, BINARY),
    UNSAVED_KEY(STORE, "audit.unsaved.*", ADVICE, NONE, CLEAR, OMITTED, BINARY),
    SPACE_PROBE(STORE, "audit.probe", ADVICE, NONE, CLEAR, OMITTED, BINARY),
    CHANGE_JOURNAL(STORE, "audit.backup.journal", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    CHANGE_NOTE(STORE, "audit.backup.note.*", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    EARLIER_CHAINS(STORE, "audit.backup.place.*.earlier", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    PLACE_STATE(STORE, "audit.backup.place.*", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    LAST_MAINTENANCE(STORE, "audit.backup.maintenance", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    KEPT_ARCHIVES(STORE, "audit.backup.archives", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM),
    HISTORY_TRACES(STORE, "audit.backup.history.traces", UNRECORDED, MAC, WRAPPED, OMITTED, DATA_STREAM),
    SETTLED_HISTORIES(STORE, "audit.backup.history", UNRECORDED, MAC, WRAPPED, OMITTED, DATA_STREAM),
    PLACE_SETTING(STORE, "audit.backup.*", ADVICE, MAC, WRAPPED, OMITTED, DATA_STREAM);

    /** Whether each token has such entries, or the store as a whole. */
    public enum Scope {
        TOKEN,
        STORE
    }

    /** What depends on an entry, and what shows that it was not removed or replaced by an older one. */
    public enum Trust {
        /** It decides what is allowed. Under a policy, it is compared with a digest that the log records. */
        DECIDES,
        /** It decides, and the token's governance book has its digest. */
        IN_BOOK,
        /** It decides, and is part of the log or is compared with it directly. */
        RECORDED,
        /** It decides, but the log does not vouch for it. */
        UNRECORDED,
        /** It follows from rows that decide, and is checked against them or built again. */
        DERIVED,
        /** Without it, or with an older one, nothing that a policy forbids becomes possible. */
        ADVICE
    }

    /** What keeps somebody who has only the database from forging an entry. Each value but the first two has a {@link Sealer}. */
    public enum Sealing {
        NONE,
        /** Parts of the content are encrypted, signed or authenticated, as its own format prescribes. */
        IN_FORMAT,
        /** The content is readable, and an HMAC follows it. */
        MAC,
        /** It is encrypted under a key for this entry, which is derived from the root key. */
        STATE_KEY,
        /** It is encrypted under a key for the token's governance, which is derived from the root key. */
        GOVERNANCE_KEY,
        /** It is encrypted under the log's key, which is derived from the root key. */
        LOG_KEY,
        /** It is encrypted under a key that is derived from those of the token's objects, so private content needs a login. */
        TOKEN_KEY
    }

    /** What happens to an entry when the root key is rotated. */
    public enum Rotation {
        /** It gets an outer envelope under the new key, so that the old key can neither read nor forge it. */
        WRAPPED,
        /** It is deleted, and has the outer envelope when it is built again. */
        DROPPED,
        /** It has no outer envelope. Unsealing, copying a store and reading its log must work without a key. */
        CLEAR
    }

    /** Whether backups have an entry. */
    public enum Backup {
        SAVED,
        /** Backups have it, and the recovery of single keys reads it from them. */
        RECOVERED,
        /** It belongs to the log. The log's keys would let a backup's reader rewrite the log. */
        OMITTED
    }

    /** How an entry's content is turned into bytes, before it is sealed. */
    public enum Encoding {
        /** A layout of its own, or bytes that their owner has encoded. */
        BINARY,
        TEXT,
        CBOR,
        /** PKCS#11 attributes, as in an object. */
        ATTRIBUTES,
        /** A version, and then fields in the form of {@link java.io.DataOutput}. */
        DATA_STREAM
    }

    private static final List<EntryKind> ALL = List.of(values());

    private final Scope scope;

    @SuppressWarnings("ImmutableEnumChecker") // Its list cannot be changed.
    private final NamePattern pattern;

    private final Trust trust;
    private final Sealing sealing;
    private final Rotation rotation;
    private final Backup backup;
    private final Encoding encoding;

    EntryKind(
            Scope scope,
            String pattern,
            Trust trust,
            Sealing sealing,
            Rotation rotation,
            Backup backup,
            Encoding encoding) {
        this.scope = scope;
        this.pattern = new NamePattern(pattern);
        this.trust = trust;
        this.sealing = sealing;
        this.rotation = rotation;
        this.backup = backup;
        this.encoding = encoding;
    }

    /** The kind of a stored entry; empty for one that this release does not know. */
    public static Optional<EntryKind> of(UUID scope, String name) {
        Scope wanted = scope.equals(Scopes.STORE) ? STORE : TOKEN;
        for (EntryKind kind : ALL) {
            if (kind.scope == wanted && kind.pattern.matches(name)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** Whether a policy covers an entry. It covers a token's unknown entries too, so a missing row opens no gap. */
    public static boolean isCovered(UUID scope, String name) {
        return !scope.equals(Scopes.STORE)
                && of(scope, name).map(kind -> kind.trust == DECIDES).orElse(true);
    }

    /** Whether an entry belongs to the audit log. Backups omit it, and a change of it need not change the store's revision. */
    public static boolean belongsToLog(UUID scope, String name) {
        return scope.equals(Scopes.STORE)
                && of(scope, name).map(kind -> kind.backup == OMITTED).orElse(name.startsWith("audit."));
    }

    /** What a rotation of the root key does to an entry. */
    public static Rotation rotationOf(UUID scope, String name) {
        return of(scope, name).map(EntryKind::rotation).orElseGet(() -> belongsToLog(scope, name) ? CLEAR : WRAPPED);
    }

    /** A token's entry of this kind. {@code ids} stand for the stars in its name. */
    public StoreEntry<byte[]> in(UUID token, Object... ids) {
        return entry(TOKEN, token, ids);
    }

    /** An entry of this kind that belongs to the store as a whole. */
    public StoreEntry<byte[]> inStore(Object... ids) {
        return entry(STORE, Scopes.STORE, ids);
    }

    /** Does not look at {@code id}, because a token's id comes from the database and may have been forged. */
    private StoreEntry<byte[]> entry(Scope used, UUID id, Object[] ids) {
        if (used != scope) {
            throw new IllegalArgumentException(this + " is declared with the scope " + scope);
        }
        return new StoreEntry<>(this, id, entryName(ids), EntryCodec.BYTES);
    }

    /** Removes all of a token's entries with this kind's prefix. Its pattern must end in its only star. */
    public void removeAll(StoreWriter tx, UUID token) {
        in(token, "").removeByPrefix(tx);
    }

    /** The name of an entry of this kind. {@code ids} stand for its stars. */
    public String entryName(Object... ids) {
        return pattern.fill(ids);
    }

    public Scope scope() {
        return scope;
    }

    /** The name with its stars. */
    public String pattern() {
        return pattern.toString();
    }

    public Trust trust() {
        return trust;
    }

    public Sealing sealing() {
        return sealing;
    }

    public Rotation rotation() {
        return rotation;
    }

    public Backup backup() {
        return backup;
    }

    public Encoding encoding() {
        return encoding;
    }
}
