// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Path;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.OtherAccounts;
import org.jspecify.annotations.Nullable;

/** Root loads or runs nothing that is named in a file which another account can change. */
public final class NamedCode {
    private NamedCode() {}

    /** To be called before the value of {@code setting}, which names code, is used. {@code file} is where it was read. */
    public static void check(@Nullable Path file, String setting) {
        if (file != null && Accounts.isRoot()) {
            OtherAccounts.wayToChange(file).ifPresent(way -> {
                throw Fault.ARGUMENTS_BAD.because("root does not use " + setting + " in " + file
                        + ", because that starts code, and " + way
                        + ": run this as the file's owner, or check the file and copy it to where only root can write");
            });
        }
    }

    /** The same before anchors are used. One in git runs a repository's hooks, and those of a remote on this machine. */
    public static void checkAnchors(ConfigValues config) {
        if (config.words(ConfigKey.AUDIT_ANCHORS).stream()
                .anyMatch(anchor -> anchor.regionMatches(true, 0, "git:", 0, 4))) {
            check(config.file(), "a git anchor");
        }
    }
}
