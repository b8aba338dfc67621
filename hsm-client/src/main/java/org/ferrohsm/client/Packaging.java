// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import org.ferrohsm.core.fault.Fault;

/** Internal: says what a build tool has done to FerroHSM's jars, when tokens cannot run in an application's process. */
public final class Packaging {
    private Packaging() {}

    /** The message for a class that a build tool has removed or renamed. */
    public static String classMissing(String which) {
        return "the application's jar lacks a class of FerroHSM (" + which + "). With Shade's minimizeJar, add a filter"
                + " that includes ** of the artifacts " + ownPackage() + ":*, and do not relocate their packages";
    }

    static void requireOriginalNames() {
        if (!Packaging.class.getName().startsWith(ownPackage() + ".")) {
            throw Fault.GENERAL_ERROR.because("FerroHSM's packages have been relocated, but the jars nested in"
                    + " ferrohsm-embedded need their original names: exclude " + ownPackage()
                    + " from the relocation, or set mode = daemon");
        }
    }

    static String whyNoTokens(ClassLoader loader) {
        if (Packaging.class.getModule().isNamed()) {
            return "the module org.ferrohsm.loader, which runs tokens in this process, is not in this JVM: put the jar of"
                    + " org.ferrohsm:ferrohsm-embedded on the module path, and give jlink --add-modules org.ferrohsm.loader";
        }
        if (loader.getResource("META-INF/ferrohsm/index") != null) {
            return "ferrohsm-embedded has been repackaged without its file in META-INF/services: keep that folder";
        }
        return "the jars that run tokens in this process are missing: add the dependency"
                + " org.ferrohsm:ferrohsm-embedded, or keep all jars of lib/java in one folder";
    }

    /** In parts, because Shade also relocates strings. */
    private static String ownPackage() {
        return String.join(".", "org", "ferrohsm");
    }
}
