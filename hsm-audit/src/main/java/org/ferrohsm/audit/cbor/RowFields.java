// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.cbor;

import java.util.List;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.entry.EntryCodec;
import org.jspecify.annotations.Nullable;

/** Lists and versions in the rows of clients, issuers and waiting calls. */
public final class RowFields {
    private static final long FORMAT = 1;

    private static final String UNKNOWN = "a newer release has written this token's service data: upgrade";

    private RowFields() {}

    /** The fields of a new row, beginning with its version. */
    public static RecordFields begin() {
        return begin(FORMAT);
    }

    /** The same for a later version. */
    public static RecordFields begin(long format) {
        RecordFields fields = new RecordFields();
        fields.put(1, format);
        return fields;
    }

    /** Decodes a row that has been unsealed. */
    public static <T> T decode(byte[] row, Function<RecordFields, T> decoder) {
        return decode(row, FORMAT, decoder);
    }

    /** The same for a row whose format has versions up to {@code newest}. */
    public static <T> T decode(byte[] row, long newest, Function<RecordFields, T> decoder) {
        try {
            return checked(RecordFields.parseSealed(row), newest, decoder);
        } catch (CborException | IllegalArgumentException e) {
            throw Fault.DEVICE_ERROR.because(UNKNOWN, e);
        }
    }

    /** A codec for entries that hold such a row, in a version up to {@code newest}. */
    public static <T> EntryCodec<T> codec(
            long newest, Function<T, RecordFields> encoder, Function<RecordFields, T> decoder) {
        return RecordFields.codec(encoder, fields -> checked(fields, newest, decoder), UNKNOWN);
    }

    private static <T> T checked(RecordFields fields, long newest, Function<RecordFields, T> decoder) {
        long format = fields.number(1);
        if (format < FORMAT || format > newest) {
            throw new CborException("unsupported format version");
        }
        T value = decoder.apply(fields);
        fields.requireNoMore();
        return value;
    }

    /** The words of a text that {@code String.join(" ", words)} made. */
    public static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    /** The lines of a text that {@code String.join("\n", lines)} made; none if it is absent. */
    public static List<String> lines(@Nullable String text) {
        return text == null ? List.of() : List.of(text.split("\n", -1));
    }

    /** A list is a map from positions to items, and absent if it is empty. */
    public static <T> void putList(RecordFields fields, int field, List<T> items, Function<T, RecordFields> encoder) {
        RecordFields list = new RecordFields();
        for (int i = 0; i < items.size(); i++) {
            list.put(i, encoder.apply(items.get(i)).dictionary());
        }
        fields.put(field, items.isEmpty() ? null : list.dictionary());
    }

    /** Reads what {@link #putList} wrote. */
    public static <T> List<T> list(RecordFields fields, int field, Function<RecordFields, T> decoder) {
        return fields.optionalDictionary(field).entries().values().stream()
                .map(item -> decoder.apply(RecordFields.of((CborValue.Dictionary) item)))
                .toList();
    }
}
