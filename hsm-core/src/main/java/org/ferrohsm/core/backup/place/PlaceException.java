// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A call to a place has failed. The message names the place and the cause. */
public final class PlaceException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The failures that callers treat differently. */
    public enum Kind {
        /** The folder is new, or its disk is not mounted. */
        NOT_SET_UP,
        NO_SUCH_FILE,
        /** A file of that name has other bytes. */
        TAKEN,
        /** The file cannot be deleted yet. */
        LOCKED,
        /** The place is full, read-only, too slow, out of reach, or refuses this account. */
        UNAVAILABLE
    }

    private final Kind kind;

    public PlaceException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    static PlaceException noSuchFile(Place place, String name) {
        return new PlaceException(Kind.NO_SUCH_FILE, "the place " + place.name() + " has no file " + name, null);
    }

    static PlaceException taken(Place place, String name) {
        return new PlaceException(
                Kind.TAKEN, "the place " + place.name() + " already has another file named " + name, null);
    }

    public Kind kind() {
        return kind;
    }
}
