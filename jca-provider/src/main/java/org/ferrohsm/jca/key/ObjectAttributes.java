// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.jspecify.annotations.Nullable;

/** Attributes of one object as they were read together. */
public final class ObjectAttributes {
    private static final byte[] NOTHING = new byte[0];

    private final Template values;

    private ObjectAttributes(Template values) {
        this.values = values;
    }

    /** Reads those of {@code types} that the object has and shows. */
    public static ObjectAttributes read(Session session, long handle, long... types) {
        return new ObjectAttributes(session.read(handle, types));
    }

    /** The bytes; empty if the object has or shows none. */
    public byte[] bytes(long type) {
        AttributeValue value = values.get(type);
        return value == null ? NOTHING : value.asBytes();
    }

    /** The text; empty if there is none. */
    public String text(long type) {
        AttributeValue value = values.get(type);
        return value == null ? "" : value.asText();
    }

    public boolean flag(long type) {
        AttributeValue value = values.get(type);
        return value != null && value.asBoolean();
    }

    /** The number, or -1 if there is none. */
    public long number(long type) {
        AttributeValue value = values.get(type);
        return value == null ? -1 : value.asLong();
    }

    /** The value, or null if the object has or shows none. */
    public @Nullable AttributeValue get(long type) {
        return values.get(type);
    }
}
