// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a call's parameters, but not its data, in a canonical form. Equal calls have the same encoding in every
 * program, and approvals are bound to it (docs/spec/approval.md).
 */
public final class CallBytes {
    private static final String PARAMETERS = "ferrohsm-approval-parameters-v1";

    private CallBytes() {}

    /** Returns the digest of a mechanism's parameters, or null if there are none. */
    public static byte @Nullable [] parameters(MechanismParameters parameters) {
        if (parameters instanceof NoParameters) {
            return null;
        }
        Binding bytes = Binding.of(parameters.getClass().getSimpleName());
        put(bytes, parameters);
        return Digests.of(PARAMETERS, bytes.bytes());
    }

    /** Returns the digest of an operation's input, for operations that do not pass it through a {@link GovernedUse}. */
    public static byte[] digest(byte[] data) {
        return Digests.of(GovernedUse.DATA, data);
    }

    /** Encodes a template's attributes, in ascending order of their types. */
    public static byte[] template(Template template) {
        Binding bytes = Binding.of("template");
        put(bytes, template);
        return bytes.bytes();
    }

    /** Encodes the associated data of an authenticated cipher. Empty data stays empty. */
    public static byte[] associated(byte[] data) {
        return data.length == 0 ? data : Binding.of("associated").with(data).bytes();
    }

    /** Encodes a key's id and revision. */
    public static byte[] key(HsmObject key) {
        Binding bytes = Binding.of("key");
        put(bytes, key);
        return bytes.bytes();
    }

    private static void put(Binding bytes, @Nullable Object value) {
        if (value == null) {
            bytes.with(false);
        } else if (value instanceof byte[] array) {
            bytes.with(array);
        } else if (value instanceof Number number) {
            bytes.with(number.longValue());
        } else if (value instanceof Boolean flag) {
            bytes.with(flag);
        } else if (value instanceof HsmObject key) {
            bytes.with(key.id()).with(VersionId.revision(key));
        } else if (value instanceof List<?> list) {
            bytes.with((long) list.size());
            list.forEach(each -> put(bytes, each));
        } else if (value instanceof Template template) {
            bytes.with((long) template.size());
            new TreeSet<>(template.types()).forEach(type -> {
                bytes.with(type);
                put(bytes, template.get(type));
            });
        } else if (value instanceof AttributeValue attribute) {
            if (attribute.isTemplate()) {
                put(bytes, attribute.asTemplate());
            } else {
                bytes.with(attribute.asBytes());
            }
        } else if (value instanceof Record structure) {
            components(bytes, structure);
        } else {
            throw new IllegalArgumentException("no bytes for " + value.getClass());
        }
    }

    /**
     * Encodes the components of a record. Object handles are left out because they differ between programs; the keys
     * that they refer to are encoded instead.
     */
    private static void components(Binding bytes, Record structure) {
        for (RecordComponent component : structure.getClass().getRecordComponents()) {
            if (component.getName().toLowerCase(Locale.ROOT).endsWith("handle")) {
                continue;
            }
            try {
                put(bytes, component.getAccessor().invoke(structure));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a record without its accessor " + component, e);
            }
        }
    }
}
