// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.store.entry.EntryKind.Encoding;

/**
 * Turns the content of an entry into bytes and back.
 *
 * @param encoder returns a new array, which is wiped once it has been sealed
 * @param decoder throws for malformed bytes, or returns nothing if such an entry counts as missing
 */
public record EntryCodec<T>(Encoding encoding, Function<T, byte[]> encoder, Function<byte[], Optional<T>> decoder) {
    public static final EntryCodec<byte[]> BYTES = binary(byte[]::clone, Optional::of);

    /** Text in UTF-8. */
    public static final EntryCodec<String> TEXT = new EntryCodec<>(
            Encoding.TEXT, text -> text.getBytes(UTF_8), bytes -> Optional.of(new String(bytes, UTF_8)));

    /** Text whose bytes must stay as they are, because a digest of them is signed. */
    public static final EntryCodec<byte[]> EXACT_TEXT = new EntryCodec<>(Encoding.TEXT, byte[]::clone, Optional::of);

    /** Eight bytes, big-endian. An entry of another length counts as missing. */
    public static final EntryCodec<Long> NUMBER = binary(
            number -> ByteBuffer.allocate(Long.BYTES).putLong(number).array(),
            bytes -> bytes.length == Long.BYTES
                    ? Optional.of(ByteBuffer.wrap(bytes).getLong())
                    : Optional.empty());

    /** A codec for a layout of its own. */
    public static <T> EntryCodec<T> binary(Function<T, byte[]> encoder, Function<byte[], Optional<T>> decoder) {
        return new EntryCodec<>(Encoding.BINARY, encoder, decoder);
    }

    /** A codec for a type that writes and parses its own CBOR. */
    public static <T> EntryCodec<T> cbor(Function<T, byte[]> encoder, Function<byte[], T> decoder) {
        return new EntryCodec<>(Encoding.CBOR, encoder, decoder.andThen(Optional::of));
    }

    /** A codec for values that are stored as one of this codec's. */
    public <U> EntryCodec<U> map(Function<U, T> toStored, Function<T, Optional<U>> fromStored) {
        return new EntryCodec<>(
                encoding,
                encoder.compose(toStored),
                bytes -> decoder.apply(bytes).flatMap(fromStored));
    }
}
