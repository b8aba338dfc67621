// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;

/** Tells a file that cannot be read, such as one in cold storage, from a place that has failed. */
public final class UnreadableFile {
    private UnreadableFile() {}

    /**
     * Says why a file was not read.
     *
     * @throws PlaceException if the place cannot list it either, so that nobody waits for each of its other files
     */
    public static String describe(Place place, String name, IOException failure) throws PlaceException {
        place.list(name);
        return "the file " + place.name() + "/" + name + " cannot be read (" + failure.getMessage() + ")";
    }
}
