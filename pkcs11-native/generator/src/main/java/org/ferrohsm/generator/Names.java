// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.generator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** What calls, return values and attributes are called, for who asks the library what it does. */
final class Names {
    private Names() {}

    static void write(Path spec, Definitions definitions, Path output) throws IOException {
        StringBuilder out = new StringBuilder("#include \"names.h\"\n");
        Map<Long, String> calls = new TreeMap<>();
        definitions.calls().stream()
                .filter(Definitions.Call::onWire)
                .forEach(call -> calls.put((long) call.id(), '"' + call.name() + '"'));
        WireTables.lookup(out, "const char *name_of_call(CK_ULONG type)", calls, "\"a call\"");
        WireTables.lookup(
                out, "const char *name_of_result(CK_RV type)", named(spec, "CKR"), "\"an unknown return value\"");
        WireTables.lookup(
                out, "const char *name_of_attribute(CK_ATTRIBUTE_TYPE type)", named(spec, "CKA"), "\"unknown\"");
        Tables.write(output.resolve("names.c"), out.toString());
    }

    private static Map<Long, String> named(Path spec, String kind) throws IOException {
        Map<Long, String> names = new TreeMap<>();
        Tables.constants(spec).stream()
                .filter(constant -> constant.kind().equals(kind))
                .forEach(constant -> names.putIfAbsent(constant.number(), '"' + constant.name() + '"'));
        return names;
    }
}
