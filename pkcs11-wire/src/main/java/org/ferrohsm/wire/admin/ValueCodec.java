// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.admin;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.TemplateReader;
import org.ferrohsm.wire.codec.TemplateWriter;
import org.ferrohsm.wire.internal.MalformedMessageException;

/**
 * Reads and writes arguments and results. Their types come from the operation's signature, and a message only picks among the records
 * of a sealed interface. So a peer chooses neither which classes are created nor how deeply they nest.
 */
final class ValueCodec {
    /** Looking these up takes longer than a signature, and the HTTP service sends records with every call. */
    private static final ClassValue<RecordComponent[]> FIELDS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            try {
                return type.getConstructor(Arrays.stream(FIELDS.get(type))
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(type + " is not public", e);
            }
        }
    };

    private static final ClassValue<Boolean> IS_VARIANT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
        }
    };

    private static final ClassValue<Class<?>[]> VARIANTS = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            return type.getPermittedSubclasses();
        }
    };

    private ValueCodec() {}

    static void write(Object value, WireWriter out) {
        if (value instanceof Long number) {
            out.ulong(number);
        } else if (value instanceof Boolean flag) {
            out.octet(flag ? 1 : 0);
        } else if (value instanceof String text) {
            out.text(text);
        } else if (value instanceof Enum<?> constant) {
            out.text(constant.name());
        } else if (value instanceof byte[] bytes) {
            out.bytes(bytes);
        } else if (value instanceof SecretBytes secret) {
            out.pin(secret);
        } else if (value instanceof Template template) {
            TemplateWriter.write(template, out);
        } else if (value instanceof UUID id) {
            out.ulong(id.getMostSignificantBits());
            out.ulong(id.getLeastSignificantBits());
        } else if (value instanceof Optional<?> optional) {
            out.octet(optional.isPresent() ? 1 : 0);
            optional.ifPresent(item -> write(item, out));
        } else if (value instanceof List<?> list) {
            out.u32(list.size());
            list.forEach(item -> write(item, out));
        } else {
            if (IS_VARIANT.get(value.getClass())) {
                out.text(value.getClass().getSimpleName());
            }
            writeRecord((Record) value, out);
        }
    }

    /** Reads a value; lists may have up to {@code maxItems} items. */
    static Object read(Type type, WireReader in, int maxItems) {
        if (!(type instanceof Class<?> plain)) {
            ParameterizedType container = (ParameterizedType) type;
            Type item = container.getActualTypeArguments()[0];
            if (container.getRawType() == Optional.class) {
                return in.flag() ? Optional.of(read(item, in, maxItems)) : Optional.empty();
            }
            return readList(item, in, maxItems);
        }

        if (plain == long.class || plain == Long.class) {
            return in.ulong();
        } else if (plain == boolean.class) {
            return in.flag();
        } else if (plain == String.class) {
            return in.exactText();
        } else if (plain == byte[].class) {
            return in.bytes();
        } else if (plain == SecretBytes.class) {
            return in.pin();
        } else if (plain == Template.class) {
            return TemplateReader.read(in);
        } else if (plain == UUID.class) {
            return new UUID(in.ulong(), in.ulong());
        } else if (plain.isInterface()) {
            return readRecord(variant(plain, in.exactText()), in, maxItems);
        }
        return plain.isEnum() ? constant(plain, in.exactText()) : readRecord(plain, in, maxItems);
    }

    private static List<Object> readList(Type item, WireReader in, int maxItems) {
        int count = in.count(1);
        if (count > maxItems) {
            throw Fault.ARGUMENTS_BAD.because("a list has " + count + " items; the limit is " + maxItems);
        }
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(read(item, in, maxItems));
        }
        return items;
    }

    private static Object constant(Class<?> type, String name) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw MalformedMessageException.because("unknown " + type.getSimpleName());
    }

    private static Class<?> variant(Class<?> sealed, String name) {
        for (Class<?> variant : VARIANTS.get(sealed)) {
            if (variant.getSimpleName().equals(name)) {
                return variant;
            }
        }
        throw MalformedMessageException.because("unknown " + sealed.getSimpleName());
    }

    private static void writeRecord(Record value, WireWriter out) {
        try {
            for (RecordComponent field : FIELDS.get(value.getClass())) {
                write(field.getAccessor().invoke(value), out);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read a " + value.getClass(), e);
        }
    }

    private static Object readRecord(Class<?> type, WireReader in, int maxItems) {
        RecordComponent[] fields = FIELDS.get(type);
        Object[] values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            values[i] = read(fields[i].getGenericType(), in, maxItems);
        }
        try {
            return CONSTRUCTORS.get(type).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + type, e);
        }
    }
}
