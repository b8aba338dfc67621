// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * An incremental backup: the rows that have changed since the previous file of its backup chain, and the new audit
 * records, all from one snapshot (docs/spec/backup.md). The reader must check the header against the previous file,
 * because this class does not.
 *
 * @param checkpoint the newest signed checkpoint of the audit log, if there is one
 * @param head the encoded head of the audit log after the last record
 */
public record Increment(
        Header header,
        List<Change> changes,
        List<AuditRow> records,
        @Nullable String checkpoint,
        byte[] head) {
    /** The largest allowed size of an increment's file. Larger changes are sent as a full backup. */
    public static final int MAX_BYTES = 64 << 20;

    private static final String KIND = "ferrohsm-increment ";
    private static final byte[] TITLE = (KIND + "1\n").getBytes(US_ASCII);
    private static final int HASH_LENGTH = 32;
    private static final int SALT_LENGTH = 32;
    private static final int HEADER_LENGTH = TITLE.length + 2 * 16 + HASH_LENGTH + 5 * Long.BYTES + SALT_LENGTH;

    /**
     * The header, which fixes the increment's position in its backup chain. It is not encrypted, but the encryption key
     * is derived from it, so a file with a changed header does not decrypt.
     *
     * @param backup the id of the chain's full backup
     * @param previous SHA-256 of the whole file before this one
     * @param millis when the snapshot was taken
     * @param endRecord the number of the first audit record that the increment does not contain
     * @param change the number of the last change note that the increment covers; a restore does not need it
     */
    public record Header(
            UUID log,
            UUID backup,
            long number,
            byte[] previous,
            long millis,
            long firstRecord,
            long endRecord,
            long change) {}

    /** Reads an increment's file into memory. Fails as soon as it has read more than {@link #MAX_BYTES}. */
    public static byte[] bytes(InputStream in, String name) throws IOException {
        byte[] file = in.readNBytes(MAX_BYTES + 1);
        if (file.length > MAX_BYTES) {
            throw invalid(name, "is larger than the limit of " + (MAX_BYTES >> 20) + " MiB");
        }
        return file;
    }

    /**
     * Parses the header from the first bytes of a file; the rest may be absent. The result is not authenticated until
     * {@link #open} has decrypted the file.
     */
    public static Header header(byte[] file, String name) {
        int compared = Math.min(file.length, TITLE.length);
        int differs = Arrays.mismatch(file, 0, compared, TITLE, 0, compared);
        if (differs >= 0) {
            throw invalid(
                    name,
                    differs < KIND.length()
                            ? "is some other kind of file"
                            : "has a format that this version does not know: use a newer one");
        }
        if (file.length < HEADER_LENGTH) {
            throw invalid(name, "is truncated");
        }
        ByteBuffer in = ByteBuffer.wrap(file).position(TITLE.length);
        UUID log = new UUID(in.getLong(), in.getLong());
        UUID backup = new UUID(in.getLong(), in.getLong());
        long number = in.getLong();
        byte[] previous = new byte[HASH_LENGTH];
        in.get(previous);
        return new Header(log, backup, number, previous, in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    /**
     * Decrypts an increment's file, and authenticates every byte of it.
     *
     * @param root the root key that was current when the chain's full backup was written
     * @throws HsmException DATA_INVALID if the file is not a valid increment, with a message that says why
     */
    public static Increment open(byte[] file, String name, RootKey root) {
        Header header = header(file, name);
        DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(file, HEADER_LENGTH, file.length - HEADER_LENGTH));
        byte[] plain;
        try (SecretBytes key = key(root, Arrays.copyOf(file, HEADER_LENGTH))) {
            plain = new SealedInput(in, key).readAllBytes();
            if (in.read() >= 0) {
                throw new IOException("it goes on after its last segment");
            }
        } catch (EOFException e) {
            throw invalid(name, "is truncated");
        } catch (IOException | HsmException e) {
            throw invalid(name, "has been changed or damaged, or belongs to another store");
        }
        return parse(header, plain, name);
    }

    /** Parses the rows and audit records in the decrypted segments, and checks them against the header. */
    static Increment parse(Header header, byte[] plain, String name) {
        InputStream in = new ByteArrayInputStream(plain);
        RowInput rows = new RowInput(in);
        List<Change> changes = new ArrayList<>();
        List<AuditRow> records = new ArrayList<>();
        try {
            rows.changes(changes::add);
            for (AuditRow row = rows.next(); row != null; row = rows.next()) {
                if (row.seq() != header.firstRecord + records.size()) {
                    throw new IOException("its records are out of order");
                }
                records.add(row);
            }
            if (in.read() >= 0
                    || !header.log.equals(rows.claimedLog())
                    || header.firstRecord + records.size() != header.endRecord) {
                throw new IOException("its rows do not match its header");
            }
        } catch (IOException | UncheckedIOException e) {
            throw Fault.DATA_INVALID.because("the increment " + name + " has malformed rows", e);
        }
        return new Increment(
                header,
                changes,
                records,
                rows.checkpoint(),
                Objects.requireNonNull(rows.end().head()));
    }

    /** Encrypts the increment and returns its file. The caller must not send one that exceeds {@link #MAX_BYTES}. */
    public byte[] seal(RootKey root, SecureRandom random) {
        // The salt gives each file its own key, even if two nodes write the same increment number at once.
        byte[] salt = new byte[SALT_LENGTH];
        random.nextBytes(salt);
        byte[] start = ByteBuffer.allocate(HEADER_LENGTH)
                .put(TITLE)
                .put(RecordFields.bytes(header.log))
                .put(RecordFields.bytes(header.backup))
                .putLong(header.number)
                .put(header.previous)
                .putLong(header.millis)
                .putLong(header.firstRecord)
                .putLong(header.endRecord)
                .putLong(header.change)
                .put(salt)
                .array();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(start);
        try (SecretBytes key = key(root, start);
                SealedOutput sealed = new SealedOutput(file, key, random)) {
            new RowOutput(sealed, (done, total) -> {}).write(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    private static SecretBytes key(RootKey root, byte[] header) {
        return Hkdf.key(
                root.key(RootLabel.BACKUP),
                Binding.of("ferrohsm backup increment").with(header));
    }

    private static HsmException invalid(String name, String what) {
        return Fault.DATA_INVALID.because("the increment " + name + " " + what);
    }
}
