// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.List;

/** The labels of the keys that are made for a CI project. Its removal suspends only these. */
public final class ProjectKeys {
    /** Follows the project's name in the label of its key for OpenPGP. */
    public static final String OPENPGP = "-openpgp";

    private ProjectKeys() {}

    static List<String> of(String project) {
        return List.of(project, project + OPENPGP);
    }
}
