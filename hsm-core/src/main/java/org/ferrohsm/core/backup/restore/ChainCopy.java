// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.nio.file.Path;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of a backup chain's full backup and of its first increments, which have been authenticated and follow
 * each other without a gap. {@link OpenChain} reads it.
 *
 * @param name the chain's folder in the backup place, {@code LOG/CHAIN}
 * @param checkpoint the newest checkpoint in the increments; null if they have none
 * @param damage what is wrong with the next increment; null unless the copy ends early because of damage
 */
public record ChainCopy(
        String name,
        Path folder,
        Manifest manifest,
        long increments,
        LastRecord last,
        @Nullable String checkpoint,
        @Nullable String damage) {
    static ChainCopy of(String name, Path folder, Manifest manifest, LastRecord last) {
        return new ChainCopy(name, folder, manifest, 0, last, null, null);
    }

    static Path file(Path folder, long number) {
        return folder.resolve(number + (number == 0 ? ".backup" : ".increment"));
    }

    ChainCopy with(Increment next, LastRecord end) {
        String newest = next.checkpoint() == null ? checkpoint : next.checkpoint();
        return new ChainCopy(name, folder, manifest, increments + 1, end, newest, null);
    }

    ChainCopy endingBefore(String wrong) {
        return new ChainCopy(name, folder, manifest, increments, last, checkpoint, wrong);
    }
}
