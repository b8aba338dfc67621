// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.Fault;

/** Tokens that run in this process. Their jars are optional, so a client looks them up at run time. */
public interface EmbeddedTokens {
    /** The implementation in hsm-local. */
    String IMPLEMENTATION = "org.ferrohsm.embedded.LocalTokens";

    /**
     * Checks the configuration, and returns a source of applications. Opens no store yet.
     *
     * @param name what audit records call these applications
     */
    Supplier<Cryptoki> applications(ConfigValues config, String name);

    /** The tokens of ferrohsm-embedded, which keeps its libraries to itself, or else those on the class path. */
    static EmbeddedTokens find() {
        ClassLoader loader = EmbeddedTokens.class.getClassLoader();
        return ServiceLoader.load(EmbeddedTokens.class, loader).findFirst().orElseGet(() -> in(loader));
    }

    /** The tokens whose classes {@code loader} has. */
    static EmbeddedTokens in(ClassLoader loader) {
        try {
            return Class.forName(IMPLEMENTATION, true, loader)
                    .asSubclass(EmbeddedTokens.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw Fault.GENERAL_ERROR.because(
                    "the jars that run tokens in this process are missing: add the dependency"
                            + " org.ferrohsm:ferrohsm-embedded, or keep all jars of lib/java in one folder."
                            + " To use a daemon's tokens instead, set mode = daemon",
                    e);
        }
    }
}
