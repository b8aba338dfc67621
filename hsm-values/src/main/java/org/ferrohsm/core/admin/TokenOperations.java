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

    List<User> users(long session);

    /** Gives a person a PIN of their own. The SO must be logged in. */
    void addUser(long session, String name, boolean officer, SecretBytes pin);

    /** Takes a person's PIN away. The SO must be logged in. */
    void removeUser(long session, String name, boolean officer);

    /** Forgets all wrong tries at the PINs of a token. For the store's owner. */
    void resetTries(long slot);
}
