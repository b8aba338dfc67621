// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.ck.Ckm;

/**
 * Collects the first and last bytes of a file, to detect whether its signature would also be a valid signature of
 * something else, such as a certificate (docs/spec/signed-files.md). The web pages have the same logic in
 * {@code meaning.js}.
 */
public final class FileEnds extends OutputStream {
    private static final int START = 1 << 16;
    private static final int END = 10;
    private static final int TRAILER = 6;

    /** The suffix that {@code cert sign} gives the file of a certificate that is waiting for approval. */
    private static final String UNSIGNED = ".unsigned";

    /** The types of OpenPGP signatures on keys (RFC 9580 section 5.2.1). */
    private static final Set<Integer> ON_KEYS = Set.of(0x10, 0x11, 0x12, 0x13, 0x18, 0x19, 0x1f, 0x20, 0x28, 0x30);

    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private final ByteBuffer end = ByteBuffer.allocate(END);
    private long length;

    @Override
    public void write(int each) {
        write(new byte[] {(byte) each}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        start.write(bytes, offset, Math.min(count, START - start.size()));
        int fresh = Math.min(count, END);
        System.arraycopy(end.array(), fresh, end.array(), 0, END - fresh);
        System.arraycopy(bytes, offset + count - fresh, end.array(), END - fresh, fresh);
        length += count;
    }

    /**
     * Returns why a bare signature (one without a file format) of this file would also sign something else, or empty if
     * it would not. An unsigned certificate is accepted if its name ends with {@code .unsigned}, because whoever uses
     * that name means to issue a certificate.
     */
    public Optional<String> objection(String name, long mechanism) {
        if (isX509() && !name.endsWith(UNSIGNED)) {
            return Optional.of(
                    "the file is an unsigned certificate or revocation list, which its signature would issue. If you mean that,"
                            + " end its name with " + UNSIGNED);
        }
        return passesForOpenPgp(mechanism);
    }

    /**
     * Checks a file of a set of files, as {@link #objection} does for a single file. An unsigned certificate is always
     * refused.
     */
    public Optional<String> objectionInSet(SignatureFormat format, long mechanism) {
        if (isX509()) {
            return Optional.of(
                    "the file is an unsigned certificate or revocation list, which its signature would issue");
        }
        return format.isOpenPgp() ? Optional.empty() : passesForOpenPgp(mechanism);
    }

    /** Whether a signature of the file could issue a certificate or a revocation list. */
    public boolean isX509() {
        return UnsignedX509.resembles(start.toByteArray(), length);
    }

    private Optional<String> passesForOpenPgp(long mechanism) {
        if (hasTrailer() || isOldKeySignature()) {
            return Optional.of(
                    "the file ends with an OpenPGP trailer, so its signature would be an OpenPGP signature of something else");
        }
        return mechanism == Ckm.CKM_EDDSA && isLikeDigest()
                ? Optional.of(
                        "the file has the length of a digest, so its Ed25519 signature could be an OpenPGP signature of something else")
                : Optional.empty();
    }

    /**
     * Whether the file ends with an OpenPGP signature trailer: the version, 0xFF and the length of the hashed fields.
     * The length has eight bytes in version 5, and otherwise four (RFC 9580 section 5.2.4).
     */
    private boolean hasTrailer() {
        int version = end.get(END - TRAILER);
        return (version >= 4
                        && version <= 6
                        && end.get(END - TRAILER + 1) == -1
                        && Integer.toUnsignedLong(end.getInt(END - Integer.BYTES)) <= length)
                || (end.get(0) == 5 && end.get(1) == -1 && Long.compareUnsigned(end.getLong(2), length) <= 0);
    }

    /**
     * Whether the file looks like the input of a version 3 OpenPGP signature on a key. That input begins with 0x99, a
     * length and the key, and ends with only the signature's type and time.
     */
    private boolean isOldKeySignature() {
        byte[] first = start.toByteArray();
        return first.length > END
                && first[0] == (byte) 0x99
                && first[3] == 4
                && ON_KEYS.contains((int) end.get(END - 5));
    }

    /**
     * Whether the file could be a digest, which is what EdDSA signs in OpenPGP. A text of 48 or 64 bytes is not taken
     * for one, because nobody can find an input whose digest is so long and entirely printable.
     */
    private boolean isLikeDigest() {
        return length == 20
                || length == 28
                || length == 32
                || ((length == 48 || length == 64)
                        && !start.toString(ISO_8859_1).matches("[\\s\\p{Print}]*"));
    }
}
