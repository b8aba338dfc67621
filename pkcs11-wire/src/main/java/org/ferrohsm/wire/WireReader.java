// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.wire.internal.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message part by part (docs/spec/wire.md, "Parts"), a request straight from the buffer in which the answer will be
 * written: a handler reads everything, calls {@link #end} and only then acts and answers. Every length is checked
 * against what is left before anything is allocated; what does not fit is DEVICE_ERROR.
 */
public final class WireReader {
    /** What the parameter of a mechanism gives back. */
    static final String GIVEN_BACK = "P";

    /** Requests that may ask for that; p11-kit has no such thing. */
    private static final Set<Call> GIVING_BACK =
            Collections.unmodifiableSet(EnumSet.of(Call.C_EncryptInit, Call.C_WrapKey));

    private static final int NULL_LENGTH = -1;

    private final ByteBuffer buffer;
    private final int end;
    private final Protocol protocol;
    private int at;
    private boolean givesBack;

    /** The message of the current protocol in the first {@code length} bytes of {@code buffer}, whose limit is its capacity. */
    public WireReader(ByteBuffer buffer, int length) {
        this(buffer, length, Protocol.CURRENT);
    }

    /** The same, of any protocol. */
    public WireReader(ByteBuffer buffer, int length, Protocol protocol) {
        if (length < 0 || length > buffer.capacity()) {
            throw MalformedMessageException.because(
                    "a request of " + length + " bytes does not fit in a buffer of " + buffer.capacity());
        }
        this.buffer = buffer;
        this.end = length;
        this.protocol = protocol;
    }

    /** Whose rules the message follows. */
    public Protocol protocol() {
        return protocol;
    }

    /** Takes the signature, which must be {@code expected}. */
    public void signature(String expected) {
        int length = count(1);
        if (length != expected.length() || !startsWith(expected)) {
            throw MalformedMessageException.because("expected the signature " + expected);
        }
        at += length;
    }

    /** Takes the signature of a request. */
    public void request(Call call) {
        String parts = call.request();
        need(4);
        givesBack = GIVING_BACK.contains(call) && buffer.getInt(at) == parts.length() + GIVEN_BACK.length();
        signature(givesBack ? parts + GIVEN_BACK : parts);
    }

    /** Whether the answer is to end with what the mechanism's parameter has a place for: the request's signature ends so too. */
    public boolean givesBack() {
        return givesBack;
    }

    private boolean startsWith(String expected) {
        for (int i = 0; i < expected.length(); i++) {
            if (buffer.get(at + i) != expected.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** {@code y}, or a byte of a value. */
    public byte octet() {
        need(1);
        return buffer.get(at++);
    }

    /** {@code y} as a truth value: anything but 0 is true. */
    public boolean flag() {
        return octet() != 0;
    }

    /** Four bytes; lengths, types and ids are unsigned. */
    public int u32() {
        need(4);
        int value = buffer.getInt(at);
        at += 4;
        return value;
    }

    /** An attribute or mechanism type, from 0 to ffffffff. */
    public long type() {
        return Integer.toUnsignedLong(u32());
    }

    /** What {@link #ulong} would return, without taking it; 0 if the message is too short. */
    public long peekUlong() {
        return end - at < Long.BYTES ? 0 : buffer.getLong(at);
    }

    /** {@code u}. */
    public long ulong() {
        need(8);
        long value = buffer.getLong(at);
        at += 8;
        return value;
    }

    /** A u32 number of items that take at least {@code itemSize} bytes each, all of which can be there. */
    public int count(int itemSize) {
        int count = u32();
        if (count < 0 || count > (end - at) / itemSize) {
            throw MalformedMessageException.because(
                    Integer.toUnsignedLong(count) + " items do not fit in the remaining " + (end - at) + " bytes");
        }
        return count;
    }

    /** u32 length and bytes; null for a NULL pointer (length ffffffff). */
    public byte @Nullable [] block() {
        need(4);
        if (buffer.getInt(at) == NULL_LENGTH) {
            at += 4;
            return null;
        }
        byte[] bytes = new byte[count(1)];
        buffer.get(at, bytes);
        at += bytes.length;
        return bytes;
    }

    /** u32 length and a message, which stays where it is. */
    public ByteBuffer message() {
        int length = count(1);
        at += length;
        return buffer.slice(at - length, length);
    }

    /** {@link #block} with nothing for a NULL pointer. */
    public byte[] blockOrEmpty() {
        byte[] bytes = block();
        return bytes == null ? new byte[0] : bytes;
    }

    /**
     * {@code ay}; null for a NULL pointer with length 0.
     *
     * @throws HsmException ARGUMENTS_BAD for a NULL pointer with a length
     */
    public byte @Nullable [] bytesOrNull() {
        return switch (octet()) {
            case 1 -> block();
            case 0 -> noBytes(u32());
            default -> throw MalformedMessageException.because("invalid presence flag for a byte array");
        };
    }

    private static byte @Nullable [] noBytes(int length) {
        if (length != 0) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the pointer is NULL, but the length is " + Integer.toUnsignedLong(length) + " bytes");
        }
        return null;
    }

    /** {@code ay} where a NULL pointer stands for no bytes (PKCS#11 3.2 section 5.2). */
    public byte[] bytes() {
        byte[] bytes = bytesOrNull();
        return bytes == null ? new byte[0] : bytes;
    }

    /**
     * {@code ay} with a PIN, which the caller closes.
     *
     * @throws HsmException ARGUMENTS_BAD for a NULL pointer: there is no protected authentication path
     */
    public SecretBytes pin() {
        byte[] bytes = bytesOrNull();
        if (bytes == null) {
            throw Fault.ARGUMENTS_BAD.because("the PIN is NULL, but the token has no PIN pad");
        }
        return SecretBytes.adopt(bytes);
    }

    /**
     * {@code s} or {@code z}, without the blanks at its end. A NUL ends it: many programs bring C strings where padding is
     * asked for, and behind the NUL is whatever was in their memory.
     *
     * @throws HsmException ARGUMENTS_BAD unless it is UTF-8
     */
    public String text() {
        byte[] bytes = blockOrEmpty();
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) {
            length++;
        }
        return utf8(bytes, length).stripTrailing();
    }

    /** {@code z} exactly as it was written. */
    public String exactText() {
        byte[] bytes = blockOrEmpty();
        return utf8(bytes, bytes.length);
    }

    private static String utf8(byte[] bytes, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, 0, length))
                    .toString();
        } catch (CharacterCodingException e) {
            throw Fault.ARGUMENTS_BAD.because("a string is not valid UTF-8", e);
        }
    }

    /** {@code fy}: the room for bytes as the services take it, {@link Output#QUERY} for a NULL pointer. */
    public int room() {
        int room = u32();
        if (room == NULL_LENGTH) {
            return 0;
        }
        return room == 0 ? Output.QUERY : places(room);
    }

    /** {@code fu}: the number of ulongs for which there is room, 0 also for a NULL pointer. */
    public int places() {
        return places(u32());
    }

    /** {@code ay} of an answer: the bytes, or their length alone. */
    public Output output() {
        return switch (octet()) {
            case 1 -> Output.of(blockOrEmpty());
            case 0 -> Output.lengthOnly(places(u32()));
            default -> throw MalformedMessageException.because("expected a byte array or its length");
        };
    }

    /**
     * {@code au} of an answer to who gave room enough.
     *
     * @throws HsmException DEVICE_ERROR if only their number came, and it is not 0
     */
    public long[] ulongs() {
        boolean given = flag();
        int count = given ? count(Long.BYTES) : places(u32());
        if (!given && count != 0) {
            throw MalformedMessageException.because("an array has a count but no values");
        }
        long[] values = new long[count];
        for (int i = 0; i < count; i++) {
            values[i] = ulong();
        }
        return values;
    }

    /** Declares the message read. */
    public void end() {
        if (at != end) {
            throw MalformedMessageException.because((end - at) + " bytes left over");
        }
    }

    private void need(int bytes) {
        if (bytes > end - at) {
            throw MalformedMessageException.because(
                    "expected " + bytes + " bytes, but only " + (end - at) + " are left");
        }
    }

    private static int places(int number) {
        if (number < 0) {
            throw MalformedMessageException.because(
                    "invalid buffer size: " + Integer.toUnsignedLong(number) + " items");
        }
        return number;
    }
}
