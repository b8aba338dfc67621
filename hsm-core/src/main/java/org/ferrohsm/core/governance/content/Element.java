// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The position of one ASN.1 element in a byte array. The array may end before the element does.
 *
 * @param end the offset after the element, or {@link #UNKNOWN} for an indefinite length or a tag in the long form. DER
 *     does not use those forms here, but verifiers accept them
 */
record Element(int tag, int start, int content, long end) {
    static final int INTEGER = 0x02;
    static final int UTC_TIME = 0x17;
    static final int GENERALIZED_TIME = 0x18;
    static final int SEQUENCE = 0x30;
    static final int FIRST_OPTION = 0xa0;
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int LONG_TAG = 0x1f;
    private static final int LONG_LENGTH = 0x80;
    private static final long TOO_LONG = 1L << 48;

    /** Parses the header of the element at a position. Returns empty if the bytes end within the header. */
    static Optional<Element> at(byte[] bytes, long position) {
        if (position > bytes.length - 2) {
            return Optional.empty();
        }
        int start = (int) position;
        int tag = bytes[start] & 0xff;
        int first = bytes[start + 1] & 0xff;
        int content = start + 2;
        if ((tag & LONG_TAG) == LONG_TAG) {
            // The tag number follows in base 128. A small number can only be preceded by zero digits, so skip those.
            int at = start + 1;
            while (at < bytes.length - 1 && bytes[at] == (byte) 0x80) {
                at++;
            }
            int number = bytes[at] & 0xff;
            return Optional.of(new Element(number < LONG_TAG ? tag - LONG_TAG + number : tag, start, at + 1, UNKNOWN));
        }
        if (first <= LONG_LENGTH) {
            return Optional.of(new Element(tag, start, content, first == LONG_LENGTH ? UNKNOWN : content + first));
        }
        int after = content + first - LONG_LENGTH;
        if (after > bytes.length) {
            return Optional.empty();
        }
        long length = 0;
        for (int at = content; at < after; at++) {
            length = Math.min(TOO_LONG, length << Byte.SIZE | (bytes[at] & 0xff));
        }
        return Optional.of(new Element(tag, start, after, after + length));
    }

    /** Returns up to {@code most} child elements, as far as the bytes contain their headers. */
    List<Element> children(byte[] bytes, int most) {
        List<Element> children = new ArrayList<>();
        Optional<Element> next = at(bytes, content);
        while (next.isPresent() && next.get().start < end && children.size() < most) {
            children.add(next.get());
            next = at(bytes, next.get().end);
        }
        return children;
    }

    byte[] in(byte[] bytes) {
        return Arrays.copyOfRange(bytes, start, (int) Math.min(end, bytes.length));
    }
}
