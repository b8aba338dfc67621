// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.nio.file.Path;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of a chain's full backup and first increments, which are authentic and follow each other. {@link OpenChain} reads it.
 *
 * @param name {@code LOG/CHAIN}
 * @param checkpoint the newest one in the increments
 * @param damage what is wrong with the next increment, null if the copy does not end for that reason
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
