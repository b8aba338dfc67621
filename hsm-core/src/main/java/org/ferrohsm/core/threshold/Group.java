// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.threshold;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.threshold.Ed25519Sharing;
import org.ferrohsm.crypto.threshold.RsaSharing;
import org.ferrohsm.crypto.threshold.Sharing;

/**
 * A group file: who gets shares of which key. Members are numbered from 1, in the order of their cards.
 *
 * @param tags the key's policy tags, sorted and separated by commas
 * @param token the key's first front, which names the key together with {@code object}; see {@link #front}
 * @param object the key's id on the front
 * @param previous the digest of the previous epoch's file; empty in the first epoch
 * @param nonce makes each file a new one
 * @param frontKey empty in a file of version 1
 */
public record Group(
        Kind kind,
        String label,
        String tags,
        int threshold,
        List<Card> members,
        UUID token,
        UUID object,
        int epoch,
        PublicKey publicKey,
        byte[] previous,
        List<Card> previousMembers,
        UUID nonce,
        Optional<FrontKey> frontKey) {
    private static final String KIND = "ferrohsm-cosigner-group";
    private static final long WITH_FRONT_KEY = 2;
    private static final int LONGEST_TEXT = 256;

    /** Who deals. */
    public enum Kind {
        /** All members, for a new key. */
        NEW,
        /** All members, for a key's next version. */
        ROTATE,
        /** The front, which has the whole RSA key. */
        SPLIT,
        /** Enough members of the previous epoch. */
        AFTER
    }

    /** An RSA modulus with its exponent, or an Ed25519 point alone. Both are empty for a key that has yet to be generated. */
    public record PublicKey(byte[] value, byte[] exponent) {
        public static PublicKey unknown() {
            return new PublicKey(new byte[0], new byte[0]);
        }

        public boolean isRsa() {
            return exponent.length > 0;
        }

        public BigInteger modulus() {
            return new BigInteger(1, value);
        }

        public boolean isSame(PublicKey other) {
            return modulus().equals(other.modulus())
                    && new BigInteger(1, exponent).equals(new BigInteger(1, other.exponent));
        }

        public String type() {
            return isRsa() ? "rsa:" + modulus().bitLength() : "ed25519";
        }
    }

    public Group {
        require(
                !label.isEmpty() && label.length() <= LONGEST_TEXT,
                "a shared key needs a label of 1 to 256 characters");
        require(
                tags.isEmpty()
                        || (tags.length() <= LONGEST_TEXT
                                && Stream.of(tags.split(",", -1)).allMatch(PolicyTags.NAME.asMatchPredicate())
                                && tags.equals(sorted(tags))),
                "tags must be distinct names of lower-case letters, digits, dots, dashes and underscores, with at most 256 characters in all");
        UUID front = frontKey.map(FrontKey::token).orElse(token);
        checkMembers(members, threshold, front);
        boolean after = kind == Kind.AFTER;
        require(after || front.equals(token), "only a later epoch can have another front");
        require(
                after
                        ? epoch > 1 && epoch < Integer.MAX_VALUE && previous.length == Codec.DIGEST
                        : epoch == 1 && previous.length == 0 && previousMembers.isEmpty(),
                "the epoch does not fit the kind of dealing");
        if (after) {
            checkMembers(previousMembers, threshold, front);
        }
        if (kind == Kind.NEW || kind == Kind.ROTATE) {
            require(publicKey.value.length + publicKey.exponent.length == 0, "a new key cannot have a public key yet");
        } else if (publicKey.isRsa()) {
            rsa(publicKey, threshold, members.size(), epoch);
        } else {
            require(after, "only an RSA key can be split");
            Ed25519Sharing.checkPoint(publicKey.value);
        }
    }

    private static void checkMembers(List<Card> members, int threshold, UUID front) {
        require(
                members.size() >= 2 && members.size() <= RsaSharing.MAX_MEMBERS,
                "a group has 2 to 7 members, not " + members.size());
        require(
                threshold >= 2 && threshold <= members.size(),
                "the threshold must be from 2 to the number of members, " + members.size());
        for (Function<Card, Object> field : List.<Function<Card, Object>>of(Card::name, Card::token, Card::key)) {
            require(
                    members.stream().map(field).distinct().count() == members.size(),
                    "two cards have the same name, or are from the same token");
        }
        require(
                members.stream().noneMatch(card -> card.token().equals(front)),
                "the front cannot be one of its own co-signers");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw Fault.DATA_INVALID.because(otherwise);
        }
    }

    /** Tags as a group file and a request have them. */
    public static String sorted(String tags) {
        return String.join(",", new TreeSet<>(List.of(tags.split(",", -1))));
    }

    /** The token through which programs use the key in this epoch. */
    public UUID front() {
        return frontKey.map(FrontKey::token).orElse(token);
    }

    private long version() {
        return frontKey.isPresent() ? WITH_FRONT_KEY : Codec.FORMAT;
    }

    public byte[] encode() {
        return Codec.encode(version(), fields -> {
            fields.put(2, kind.name());
            fields.put(3, label);
            fields.put(4, tags);
            fields.put(5, threshold);
            Codec.putList(fields, 6, members.stream().map(Card::encode).toList());
            fields.put(7, token);
            fields.put(8, object);
            fields.put(9, epoch);
            fields.put(10, publicKey.value);
            fields.put(11, publicKey.exponent);
            fields.put(12, previous);
            Codec.putList(fields, 13, previousMembers.stream().map(Card::encode).toList());
            fields.put(14, nonce);
            frontKey.ifPresent(key -> key.write(fields));
        });
    }

    public static Group decode(byte[] bytes) {
        return Codec.decode(
                "the group file",
                bytes,
                WITH_FRONT_KEY,
                (version, fields) -> new Group(
                        Codec.constant(Kind.values(), fields.text(2)),
                        fields.text(3),
                        fields.text(4),
                        Codec.small(fields, 5),
                        Codec.list(fields, 6).stream().map(Card::decode).toList(),
                        fields.uuid(7),
                        fields.uuid(8),
                        Codec.small(fields, 9),
                        new PublicKey(fields.anyBytes(10), fields.anyBytes(11)),
                        fields.anyBytes(12),
                        Codec.list(fields, 13).stream().map(Card::decode).toList(),
                        fields.uuid(14),
                        version == WITH_FRONT_KEY ? Optional.of(FrontKey.read(fields)) : Optional.empty()));
    }

    public String text() {
        return Codec.armour(KIND, version(), encode());
    }

    /** Reads a group file, which messages call {@code file}. */
    public static Group read(String text, String file) {
        return Codec.unarmour(KIND, WITH_FRONT_KEY, text, file, Group::decode);
    }

    public byte[] digest() {
        return Codec.digest(KIND, encode());
    }

    public boolean hasDigest(byte[] other) {
        return Arrays.equals(digest(), other);
    }

    /** What operators compare. */
    public String fingerprint() {
        return Codec.fingerprint(digest());
    }

    public Card member(int number) {
        return members.get(number - 1);
    }

    /** The number of the member with this key; 0 if there is none. */
    public static int number(List<Card> cards, String key) {
        return cards.stream().map(Card::key).toList().indexOf(key) + 1;
    }

    public int number(Card card) {
        return number(members, card.key());
    }

    /** The members of the previous epoch who get no new share. */
    public List<Card> leaving() {
        return previousMembers.stream().filter(card -> number(card) == 0).toList();
    }

    /** The cards that dealers' numbers refer to. */
    public List<Card> dealers() {
        return kind == Kind.AFTER ? previousMembers : members;
    }

    public Sharing sharing() {
        return publicKey.isRsa() ? rsa() : new Ed25519Sharing(threshold, members.size());
    }

    public RsaSharing rsa() {
        return rsa(publicKey, threshold, members.size(), epoch);
    }

    private static RsaSharing rsa(PublicKey key, int threshold, int members, int epoch) {
        return new RsaSharing(key.modulus(), new BigInteger(1, key.exponent), threshold, members, epoch);
    }

    /** Whether both files are about one key, whichever front it has. */
    public boolean isAboutKeyOf(Group other) {
        return token.equals(other.token) && object.equals(other.object);
    }

    /** Whether this file tells the truth about the epoch before it. */
    public boolean follows(Group earlier) {
        return isAboutKeyOf(earlier)
                && earlier.hasDigest(previous)
                && epoch == earlier.epoch + 1
                && threshold == earlier.threshold
                && previousMembers.equals(earlier.members);
    }

    /** What is signed, proved or encrypted in a dealing. 0 is the front as a sender, and everybody as a receiver. */
    byte[] context(byte[] dealing, String round, int sender, int receiver, byte[] payload) {
        return Binding.of("ferrohsm cosigner v1")
                .with(digest())
                .with(dealing)
                .with(round.getBytes(StandardCharsets.US_ASCII))
                .with(sender)
                .with(receiver)
                .with(payload)
                .bytes();
    }

    /** What people agree to. */
    public String inWords() {
        String key = "the " + publicKey.type() + " key \"" + label.replace('"', '\'') + "\"";
        return switch (kind) {
                    case NEW -> "generate " + key;
                    case ROTATE -> "generate the next version of " + key;
                    case SPLIT -> "split " + key;
                    case AFTER -> "deal epoch " + epoch + " of " + key;
                }
                + (tags.isEmpty() ? "" : ", tagged " + tags + ",") + " so that " + threshold + " of "
                + Card.names(members) + " sign (group " + fingerprint() + ")";
    }

    /** All ways to choose so many of some items, each in their order. */
    public static <T> List<List<T>> subsets(List<T> items, int size) {
        return IntStream.range(0, 1 << items.size())
                .filter(bits -> Integer.bitCount(bits) == size)
                .mapToObj(bits -> IntStream.range(0, items.size())
                        .filter(at -> (bits >> at & 1) == 1)
                        .mapToObj(items::get)
                        .toList())
                .toList();
    }
}
