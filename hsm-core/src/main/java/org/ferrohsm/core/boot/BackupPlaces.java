// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;

/** Makes places of their names. */
public final class BackupPlaces {
    private BackupPlaces() {}

    /** The place that a folder's path names. Nothing is read or written yet. */
    public static Place of(HsmConfig config, String name) {
        return new FolderPlace(Path.of(name.replaceFirst("^file:", "")));
    }
}
