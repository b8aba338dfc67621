// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Signals that a call to a backup place has failed. The message names the place and the cause. */
public final class PlaceException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The failures that callers treat differently. */
    public enum Kind {
        /** The folder has no marker file: it is new, or its disk is not mounted. */
        NOT_SET_UP,
        NO_SUCH_FILE,
        /** A file with that name already exists, and has different content. */
        TAKEN,
        /** The deletion was refused by a bucket with object lock, so it may succeed later. */
        LOCKED,
        /** The place is full, read-only, too slow or unreachable, or it denies access to this account. */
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
