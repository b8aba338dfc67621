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
 * An enrolled key with which a person votes on requests.
 *
 * @param name the key's name, unique among a token's approvers
 * @param person the key's owner. A person with several keys counts once
 * @param key an Ed25519 public key, 32 bytes (RFC 8032), or an encoded {@link Passkey}
 * @param groups the groups for which the person votes with this key
 * @param accounts the accounts under which the person runs programs, such as {@code uid:1000}. The person cannot
 *     approve requests from these accounts
 * @param allow what the person may do after signing in with this key, besides reading requests and the policy
 */
public record Approver(
        String name, String person, byte[] key, Set<String> groups, Set<String> accounts, Set<String> allow) {
    /** The permissions that {@code allow} can contain. Clients have rights of the same names. */
    public static final List<String> ALLOWABLE = List.of("audit", "monitor", "suspend");

    /** The length of an Ed25519 public key, in bytes. */
    public static final int KEY_LENGTH = 32;

    /** The value of every entry in a CBOR map that encodes a set. */
    private static final CborValue PRESENT = new CborValue.Unsigned(1);

    /** Creates an approver who, after signing in, has access only to requests and the policy. */
    public Approver(String name, String person, byte[] key, Set<String> groups, Set<String> accounts) {
        this(name, person, key, groups, accounts, Set.of());
    }

    /**
     * Whether this person counts as the requester: by one of their accounts, by their name, or as an owner of the
     * requesting client.
     */
    public boolean asks(RequesterId requester) {
        return requester.names(person) || requester.isAmong(accounts);
    }

    /**
     * Returns the name under which an invited person's passkey is enrolled. Their key file is enrolled under the
     * person's own name.
     */
    public static String passkeyName(String person) {
        return person + "-passkey";
    }

    /** Whether the bytes have the form of an approver's key: an Ed25519 public key or an encoded passkey. */
    public static boolean isKey(byte[] key) {
        return key.length == KEY_LENGTH || Passkey.decode(key).isPresent();
    }

    public boolean hasPasskey() {
        return key.length != KEY_LENGTH;
    }

    /**
     * Whether {@code other} is this approver's key. Two passkeys count as the same if they have the same credential id
     * or the same public key, whatever their origins.
     */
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

    /** Encodes a set as a map from each string to 1, because our subset of CBOR has no arrays. */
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
