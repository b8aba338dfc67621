// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import java.util.Map;
import org.ferrohsm.core.mechanism.parameter.ExtractParameters;
import org.ferrohsm.core.mechanism.parameter.MacLengthParameters;
import org.ferrohsm.core.mechanism.parameter.OtherKeyParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.wire.ParameterLayout;

/** Parameters that are not structs. */
final class PlainParameterWriters {
    static final Map<ParameterLayout, ParameterWriter> ALL = Map.of(
            ParameterLayout.BYTES, ParameterWriter.of(RawParameters.class, (p, out) -> out.block(p.bytes())),
            ParameterLayout.CK_ULONG, ParameterWriter.of(MacLengthParameters.class, (p, out) -> out.ulong(p.bytes())),
            ParameterLayout.CK_OBJECT_HANDLE,
                    ParameterWriter.of(OtherKeyParameters.class, (p, out) -> out.ulong(p.handle())),
            ParameterLayout.CK_EXTRACT_PARAMS,
                    ParameterWriter.of(ExtractParameters.class, (p, out) -> out.ulong(p.firstBit())));

    private PlainParameterWriters() {}
}
