// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Who was given the shares of a seal (docs/spec/seal.md).
 *
 * @param fingerprint that of the seal, which changes with its shares
 * @param since when the shares were made, in milliseconds since 1970; 0 if that is not known
 * @param names empty if the holders are not known
 * @param people those who have been people of a token since then, and have a name like a holder's
 */
public record ShareHolders(String fingerprint, long since, List<String> names, List<Person> people) {
    private static final EntryCodec<ShareHolders> CODEC = EntryCodec.binary(ShareHolders::encode, ShareHolders::decode);
    private static final Pattern HEAD = Pattern.compile("1 ([0-9a-f]{16}) (\\d{1,18})");
    private static final Pattern PERSON =
            Pattern.compile("person (\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) ([a-z0-9._-]+)");
    private static final String HOLDER = "holder ";

    /** A person of a token. */
    public record Person(UUID token, String name) {}

    /** For shares that have just been made. {@code count} is their number, and {@code names} has one for each or none. */
    public static ShareHolders of(SealSlot seal, long count, List<String> names, long since) {
        if (!names.isEmpty() && names.size() != count) {
            throw Fault.ARGUMENTS_BAD.because(
                    "there are " + count + " shares and " + names.size() + " holders: name one holder for each share");
        }
        return new ShareHolders(seal.fingerprint(), since, HolderNames.require(names), List.of());
    }

    /** What is stored for a seal. If an earlier release has replaced the shares since, it names nobody. */
    public static Optional<ShareHolders> read(StoreReader tx, SealSlot seal) {
        return entry(seal)
                .get(tx)
                .map(stored -> stored.fingerprint.equals(seal.fingerprint())
                        ? stored
                        : new ShareHolders(seal.fingerprint(), 0, List.of(), List.of()));
    }

    /** Does nothing for a seal without shares. */
    public void write(StoreWriter tx, SealSlot seal) {
        if (seal.type() == SealType.SHARES) {
            entry(seal).put(tx, this);
        }
    }

    public static void remove(StoreWriter tx, SealSlot seal) {
        if (seal.type() == SealType.SHARES) {
            entry(seal).remove(tx);
        }
    }

    /** A copy that also has those of a token's people whose names are like a holder's. */
    public ShareHolders noting(UUID token, Collection<String> persons) {
        Stream<Person> more = persons.stream()
                .filter(person -> names.stream().anyMatch(holder -> HolderNames.areAlike(holder, person)))
                .sorted()
                .map(person -> new Person(token, person));
        return new ShareHolders(
                fingerprint,
                since,
                names,
                Stream.concat(people.stream(), more).distinct().toList());
    }

    /** Completes the description of a seal, for approvers and the audit log. */
    public String describe() {
        return names.isEmpty() ? "" : ", held by " + String.join(", ", names);
    }

    private static StoreEntry<ShareHolders> entry(SealSlot seal) {
        return EntryKind.BACKUP.inStore("holders." + seal.name()).as(CODEC);
    }

    byte[] encode() {
        return Stream.of(
                        Stream.of("1 " + fingerprint + " " + since),
                        names.stream().map(name -> HOLDER + name),
                        people.stream().map(person -> "person " + person.token + " " + person.name))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(UTF_8);
    }

    /** An entry that cannot be read counts as missing. */
    static Optional<ShareHolders> decode(byte[] stored) {
        List<String> lines = new String(stored, UTF_8).lines().toList();
        Matcher head = HEAD.matcher(lines.isEmpty() ? "" : lines.get(0));
        if (!head.matches()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        List<Person> people = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            Matcher person = PERSON.matcher(line);
            if (person.matches()) {
                people.add(new Person(UUID.fromString(person.group(1)), person.group(2)));
            } else if (line.startsWith(HOLDER) && HolderNames.isName(line.substring(HOLDER.length()))) {
                names.add(line.substring(HOLDER.length()));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new ShareHolders(head.group(1), Long.parseLong(head.group(2)), names, people));
    }
}
