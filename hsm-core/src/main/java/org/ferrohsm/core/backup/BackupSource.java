// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * The file that a backup is read from, and how messages speak of it.
 *
 * @param name what messages call it; for a temporary copy, that is the original's name
 * @param isUsersChoice whether the user has chosen this backup, and so can be advised to choose another
 */
public record BackupSource(Path file, String name, boolean isUsersChoice) {
    /** A file that the user has named. */
    public static BackupSource of(Path file) {
        return new BackupSource(file, file.toString(), true);
    }

    HsmException damaged(String problem, @Nullable Exception cause) {
        String message = isUsersChoice ? problem + "; use another backup" : problem;
        return cause == null ? Fault.DATA_INVALID.because(message) : Fault.DATA_INVALID.because(message, cause);
    }

    /** Says why the file cannot be read. For the two usual causes, Java's message is only the file's name. */
    HsmException unreadable(IOException cause) {
        String why = cause instanceof NoSuchFileException
                ? "there is no such file"
                : cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
        return Fault.ARGUMENTS_BAD.because("cannot read the backup " + name + ": " + why, cause);
    }
}
