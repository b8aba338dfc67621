// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.RequesterId;

/**
 * A key by which a person approves.
 *
 * @param name the key's name, unique among a token's approvers
 * @param person whose it is; several keys may be one person's, who counts once
 * @param key an Ed25519 public key, 32 bytes (RFC 8032), or an encoded {@link Passkey}
 * @param groups the groups that the person votes for with it
 * @param accounts the accounts under which the person runs programs, e.g. {@code uid:1000}: what they ask for, the
 *     person does not approve
 * @param allow what the person may do after signing in with it, besides reading requests and the policy
 */
public record Approver(
        String name, String person, byte[] key, Set<String> groups, Set<String> accounts, Set<String> allow) {
    /** The words that {@code allow} can have. They are rights of clients too. */
    public static final List<String> ALLOWABLE = List.of("audit", "monitor", "suspend");

    /** Bytes of a key. */
    public static final int KEY_LENGTH = 32;

    /** What stands beside each element of a set. */
    private static final CborValue PRESENT = new CborValue.Unsigned(1);

    /** A key that gives access only to requests and the policy. */
    public Approver(String name, String person, byte[] key, Set<String> groups, Set<String> accounts) {
        this(name, person, key, groups, accounts, Set.of());
    }

    /** Whether the person is a request's {@code requester}: by an account of theirs, by their name, or as the owner of a client. */
    public boolean asks(RequesterId requester) {
        return requester.names(person) || requester.isAmong(accounts);
    }

    /** What an invited person's passkey is called. Their key file has their own name. */
    public static String passkeyName(String person) {
        return person + "-passkey";
    }

    /** Whether an approver can have this key. */
    public static boolean isKey(byte[] key) {
        return key.length == KEY_LENGTH || Passkey.decode(key).isPresent();
    }

    public boolean hasPasskey() {
        return key.length != KEY_LENGTH;
    }

    /** Whether this is the approver's key. A passkey stays the same under another id or origin. */
    public boolean hasKey(byte[] other) {
        return Arrays.equals(key, other)
                || Passkey.decode(key)
                        .flatMap(mine -> Passkey.decode(other)
                                .filter(theirs -> Arrays.equals(mine.id(), theirs.id())
                                        || Arrays.equals(mine.publicKey(), theirs.publicKey())))
                        .isPresent();
    }

    CborValue.Dictionary encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, person);
        fields.put(2, key);
        if (!groups.isEmpty()) {
            fields.put(3, set(groups));
        }
        if (!accounts.isEmpty()) {
            fields.put(4, set(accounts));
        }
        if (!allow.isEmpty()) {
            fields.put(5, set(allow));
        }
        return fields.dictionary();
    }

    static Approver decode(String name, CborValue value) {
        if (!(value instanceof CborValue.Dictionary dictionary)) {
            throw new CborException("an approver must be a map");
        }
        RecordFields fields = RecordFields.of(dictionary);
        Approver approver = new Approver(
                name,
                fields.text(1),
                fields.anyBytes(2),
                elements(fields.optionalDictionary(3)),
                elements(fields.optionalDictionary(4)),
                elements(fields.optionalDictionary(5)));
        fields.requireNoMore();
        return approver;
    }

    /** A set is a map from its texts to 1: the encoding has no lists. */
    private static CborValue.Dictionary set(Set<String> texts) {
        SortedMap<CborValue.Key, CborValue> entries = new TreeMap<>();
        texts.forEach(text -> entries.put(new CborValue.Text(text), PRESENT));
        return new CborValue.Dictionary(entries);
    }

    private static Set<String> elements(CborValue.Dictionary set) {
        Set<String> texts = new TreeSet<>();
        set.entries().forEach((key, value) -> {
            if (!(key instanceof CborValue.Text text) || !value.equals(PRESENT)) {
                throw new CborException("a set must contain only strings");
            }
            texts.add(text.value());
        });
        return texts;
    }
}
