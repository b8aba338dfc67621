// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.BCPGInputStream;
import org.bouncycastle.bcpg.BCPGOutputStream;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.PacketFormat;
import org.bouncycastle.bcpg.PacketTags;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.UnsupportedPacketVersionException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.SmallText;

/** Packets as bytes, and in ASCII armor. */
public final class Packets {
    private static final String BEGIN = "-----BEGIN PGP ";

    private static final Pattern HEADER = Pattern.compile("(?m)^[ >]*+[A-Za-z]++: .*$");
    private static final Set<Integer> FIRST_BYTES = Set.of(0x94, 0x95, 0x98, 0x99, 0xc5, 0xc6);
    private static final Set<Integer> FIRST_BYTES_OF_SECRET = Set.of(0x94, 0x95, 0xc5);
    private static final Set<Integer> FIRST_BYTES_OF_SIGNATURE = Set.of(0x88, 0x89, 0xc2);
    private static final Set<Integer> OF_KEYS = Set.of(
            PacketTags.PUBLIC_KEY,
            PacketTags.PUBLIC_SUBKEY,
            PacketTags.SECRET_KEY,
            PacketTags.SECRET_SUBKEY,
            PacketTags.USER_ID,
            PacketTags.USER_ATTRIBUTE,
            PacketTags.SIGNATURE);
    private static final Set<Integer> WITHOUT_MEANING = Set.of(PacketTags.TRUST, PacketTags.MARKER, PacketTags.PADDING);

    private Packets() {}

    /** Whether a file has OpenPGP's armor, or begins with the packet of a key or a signature. */
    public static boolean isOpenPgp(byte[] file) {
        return isBinaryKey(file) || isBinarySignature(file) || text(file).contains(BEGIN);
    }

    /** The same for secret keys. */
    public static boolean hasSecretKey(byte[] file) {
        return isBinaryKey(file)
                ? FIRST_BYTES_OF_SECRET.contains(file[0] & 0xff)
                : text(file).contains(BEGIN + "PRIVATE KEY");
    }

    /** Whether a file begins with the packet of a signature of version 4. Text can have the same first byte. */
    private static boolean isBinarySignature(byte[] file) {
        if (file.length < 4 || !FIRST_BYTES_OF_SIGNATURE.contains(file[0] & 0xff)) {
            return false;
        }
        boolean isLong = file[0] == (byte) 0x89 || (file[0] == (byte) 0xc2 && (file[1] & 0xff) >= 192);
        return file[isLong ? 3 : 2] == SignaturePacket.VERSION_4;
    }

    /** The packets of a certificate or of a revocation certificate, which Sequoia can write with the armor of a signature. */
    static List<ContainedPacket> parsePublic(byte[] file, String name) {
        String text = text(file);
        if (text.contains("\n:" + BEGIN + "PUBLIC KEY")) {
            throw Fault.DATA_INVALID.because(name + " is a revocation certificate that gpg has guarded against"
                    + " accidents: to revoke the key for good, remove the colon before its -----BEGIN line");
        }
        boolean isSignature = text.contains(BEGIN + "SIGNATURE") && !text.contains(" KEY BLOCK-----");
        return parse(file, isSignature ? "SIGNATURE" : "PUBLIC KEY", name);
    }

    private static boolean isBinaryKey(byte[] file) {
        return file.length > 0 && FIRST_BYTES.contains(file[0] & 0xff);
    }

