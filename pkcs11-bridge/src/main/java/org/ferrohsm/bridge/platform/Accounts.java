// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The system's users and groups, wherever it keeps them (getpwnam(3), getgrnam(3)). */
public final class Accounts {
    private final @Nullable LibC libc;

    /** Without {@code libc}, only this process's own user is known. */
    public Accounts(@Nullable LibC libc) {
        this.libc = libc;
    }

    /** The user that this process acts as. */
    public long own() {
        return libc == null ? Peer.OWN_USER : libc.user();
    }

    /** A user's id, or empty if the name is unknown. */
    public synchronized OptionalLong user(String name) {
        return libc == null ? OptionalLong.empty() : number(libc.userNamed(LibC.bytes(name)));
    }

    /** A group's id, or empty if the name is unknown. */
    public synchronized OptionalLong group(String name) {
        return libc == null ? OptionalLong.empty() : number(libc.groupNamed(LibC.bytes(name)));
    }

    private static OptionalLong number(long found) {
        return found < 0 ? OptionalLong.empty() : OptionalLong.of(found);
    }
}
