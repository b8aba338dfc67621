// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;

/** Tokens and their named users. */
public interface TokenOperations {
    /** Somebody with a PIN of their own. */
    record User(String name, boolean officer, long triesLeft) {}

    /** All slots in ascending order, including the free one even if programs do not see it. */
    List<Long> slots();

    /** The token's id, as audit records name it. */
    UUID id(long session);

    /** The name of the token's security profile. */
    String profile(long slot);

    /** C_InitToken with a security profile, by default the configured one. */
    void initialize(long slot, SecretBytes soPin, String label, Optional<String> profile);

    /** Deletes a token with all its keys. If it has a policy, its administration quorum must approve. */
    void delete(long slot, SecretBytes soPin);

    /** The same without a PIN, which only the store of the drop-in for SoftHSM2 allows. */
    void discard(long slot);

    List<User> users(long session);

    /** Gives a person a PIN that the SO has chosen, which a policy refuses. The SO must be logged in. */
    void addUser(long session, String name, boolean officer, SecretBytes pin);

    /**
     * Gives a person the first PIN that they have made, and that the SO does not know. The SO must be logged in.
     *
     * @param request the text that {@code ferrohsm user request} has written
     * @param replace whether the person has a PIN already
     */
    void addRequestedUser(long session, String request, boolean replace);

    /** Takes a person's PIN away. The SO must be logged in. */
    void removeUser(long session, String name, boolean officer);

    /** Forgets all wrong tries at the PINs of a token. For the store's owner. */
    void resetTries(long slot);

    /** Replaces the SO PIN for a user who is logged in, once the administration quorum of the token's policy has approved that. */
    void resetSoPin(long session, SecretBytes pin);

    /**
     * What setting a token's time back does.
     *
     * @param isNeeded false if no time is ahead of the clock, and so nothing is done
     * @param from the token's time, in milliseconds since 1970
     * @param to the clock's
     * @param requests how many open requests end
     * @param revived the credentials that become valid again
     * @param corrected what else gets another time
     * @param remaining what keeps a wrong time, and what to do about it
     */
    record TimeReport(
            boolean isNeeded,
            long from,
            long to,
            long requests,
            List<String> revived,
            List<String> corrected,
            List<String> remaining) {}

    /** For the SO: sets the token's time back to the clock's. Under a policy, its administration quorum must approve. */
    TimeReport resetTime(long session, boolean isDryRun);
}
