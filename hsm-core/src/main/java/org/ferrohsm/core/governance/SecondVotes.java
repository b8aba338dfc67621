// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;

/**
 * Warns of a change to the approvers that would probably give one person two votes. Votes are counted by the person's
 * name, and the token cannot know who really holds a key, so the approvers have to decide.
 */
final class SecondVotes {
    private SecondVotes() {}

    /**
     * Returns one warning that names the persons who may hold keys that vote under different names after the change.
     * Its length is limited, so that it cannot crowd other warnings out of a request.
     */
    static Optional<String> of(People before, People after) {
        List<String> persons = Stream.concat(before.all().stream(), after.all().stream())
                .map(Approver::person)
                .distinct()
                .filter(person -> mayVoteTwice(person, before, after))
                .toList();
        return persons.isEmpty()
                ? Optional.empty()
                : Optional.of("each of these persons gets TWO votes if they also hold a key that this change enrols"
                        + " for somebody else: " + KeyWording.some(persons));
    }

    private static boolean mayVoteTwice(String person, People before, People after) {
        List<Approver> keys = after.all().stream()
                .filter(key -> !key.groups().isEmpty() && mayHold(person, key, before))
                .toList();
        return People.groupsByPerson(keys).size() > 1 && !keys.stream().allMatch(key -> couldVote(key, before));
    }

    /** Whether the key is the person's, was theirs, replaces one of theirs, or has the name of their passkey. */
    private static boolean mayHold(String person, Approver key, People before) {
        return key.person().equals(person)
                || key.name().equals(Approver.passkeyName(person))
                || before.keysOf(person).stream()
                        .anyMatch(old -> old.name().equals(key.name()) || old.hasKey(key.key()));
    }

    /** Whether the key could already vote for the same person. */
    private static boolean couldVote(Approver key, People before) {
        return before.keysOf(key.person()).stream()
                .anyMatch(old -> old.hasKey(key.key()) && !old.groups().isEmpty());
    }
}
