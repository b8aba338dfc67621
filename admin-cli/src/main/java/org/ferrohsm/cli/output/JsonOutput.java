// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.text.Printable;
import org.jspecify.annotations.Nullable;

/** Results as JSON, one document on each stream. */
public final class JsonOutput implements Output {
    private static final int DELETE = 0x7f;

    private final PrintWriter out;
    private final PrintWriter err;
    private final ObjectMapper mapper = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);

    /** Writes what would act on a terminal as JSON's own escapes, which programs read as the same text. */
    private static final class Harmless extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes[DELETE] = ESCAPE_STANDARD;
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return Printable.isUnsafe((char) character) ? new SerializedString(PlainText.jsonEscape(character)) : null;
        }
    }

    public JsonOutput(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
        mapper.getFactory().setCharacterEscapes(new Harmless());
    }

    @Override
    public void table(List<String> columns, List<Map<String, Object>> rows) {
        write(out, rows);
    }

    @Override
    public void details(Map<String, Object> fields) {
        write(out, fields);
    }

    @Override
    public void stream(Iterator<Map<String, Object>> things, LineFormat line) {
        try (SequenceWriter array = mapper.writer().writeValuesAsArray(out)) {
            while (things.hasNext() && !out.checkError()) {
                array.write(things.next());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.println();
    }

    @Override
    public void statement(List<String> lines, Map<String, Object> fields) {
        write(out, fields);
    }

    @Override
    public void error(ExitFailure failure) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("exitCode", failure.exitCode());
        if (failure.fault() != null) {
            fields.put("fault", failure.fault());
        }
        fields.put("message", failure.message());
        write(err, Map.of("error", fields));
    }

    private void write(PrintWriter target, Object document) {
        try {
            mapper.writeValue(target, document);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        target.println();
    }
}
