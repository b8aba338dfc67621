// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.attribute;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Internal. The part of DER (X.690) that keys, points and signatures need. */
public final class Der {
    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int NULL = 0x05;
    public static final int OBJECT_IDENTIFIER = 0x06;
    public static final int PRINTABLE_STRING = 0x13;
    public static final int SEQUENCE = 0x30;

    private static final int LONG_FORM = 0x80;

    private Der() {}

    /** One element around the concatenation of {@code contents}. */
    public static byte[] element(int tag, byte[]... contents) {
        int length = 0;
        for (byte[] content : contents) {
            length += content.length;
        }
        int lengthBytes = lengthBytes(length);
        ByteBuffer element = ByteBuffer.allocate(2 + lengthBytes + length)
                .put((byte) tag)
                .put((byte) (lengthBytes == 0 ? length : LONG_FORM | lengthBytes));
        for (int i = lengthBytes - 1; i >= 0; i--) {
            element.put((byte) (length >> (Byte.SIZE * i)));
        }
        for (byte[] content : contents) {
            element.put(content);
        }
        return element.array();
    }

    /** A BIT STRING of whole bytes. */
    public static byte[] bitString(byte[] bytes) {
        return element(BIT_STRING, new byte[1], bytes);
    }

    public static byte[] integer(BigInteger value) {
        return element(INTEGER, value.toByteArray());
    }

    /** An INTEGER from an unsigned big-endian number of any width. */
    public static byte[] unsigned(byte[] number, int offset, int length) {
        int from = offset;
        int end = offset + length;
        while (from < end - 1 && number[from] == 0) {
            from++;
        }
        byte[] digits = Arrays.copyOfRange(number, from, end);
        return digits.length > 0 && digits[0] >= 0 ? element(INTEGER, digits) : element(INTEGER, new byte[1], digits);
    }

    /**
     * The content of the one element of {@code tag} that {@code encoded} is, with nothing after it.
     *
     * @throws HsmException {@code otherwise} if it is not
     */
    public static byte[] content(int tag, byte[] encoded, Fault otherwise) {
        Reader<HsmException> reader = reader(encoded, otherwise);
        byte[] content = reader.next(tag);
        reader.end();
        return content;
    }

    /** A reader of strict DER, in elements of less than 64 KiB. */
    public static Reader<HsmException> reader(byte[] encoded, Fault otherwise) {
        return new Reader<>(encoded, true, otherwise::because);
    }

    /** A reader that also takes lengths which are not minimally encoded, as the JDK's key factories do. */
    public static <E extends Exception> Reader<E> lenientReader(byte[] encoded, Function<String, E> failure) {
        return new Reader<>(encoded, false, failure);
    }

    /** How many bytes follow the first of a length in its minimal encoding. */
    private static int lengthBytes(int length) {
        return length < LONG_FORM ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
    }

    /** A reader of elements, one after the other, which fails with {@code E}. */
    public static final class Reader<E extends Exception> {
        private final byte[] encoded;
        private final boolean isStrict;
        private final Function<String, E> failure;
        private int at;

        private Reader(byte[] encoded, boolean isStrict, Function<String, E> failure) {
            this.encoded = encoded;
            this.isStrict = isStrict;
            this.failure = failure;
        }

        /** The next element's tag, or -1 at the end. */
        public int tag() {
            return at < encoded.length ? encoded[at] & 0xff : -1;
        }

        /** The content of the next element, which must have this tag. */
        public byte[] next(int tag) throws E {
            need(2);
            if (tag() != tag) {
                throw failure.apply("expected DER tag " + tag + ", found " + tag());
            }
            int first = encoded[at + 1] & 0xff;
            at += 2;
            int length = first < LONG_FORM ? first : longLength(first - LONG_FORM);
            need(length);
            at += length;
            return Arrays.copyOfRange(encoded, at - length, at);
        }

        /** A reader of the elements in the next one, which must be a SEQUENCE. */
        public Reader<E> sequence() throws E {
            return new Reader<>(next(SEQUENCE), isStrict, failure);
        }

        /** All that follows. */
        public byte[] rest() {
            byte[] rest = Arrays.copyOfRange(encoded, at, encoded.length);
            at = encoded.length;
            return rest;
        }

        /** Fails if anything follows. */
        public void end() throws E {
            if (at != encoded.length) {
                throw failure.apply("unexpected data after a DER element");
            }
        }

        private int longLength(int count) throws E {
            if (count == 0 || count > (isStrict ? 2 : 3)) {
                throw failure.apply("unsupported DER length field of " + count + " bytes");
            }
            need(count);
            int length = 0;
            for (int i = 0; i < count; i++) {
                length = length << Byte.SIZE | (encoded[at++] & 0xff);
            }
            if (isStrict && count != lengthBytes(length)) {
                throw failure.apply("a DER length is not minimally encoded");
            }
            return length;
        }

        private void need(int count) throws E {
            if (count > encoded.length - at) {
                throw failure.apply("a DER element is truncated");
            }
        }
    }
}
