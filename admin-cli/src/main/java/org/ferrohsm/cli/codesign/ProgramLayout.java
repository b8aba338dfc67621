// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static org.ferrohsm.cli.codesign.EmbeddedFormat.refused;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Checks the headers of a Windows program (Microsoft's PE format). jsign would also sign one that is truncated. */
record ProgramLayout(Path file, FileChannel channel) {
    /** Offsets in a program have 32 bits, and the signature needs room too. */
    private static final long LARGEST = (4L << 30) - (1 << 20);

    private static final int DOS_MAGIC = 0x5a4d;
    private static final int PE_MAGIC = 0x4550;
    private static final int PE32 = 0x10b;
    private static final int PE32_PLUS = 0x20b;
    private static final int SECTION = 40;

    /** The certificate table is the fifth data directory, and each has eight bytes. */
    private static final int CERTIFICATE_TABLE = 4;

    private static final Set<Long> UEFI_SUBSYSTEMS = Set.of(10L, 11L, 12L, 13L);

    /** The bytes of a section in the file. */
    private record Extent(long start, long size) {}

    /** Refuses a file that is not a whole program without a signature. */
    void requireUnsigned() throws IOException {
        if (channel.size() < 2 || number(0, 2) != DOS_MAGIC || number(number(0x3c, 4), 4) != PE_MAGIC) {
            throw refused(
                    file,
                    "is not a Windows program. The format authenticode signs programs, libraries and drivers, but not"
                            + " installer packages or scripts: use jsign for those");
        }
        if (channel.size() > LARGEST) {
            throw refused(file, "is too large: a signed program can have at most 4 GiB");
        }
        long header = number(0x3c, 4);
        long optional = header + 24;
        long sections = optional + number(header + 20, 2);
        long magic = number(optional, 2);
        long directories = optional + (magic == PE32 ? 96 : 112);
        long table = directories + 8 * CERTIFICATE_TABLE;
        if ((magic != PE32 && magic != PE32_PLUS)
                || number(directories - 4, 4) <= CERTIFICATE_TABLE
                || number(directories - 4, 4) > Integer.MAX_VALUE
                || table + 8 > sections
                || sections > Integer.MAX_VALUE) {
            throw refused(file, "has no place for a signature in its header");
        }
        if (number(table, 4) != 0 || number(table + 4, 4) != 0) {
            throw refused(file, "is already signed: use the program as it was built");
        }
        long end = sections + SECTION * number(header + 6, 2);
        List<Extent> extents = new ArrayList<>();
        for (long section = sections; section < end; section += SECTION) {
            long size = number(section + 16, 4);
            if (size > 0) {
                long start = number(section + 20, 4);
                requireLength(start + size);
                extents.add(new Extent(start, size));
            }
        }
        requireLength(end);
        if (UEFI_SUBSYSTEMS.contains(number(optional + 68, 2))) {
            requireContiguous(number(optional + 60, 4), end, extents);
        }
    }

    /**
     * Refuses headers and sections that do not follow each other directly. Firmware hashes them one by one, whereas jsign hashes the
     * whole file, so firmware would accept the signature for another program and not for this one.
     */
    private void requireContiguous(long sizeOfHeaders, long endOfTable, List<Extent> sections) {
        boolean isContiguous = sizeOfHeaders >= endOfTable;
        long next = sizeOfHeaders;
        sections.sort(Comparator.comparingLong(Extent::start));
        for (Extent section : sections) {
            isContiguous &= section.start == next;
            next += section.size;
        }
        if (!isContiguous) {
            throw refused(
                    file,
                    "is a UEFI program with a gap or an overlap between its sections, so firmware would accept its"
                            + " signature only for other code: link it so that the sections follow each other");
        }
    }

    /** An unsigned little-endian number of two or four bytes. */
    private long number(long position, int length) throws IOException {
        requireLength(position + length);
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        channel.read(bytes.limit(length), position);
        return bytes.clear().getLong();
    }

    private void requireLength(long length) throws IOException {
        if (length > channel.size()) {
            throw refused(
                    file, "is truncated: it has " + channel.size() + " bytes, but its headers need at least " + length);
        }
    }
}
