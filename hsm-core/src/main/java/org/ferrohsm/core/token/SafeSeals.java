// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The seals that are taken to outlast the machine: the portable ones that a store had before its first change of seals, and those of
 * which {@code backup verify} has used a copy since. Backups and a salvage keep the entry (docs/spec/backup.md).
 *
 * @param keys how many private and secret keys were stored while the store had none of these seals
 * @param millis when the first of those was stored
 */
public record SafeSeals(List<String> fingerprints, long keys, long millis) {
    private static final StoreEntry<SafeSeals> ENTRY =
            EntryKind.BACKUP.inStore("seals").as(EntryCodec.binary(SafeSeals::encode, SafeSeals::decode));
    private static final Pattern FORMAT = Pattern.compile("1 (\\d{1,18}) (\\d{1,18}) ([0-9a-f ]*)");

    /** Present if the store has none of them any more, so that what is in the safe may open no new backup. */
    public static Optional<SafeSeals> ifAllRemoved(StoreReader tx) {
        return ENTRY.get(tx).filter(known -> current(tx).slots().stream().noneMatch(known::has));
    }

    /** The seals that a verification can add. */
    public static List<SealSlot> unverified(StoreReader tx) {
        return ENTRY.get(tx).stream()
                .flatMap(known -> portable(current(tx)).filter(slot -> !known.has(slot)))
                .toList();
    }

    /** Notes a change of seals or of the root key. Until a store has tokens and has had a place, it is still being set up. */
    public static void changed(StoreWriter tx, RootEntry before, RootEntry after) {
        Optional<SafeSeals> stored = ENTRY.get(tx);
        boolean hasHadPlace = EntryKind.BACKUP.inStore("places").stored(tx).isPresent()
                || EntryKind.PLACE_SETTING.inStore("places").stored(tx).isPresent();
        List<SealSlot> safe = portable(before)
                .filter(slot -> stored.map(known -> known.has(slot)).orElse(true))
                .toList();
        if (safe.isEmpty() || (stored.isEmpty() && (!hasHadPlace || tx.tokens().isEmpty()))) {
            return;
        }
        // A new root key can give a seal another fingerprint, but what opens the seal stays the same.
        List<String> fingerprints = safe.stream()
                .map(slot -> before.version() == after.version()
                        ? slot
                        : after.slot(slot.name()).orElse(slot))
                .map(SealSlot::fingerprint)
                .toList();
        ENTRY.put(tx, new SafeSeals(fingerprints, 0, 0));
    }

    /** Notes that a copy of a seal has opened a backup. */
    public static void verified(StoreWriter tx, SealSlot seal) {
        ENTRY.get(tx)
                .filter(known -> !known.has(seal))
                .map(known -> Stream.concat(known.fingerprints.stream(), Stream.of(seal.fingerprint()))
                        .toList())
                .ifPresent(all -> ENTRY.put(tx, new SafeSeals(all, 0, 0)));
    }

    static void countKey(StoreWriter tx, long now) {
        ifAllRemoved(tx)
                .ifPresent(known -> ENTRY.put(
                        tx, new SafeSeals(known.fingerprints, known.keys + 1, known.keys == 0 ? now : known.millis)));
    }

    private boolean has(SealSlot slot) {
        return fingerprints.contains(slot.fingerprint());
    }

    private static Stream<SealSlot> portable(RootEntry entry) {
        return entry.slots().stream().filter(slot -> slot.type().isPortable());
    }

    private static RootEntry current(StoreReader tx) {
        return RootEntry.parse(RootKey.wrapped(tx), "the store");
    }

    private byte[] encode() {
        return ("1 " + keys + " " + millis + " " + String.join(" ", fingerprints)).getBytes(StandardCharsets.US_ASCII);
    }

    /** An entry that cannot be read vouches for no seal. */
    private static Optional<SafeSeals> decode(byte[] stored) {
        Matcher fields = FORMAT.matcher(new String(stored, StandardCharsets.US_ASCII));
        return Optional.of(
                fields.matches()
                        ? new SafeSeals(
                                List.of(fields.group(3).split(" ", -1)),
                                Long.parseLong(fields.group(1)),
                                Long.parseLong(fields.group(2)))
                        : new SafeSeals(List.of(), 0, 0));
    }
}
