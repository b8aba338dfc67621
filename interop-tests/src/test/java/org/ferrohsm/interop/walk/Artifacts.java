// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Small unsigned Windows programs and jars. */
public final class Artifacts {
    private Artifacts() {}

    /** A 64-bit program whose one section has this text (PE/COFF specification, sections 3 and 4). */
    public static byte[] program(String text) {
        ByteBuffer image = ByteBuffer.allocate(1024).order(ByteOrder.LITTLE_ENDIAN);
        image.put("MZ".getBytes(US_ASCII)).putInt(0x3c, 0x40).position(0x40);
        image.put("PE\0\0".getBytes(US_ASCII)).putShort((short) 0x8664).putShort((short) 1);
        image.putInt(0).putInt(0).putInt(0).putShort((short) 240).putShort((short) 0x22);
        int optional = image.position();
        image.putShort((short) 0x20b);
        image.putInt(optional + 32, 0x1000).putInt(optional + 36, 0x200); // alignments
        image.putInt(optional + 56, 0x2000).putInt(optional + 60, 0x200); // sizes of the image and the headers
        image.putShort(optional + 68, (short) 3); // console
        image.putInt(optional + 108, 16); // data directories
        image.position(optional + 240).put(".text\0\0\0".getBytes(US_ASCII));
        image.putInt(0x200).putInt(0x1000).putInt(0x200).putInt(0x200);
        return image.put(0x200, text.getBytes(UTF_8)).array();
    }

    /** A jar with these entries, each given by its name and its text. */
    public static byte[] jar(String... namesAndTexts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < namesAndTexts.length; i += 2) {
                ZipEntry entry = new ZipEntry(namesAndTexts[i]);
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(namesAndTexts[i + 1].getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
