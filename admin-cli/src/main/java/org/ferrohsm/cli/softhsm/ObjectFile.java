// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * An {@code .object} file: a generation counter, then for each attribute its type, its kind and its value. All numbers have
 * eight bytes and are big-endian.
 *
 * @param byteStrings the attributes of the kind that private objects encrypt
 */
record ObjectFile(Template attributes, Set<Long> byteStrings) {
    private static final int BOOLEAN = 1;
    private static final int NUMBER = 2;
    private static final int BYTES = 3;
    private static final int TEMPLATE = 4;
    private static final int MECHANISMS = 5;
    private static final int MAX_LENGTH = 64 << 20;

    /** Takes the lock that SoftHSM2's readers take, so that it never sees half of a change. */
    static ObjectFile read(Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw Fault.FUNCTION_FAILED.because("a program is changing " + file + ": try again");
            }
            byte[] content = Channels.newInputStream(channel).readNBytes(MAX_LENGTH + 1);
            if (content.length > MAX_LENGTH) {
                throw Fault.DATA_LEN_RANGE.because(file + " is larger than 64 MiB");
            }
            return parse(content);
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot read " + file + ": run the command as the user who owns it", e);
        }
    }

    static ObjectFile parse(byte[] content) {
        try {
            ByteBuffer in = ByteBuffer.wrap(content);
            in.getLong();
            return attributes(in, false);
        } catch (BufferUnderflowException | ArithmeticException e) {
            throw damaged();
        }
    }

    /** A template or mechanism list of the database backend, as a 64-bit little-endian machine writes it. Kinds have four bytes there. */
    static AttributeValue parseColumn(long type, byte[] content) {
        try {
            if (type == Cka.CKA_ALLOWED_MECHANISMS) {
                return packedMechanisms(content);
            }
            ByteBuffer in = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
            Template.Builder template = Template.builder();
            while (in.hasRemaining()) {
                long inner = in.getLong();
                int kind = in.getInt();
                template.put(
                        inner,
                        switch (kind) {
                            case TEMPLATE -> throw damaged();
                            case MECHANISMS -> packedMechanisms(bytes(in));
                            default -> value(kind, in);
                        });
            }
            return AttributeValue.of(template.build());
        } catch (BufferUnderflowException e) {
            throw damaged();
        }
    }

    private static AttributeValue packedMechanisms(byte[] content) {
        if (content.length % Long.BYTES != 0) {
            throw damaged();
        }
        long[] types = new long[content.length / Long.BYTES];
        ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(types);
        return AttributeValue.ofMechanisms(types);
    }

    private static ObjectFile attributes(ByteBuffer in, boolean nested) {
        Template.Builder attributes = Template.builder();
        Set<Long> byteStrings = new HashSet<>();
        while (in.hasRemaining()) {
            long type = in.getLong();
            int kind = Math.toIntExact(in.getLong());
            if (kind == BYTES) {
                byteStrings.add(type);
            } else if (kind == TEMPLATE && nested) {
                throw damaged();
            }
            attributes.put(type, value(kind, in));
        }
        return new ObjectFile(attributes.build(), byteStrings);
    }

    private static AttributeValue value(int kind, ByteBuffer in) {
        return switch (kind) {
            case BOOLEAN -> AttributeValue.of(in.get() != 0);
            case NUMBER -> AttributeValue.of(in.getLong());
            case BYTES -> AttributeValue.of(bytes(in));
            case TEMPLATE ->
                AttributeValue.of(attributes(ByteBuffer.wrap(bytes(in)), true).attributes());
            case MECHANISMS -> {
                long[] types = new long[count(in, Long.BYTES)];
                Arrays.setAll(types, i -> in.getLong());
                yield AttributeValue.ofMechanisms(types);
            }
            default -> throw damaged();
        };
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[count(in, 1)];
        in.get(bytes);
        return bytes;
    }

    private static int count(ByteBuffer in, int itemSize) {
        long count = in.getLong();
        if (count < 0 || count > in.remaining() / itemSize) {
            throw damaged();
        }
        return (int) count;
    }

    /** The value of a byte string, empty if there is none. */
    byte[] byteString(long type) {
        AttributeValue value = attributes.get(type);
        return value != null && byteStrings.contains(type) ? value.asBytes() : new byte[0];
    }

    static HsmException damaged() {
        return Fault.DATA_INVALID.because("the file is damaged, or SoftHSM2 did not write it");
    }
}
