// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import java.util.function.BiConsumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.wire.WireWriter;

/** Writes the parameter of one layout, whose presence has been written already: what the {@link ParameterReader} of that layout reads. */
@FunctionalInterface
interface ParameterWriter {
    /**
     * Writes the parameter.
     *
     * @throws org.ferrohsm.core.fault.HsmException MECHANISM_PARAM_INVALID if it is another mechanism's
     */
    void write(MechanismParameters parameters, WireWriter out);

    /** The writer of a layout that is a record of {@code type}. */
    static <P extends MechanismParameters> ParameterWriter of(Class<P> type, BiConsumer<P, WireWriter> writer) {
        return (parameters, out) -> {
            if (!type.isInstance(parameters)) {
                throw Fault.MECHANISM_PARAM_INVALID.because("expected " + type.getSimpleName() + ", not "
                        + parameters.getClass().getSimpleName());
            }
            writer.accept(type.cast(parameters), out);
        };
    }
}
