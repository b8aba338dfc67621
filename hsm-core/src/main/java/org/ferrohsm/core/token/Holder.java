// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Comparator;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * The owner of a PIN: a role, or a named person in that role (PKCS#11 3.2 section 5.6.9, C_LoginUser).
 *
 * @param role what the PIN lets its holder do
 * @param name empty for the role's own PIN, which all share who know it
 */
public record Holder(Role role, String name) implements Comparable<Holder> {
    /** Whoever knows the SO PIN. */
    public static final Holder SO = new Holder(Role.SO, "");

    /** Whoever knows the user PIN. */
    public static final Holder USER = new Holder(Role.USER, "");

    private static final Comparator<Holder> ORDER =
            Comparator.comparing(Holder::role).thenComparing(Holder::name);

    /** The holder of a role's own PIN. */
    public static Holder of(Role role) {
        return role == Role.SO ? SO : USER;
    }

    /**
     * Somebody by name.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if the name is none
     */
    public static Holder named(Role role, String name) {
        if (!PolicyTags.NAME.matcher(name).matches()) {
            throw Fault.ARGUMENTS_BAD.because("\"" + name
                    + "\" is not a valid user name: use lower-case letters, digits, dot, dash and underscore");
        }
        return new Holder(role, name);
    }

    /** Whether it is somebody by name. */
    public boolean isNamed() {
        return !name.isEmpty();
    }

    @Override
    public int compareTo(Holder other) {
        return ORDER.compare(this, other);
    }

    /** E.g. {@code the user}, {@code the SO}, {@code the user alice}. */
    @Override
    public String toString() {
        return (role == Role.SO ? "the SO" : "the user") + (isNamed() ? " " + name : "");
    }
}
