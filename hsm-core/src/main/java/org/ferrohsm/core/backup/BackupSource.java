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
 * A backup file to read, with the name that error messages use for it.
 *
 * @param name the name in messages; for a temporary copy, this is the original's name
 * @param isUsersChoice whether the user chose this backup, so that a message can advise choosing another
 */
public record BackupSource(Path file, String name, boolean isUsersChoice) {
    /** Returns the source for a file that the user has named. */
    public static BackupSource of(Path file) {
        return new BackupSource(file, file.toString(), true);
    }

    HsmException damaged(String problem, @Nullable Exception cause) {
        String message = isUsersChoice ? problem + "; use another backup" : problem;
        return cause == null ? Fault.DATA_INVALID.because(message) : Fault.DATA_INVALID.because(message, cause);
    }

    /**
     * Returns the error for a file that cannot be read. It spells out a missing file and a denied permission, because
     * Java's message for those is only the file's name.
     */
    HsmException unreadable(IOException cause) {
        String why = cause instanceof NoSuchFileException
                ? "there is no such file"
                : cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
        return Fault.ARGUMENTS_BAD.because("cannot read the backup " + name + ": " + why, cause);
    }
}
