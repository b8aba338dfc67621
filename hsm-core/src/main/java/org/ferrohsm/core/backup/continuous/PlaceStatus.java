// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a place of continuous backups is doing.
 *
 * @param folder empty for a bucket, and in a process that does not send to the place
 * @param records how many records of the log it has, with the rows as they were then
 * @param savedMillis when that was the store's state; empty while it has no whole chain
 * @param notices sentences about chains that retention leaves to the owner
 */
public record PlaceStatus(
        String place,
        Optional<Path> folder,
        long records,
        Optional<Long> savedMillis,
        Optional<Long> failingSince,
        Optional<String> problem,
        List<String> notices) {}
