// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The status of one backup place.
 *
 * @param folder the place's path; empty for a bucket, and in a process that does not send to the place
 * @param records how many audit records the place has, together with the store's rows as of the last of them
 * @param savedMillis when the place's newest snapshot was taken; empty while it has no intact backup chain
 * @param notices sentences about failed checks, trial restores and deletions, and about a chain that the owner has to
 *     delete by hand
 */
public record PlaceStatus(
        String place,
        Optional<Path> folder,
        long records,
        Optional<Long> savedMillis,
        Optional<Long> failingSince,
        Optional<String> problem,
        List<String> notices) {}
