// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.ferrohsm.cli.source.SqliteFile;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;

/** The file {@code sqlite3.db} of {@code objectstore.backend = db}: a table for each kind of value, and a row for each attribute. */
final class TokenDatabase {
    static final String FILE = "sqlite3.db";

    private static final long TOKEN_OBJECT = 1;

    /** {@code encoded} has the templates and mechanism lists, which are decoded later so that a damaged one affects only its object. */
    private record Rows(Map<Long, AttributeValue> plain, Set<Long> byteStrings, Map<Long, byte[]> encoded) {
        Rows() {
            this(new HashMap<>(), new HashSet<>(), new HashMap<>());
        }

        ObjectFile decode() {
            Template.Builder attributes = Template.builder();
            plain.forEach(attributes::put);
            encoded.forEach((type, bytes) -> attributes.put(type, ObjectFile.parseColumn(type, bytes)));
            return new ObjectFile(attributes.build(), byteStrings);
        }
    }

    private final Path file;
    private final Map<Long, Rows> objects = new TreeMap<>();

    TokenDatabase(Path file) {
        this.file = file;
        try (SqliteFile database = new SqliteFile(file)) {
            for (ResultSet row = database.rows("object", "id"); row.next(); ) {
                objects.put(row.getLong(1), new Rows());
            }
            for (String kind : List.of("boolean", "integer", "binary", "array")) {
                for (ResultSet row = database.rows("attribute_" + kind, "object_id, type, value"); row.next(); ) {
                    add(kind, row);
                }
            }
        } catch (SQLException e) {
            throw Fault.DATA_INVALID.because("cannot read " + file + " as a SoftHSM2 token: " + e.getMessage(), e);
        }
    }

    /** Of several rows for an attribute, SoftHSM2 uses the first. */
    private void add(String kind, ResultSet row) throws SQLException {
        Rows object = objects.get(row.getLong(1));
        long type = row.getLong(2);
        if (object == null || object.plain.containsKey(type) || object.encoded.containsKey(type)) {
            return;
        }
        switch (kind) {
            case "boolean" -> object.plain.put(type, AttributeValue.of(row.getLong(3) != 0));
            case "integer" -> object.plain.put(type, AttributeValue.of(row.getLong(3)));
            default -> {
                byte[] bytes = Objects.requireNonNullElse(row.getBytes(3), new byte[0]);
                if (kind.equals("array") || type == Cka.CKA_ALLOWED_MECHANISMS) {
                    object.encoded.put(type, bytes);
                } else {
                    object.plain.put(type, AttributeValue.of(bytes));
                    object.byteStrings.add(type);
                }
            }
        }
    }

    ObjectFile header() {
        Rows token = objects.get(TOKEN_OBJECT);
        if (token == null) {
            throw ObjectFile.damaged();
        }
        return token.decode();
    }

    /** By their names for the report. */
    Map<String, Supplier<ObjectFile>> objects() {
        Map<String, Supplier<ObjectFile>> named = new LinkedHashMap<>();
        objects.forEach((id, rows) -> {
            if (id != TOKEN_OBJECT) {
                named.put(file + ", object " + id, rows::decode);
            }
        });
        return named;
    }
}
