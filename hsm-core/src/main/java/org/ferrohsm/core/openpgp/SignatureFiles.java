// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.fault.Fault;

/** Joins the signatures that several keys have made of one file. */
public final class SignatureFiles {
    private static final String BEGIN = "-----BEGIN PGP SIGNATURE-----";

    private SignatureFiles() {}

    /** The files must have the same hash. The packets share one block of armor, because apt takes no second. */
    public static byte[] join(SignatureFormat format, List<byte[]> files) {
        if (files.size() == 1) {
            return files.get(0);
        }
        ByteArrayOutputStream packets = new ByteArrayOutputStream();
        if (format == SignatureFormat.OPENPGP_BINARY) {
            files.forEach(packets::writeBytes);
            return packets.toByteArray();
        }
        String clearText = "";
        for (byte[] file : files) {
            String text = new String(file, ISO_8859_1);
            int start = text.lastIndexOf(BEGIN);
            clearText = text.substring(0, start);
            try {
                packets.writeBytes(new ArmoredInputStream(new ByteArrayInputStream(file, start, file.length - start))
                        .readAllBytes());
            } catch (IOException e) {
                throw Fault.DATA_INVALID.because("a signature's armor is damaged", e);
            }
        }
        return (clearText + Packets.armored(packets.toByteArray())).getBytes(ISO_8859_1);
    }
}
