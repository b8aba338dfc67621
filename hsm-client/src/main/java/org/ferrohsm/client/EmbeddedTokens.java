// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import java.util.Objects;
import java.util.ServiceConfigurationError;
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
        Packaging.requireOriginalNames();
        try {
            return ServiceLoader.load(EmbeddedTokens.class, loader)
                    .findFirst()
                    .orElseGet(() -> in(loader, Packaging.whyNoTokens(loader)));
        } catch (ServiceConfigurationError e) {
            throw Fault.GENERAL_ERROR.because(Packaging.classMissing(String.valueOf(e.getMessage())), e);
        }
    }

    /** The tokens whose classes {@code loader} has. */
    static EmbeddedTokens in(ClassLoader loader) {
        return in(
                loader,
                "ferrohsm-embedded is there, but not the jars that it loads: keep its folder META-INF/ferrohsm whole"
                        + " when you repackage it, or keep all jars of lib/java in one folder");
    }

    private static EmbeddedTokens in(ClassLoader loader, String ifAbsent) {
        try {
            return Class.forName(IMPLEMENTATION, true, loader)
                    .asSubclass(EmbeddedTokens.class)
                    .getConstructor()
                    .newInstance();
        } catch (ClassNotFoundException e) {
            throw Fault.GENERAL_ERROR.because(ifAbsent + ". To use a daemon's tokens instead, set mode = daemon", e);
        } catch (ReflectiveOperationException e) {
            throw Fault.GENERAL_ERROR.because(
                    "cannot start the tokens of this process: " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }
}
