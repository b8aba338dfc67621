// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;

/** Distinguishes a single unreadable file, such as one in cold storage, from a failure of the whole backup place. */
public final class UnreadableFile {
    private UnreadableFile() {}

    /**
     * Returns a sentence that says why a file could not be read.
     *
     * @throws PlaceException if the place cannot list the file either. The caller then gives up, instead of waiting for
     *     each other file to fail
     */
    public static String describe(Place place, String name, IOException failure) throws PlaceException {
        place.list(name);
        return "the file " + place.name() + "/" + name + " cannot be read (" + failure.getMessage() + ")";
    }
}
