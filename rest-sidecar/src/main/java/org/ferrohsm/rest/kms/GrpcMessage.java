// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kms;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.ferrohsm.rest.http.Problem;

/** A protobuf message in its gRPC frame. All fields of KMS v2 are strings or bytes, which is too little to need a library. */
record GrpcMessage(Map<Integer, byte[]> fields) {
    private static final int FRAME_HEADER = 5;
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    static GrpcMessage decode(byte[] frame) {
        Map<Integer, byte[]> fields = new HashMap<>();
        ByteBuffer in = ByteBuffer.wrap(frame);
        try {
            if (in.get() != 0 || in.getInt() != in.remaining()) {
                throw malformed();
            }
            while (in.hasRemaining()) {
                long tag = varint(in);
                long length = varint(in);
                if ((tag & 7) == VARINT) {
                    continue;
                }
                if ((tag & 7) != LENGTH_DELIMITED || length < 0 || length > in.remaining()) {
                    throw malformed();
                }
                byte[] value = new byte[(int) length];
                in.get(value);
                fields.put((int) (tag >> 3), value);
            }
        } catch (BufferUnderflowException e) {
            throw malformed();
        }
        return new GrpcMessage(fields);
    }

    /** Encodes the fields 1, 2, and so on. */
    static byte[] encode(byte[]... values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < values.length; i++) {
            out.write(((i + 1) << 3) | LENGTH_DELIMITED);
            int length = values[i].length;
            for (; length >= 0x80; length >>= 7) {
                out.write(length | 0x80);
            }
            out.write(length);
            out.writeBytes(values[i]);
        }
        return ByteBuffer.allocate(FRAME_HEADER + out.size())
                .put((byte) 0)
                .putInt(out.size())
                .put(out.toByteArray())
                .array();
    }

    byte[] field(int number) {
        return fields.getOrDefault(number, new byte[0]);
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static Problem malformed() {
        return Problem.invalid("the message is malformed or compressed");
    }
}