    /**
     * The keys, user IDs and signatures of a file, with or without armor.
     *
     * @param kind the blocks of armor to read, PUBLIC KEY, PRIVATE KEY or SIGNATURE
     * @param name the file's, for messages
     * @throws HsmException DATA_INVALID
     */
    public static List<ContainedPacket> parse(byte[] file, String kind, String name) {
        if (file.length > SmallText.MAX) {
            throw Fault.DATA_INVALID.because(
                    name + " has more than 1 MiB: export it with `gpg --export-options export-clean`");
        }
        byte[] binary = isBinaryKey(file) || isBinarySignature(file) ? file : withoutArmor(text(file), kind, name);
        List<ContainedPacket> packets = new ArrayList<>();
        try {
            BCPGInputStream in = new BCPGInputStream(new ByteArrayInputStream(binary));
            for (int tag = in.nextPacketTag(); tag >= 0; tag = in.nextPacketTag()) {
                if (OF_KEYS.contains(tag)) {
                    packets.add((ContainedPacket) in.readPacket());
                } else if (WITHOUT_MEANING.contains(tag)) {
                    in.readPacket();
                } else {
                    throw new IOException("it has a packet of type " + tag);
                }
            }
        } catch (UnsupportedPacketVersionException e) {
            throw Fault.DATA_INVALID.because(name + " is damaged, or has a packet of an unknown version", e);
        } catch (IOException | RuntimeException e) {
            throw Fault.DATA_INVALID.because(name + " is damaged or incomplete, or has an unknown algorithm", e);
        }
        return packets;
    }

    /** JSON and environment files write line breaks as \n; mail and web pages put in no-break spaces. */
    private static String text(byte[] file) {
        return SmallText.ascii(file).replaceAll("\\\\[rn]", "\n").replaceAll("\\h+", " ");
    }

    /** The checksum is optional (RFC 9580 section 6.1), and signatures show damage better. */
    private static byte[] withoutArmor(String plain, String kind, String name) {
        String[] blocks = plain.split(BEGIN + kind + (kind.endsWith("KEY") ? " BLOCK-----" : "-----"), -1);
        if (blocks.length == 1) {
            throw Fault.DATA_INVALID.because(name + " has no PGP " + kind + " BLOCK"
                    + (plain.contains(BEGIN + "PRIVATE KEY")
                            ? ": import a secret key with `ferrohsm key import`"
                            : ""));
        }
        ByteArrayOutputStream binary = new ByteArrayOutputStream();
        for (int i = 1; i < blocks.length; i++) {
            int end = blocks[i].indexOf("-----END PGP " + kind);
            if (end < 0) {
                throw Fault.DATA_INVALID.because(name + " is incomplete: its -----END line is missing");
            }
            String base64 = HEADER.matcher(blocks[i].substring(0, end))
                    .replaceAll("")
                    .replaceAll("=20(?=\\n)|[\\s>]", "")
                    .replaceFirst("=(3D)?[A-Za-z0-9+/]{4}$", "")
                    .replace("=3D", "=");
            try {
                binary.writeBytes(Base64.getDecoder().decode(base64));
            } catch (IllegalArgumentException e) {
                throw Fault.DATA_INVALID.because(name + " is damaged: its armor is not base64");
            }
        }
        return binary.toByteArray();
    }

    /** A signature without its packet's header, as another one embeds it. */
    static byte[] body(SignaturePacket signature) {
        byte[] packet = encode(List.of(signature));
        return Arrays.copyOfRange(packet, 1 + (1 << (packet[0] & 3)), packet.length);
    }

    static SignaturePacket signature(byte[] body) {
        try {
            return SignaturePacket.fromByteArray(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With the older headers, which every version of rpm reads. */
    static byte[] encode(List<ContainedPacket> packets) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (BCPGOutputStream out = new BCPGOutputStream(bytes, PacketFormat.LEGACY)) {
            for (ContainedPacket packet : packets) {
                out.writePacket(packet);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static String armored(byte[] packets) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (ArmoredOutputStream out =
                ArmoredOutputStream.builder().clearHeaders().build(text)) {
            out.write(packets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(US_ASCII).replace("\r\n", "\n");
    }

    /** The packets of a file, with or without armor. */
    static BCPGInputStream read(byte[] file) throws IOException {
        String text = new String(file, ISO_8859_1);
        int start = text.indexOf(BEGIN);
        if (start != text.lastIndexOf(BEGIN)) {
            throw new IOException("it has several blocks of armor");
        }
        // Armor can follow a byte-order mark, and a packet can quote it.
        boolean binary = start < 0 || ((file[0] & 0x80) != 0 && file[0] != (byte) 0xef);
        byte[] packets = binary
                ? file
                : new ArmoredInputStream(new ByteArrayInputStream(file, start, file.length - start)).readAllBytes();
        return new BCPGInputStream(new ByteArrayInputStream(packets));
    }
}
