// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.List;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/** The limits on an application that acts for a remote client. */
public interface Confinement {
    /** For a process on this machine. */
    Confinement NONE = new Confinement() {
        @Override
        public @Nullable HsmException objection() {
            return null;
        }

        @Override
        public List<String> patterns() {
            return List.of("*");
        }

        @Override
        public boolean sees(String name) {
            return true;
        }

        @Override
        public boolean sees(HsmObject stored) {
            return true;
        }
    };

    /** Why the application cannot use its token now, or null if it can. Cheap while the store has not changed. */
    @Nullable
    HsmException objection();

    /** The names that it sees, as globs. */
    List<String> patterns();

    /** Whether it sees the stored objects of this name. */
    boolean sees(String name);

    /** Whether it sees a stored object. An earlier version has its key's name, but that version's certificate only has its label. */
    default boolean sees(HsmObject stored) {
        String name = VersionId.family(stored.attributes());
        int at = name.lastIndexOf('@');
        return sees(name)
                || (stored.objectClass() == Cko.CKO_CERTIFICATE
                        && at > 0
                        && name.substring(at).matches("@[0-9]+(-[0-9]+)?")
                        && sees(name.substring(0, at)));
    }
}
