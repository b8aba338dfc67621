// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.util.OptionalLong;

/** The system's users and groups, wherever it keeps them (getpwnam(3), getgrnam(3)). */
public final class Accounts {
    private final LibC libc;

    public Accounts(LibC libc) {
        this.libc = libc;
    }

    /** The user that this process acts as. */
    public long own() {
        return libc.user();
    }

    /** A user's id, or empty if the name is unknown. */
    public synchronized OptionalLong user(String name) {
        return number(libc.userNamed(LibC.bytes(name)));
    }

    /** A group's id, or empty if the name is unknown. */
    public synchronized OptionalLong group(String name) {
        return number(libc.groupNamed(LibC.bytes(name)));
    }

    private static OptionalLong number(long found) {
        return found < 0 ? OptionalLong.empty() : OptionalLong.of(found);
    }
}
