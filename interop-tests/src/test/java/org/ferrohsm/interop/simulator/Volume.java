// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Files;
import java.nio.file.Path;

/** A folder on another machine's disk, for the place or the anchor. */
final class Volume {
    final Path folder;
    private final Path unmounted;

    Volume(Path folder) {
        this.folder = Folders.create(folder);
        unmounted = Path.of(folder + ".unmounted");
    }

    boolean isAway() {
        return Files.exists(unmounted);
    }

    /** Where the files are now. */
    Path disk() {
        return isAway() ? unmounted : folder;
    }

    /** @param leavesFolder whether the folder is the mount point itself, which stays behind empty */
    void unmount(boolean leavesFolder) {
        Impossible.unless(!isAway(), "it is away already");
        Folders.move(folder, unmounted);
        if (leavesFolder) {
            Folders.create(folder);
        }
    }

    /** Mounts the disk, which hides whatever was written to the mount point. */
    void mount() {
        if (isAway()) {
            Folders.delete(folder);
            Folders.move(unmounted, folder);
        }
    }
}
