// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.GeneralSecurityException;
import java.util.function.Function;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.jspecify.annotations.Nullable;

/** Recognises a FerroKeySpec from another copy of the provider's classes, as in an application server. */
final class ForeignSpecs {
    private ForeignSpecs() {}

    static <X extends GeneralSecurityException> void refuse(@Nullable Object spec, Function<String, X> failure)
            throws X {
        if (spec != null
                && !(spec instanceof FerroKeySpec)
                && spec.getClass().getName().equals(FerroKeySpec.class.getName())) {
            throw failure.apply(
                    "the FerroKeySpec and the provider come from different class loaders; another application has"
                            + " probably registered FerroHSM. Pass your own FerroHsmProvider to getInstance, or move"
                            + " FerroHSM's jars to the server's shared library folder");
        }
    }
}
