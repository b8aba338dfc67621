// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;

/**
 * A full backup that is open for reading, and the method that writes one. Read the root keys, the rows and the audit
 * log in that order. The caller must already have checked with {@link Manifest#read} that the file is complete.
 */
public final class BackupFile implements AutoCloseable {
    private static final byte[] TITLE = "ferrohsm-backup 1\n".getBytes(US_ASCII);

    private final RootEntry seals;
    private final RootKey root;
    private final SecretBytes key;
    private final DataInputStream in;
    private final RowInput rows;

    private BackupFile(RootEntry seals, RootKey root, SecretBytes key, DataInputStream in) {
        this.seals = seals;
        this.root = root;
        this.key = key;
        this.in = in;
        this.rows = new RowInput(new SealedInput(in, key));
    }

    /**
     * Describes a backup that has been written, apart from its manifest.
     *
     * @param digest SHA-256 of all bytes that were written
     */
    public record Written(UUID id, BackupContents contents, byte[] digest) {}

    /** The start of the file, before the encrypted segments: the sealed root key and the backup's id. */
    record Header(byte[] root, UUID id) {
        void write(DataOutputStream out) throws IOException {
            out.write(TITLE);
            out.writeInt(root.length);
            out.write(root);
            out.writeLong(id.getMostSignificantBits());
            out.writeLong(id.getLeastSignificantBits());
        }

        static Header read(DataInputStream in, BackupSource source) throws IOException {
            if (!Arrays.equals(in.readNBytes(TITLE.length), TITLE)) {
                throw Fault.ARGUMENTS_BAD.because(
                        source.name() + " is not a backup written by `ferrohsm backup create`");
            }
            int length = in.readInt();
            if (length < 0 || length > RootEntry.MAX_LENGTH) {
                throw source.damaged("the header of the backup " + source.name() + " is damaged", null);
            }
            byte[] root = new byte[length];
            in.readFully(root);
            return new Header(root, new UUID(in.readLong(), in.readLong()));
        }
    }

    /**
     * Writes a backup, except for the {@link Manifest} at its end.
     *
     * @param tx the snapshot of the store to back up
     * @param log the audit log in that snapshot
     * @throws UncheckedIOException if {@code out} cannot be written
     */
    public static Written write(
            StoreReader tx, AuditSource log, RootKey root, SecureRandom random, OutputStream out, Progress progress) {
        MessageDigest digest = HostJce.sha256();
        DataOutputStream file =
                new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(out, digest), 1 << 16));
        Header header = new Header(RootKey.wrapped(tx), Identities.next(random));
        try (SecretBytes key = key(root, header.id)) {
            header.write(file);
            BackupContents contents;
            try (SealedOutput sealed = new SealedOutput(file, key, random)) {
                contents = new RowOutput(new BufferedOutputStream(sealed), progress).write(tx, log);
            }
            file.flush();
            return new Written(header.id, contents, digest.digest());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Opens a backup.
     *
     * @throws org.ferrohsm.core.fault.HsmException GENERAL_ERROR if the seal key is missing or another store's;
     *     ARGUMENTS_BAD if the file cannot be read
     */
    public static BackupFile open(Path file, SealKeySource seal) {
        return open(BackupSource.of(file), seal);
    }

    /** Opens a backup, and uses the name in {@code source} for it in error messages. */
    public static BackupFile open(BackupSource source, SealKeySource seal) {
        try {
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(source.file()), 1 << 16));
            boolean opened = false;
            try {
                Header header = Header.read(in, source);
                RootEntry seals = RootEntry.parse(header.root, source.name());
                RootKey root = seal.open(seals, source.name());
                opened = true;
                return new BackupFile(seals, root, key(root, header.id), in);
            } finally {
                if (!opened) {
                    in.close();
                }
            }
        } catch (IOException e) {
            throw source.unreadable(e);
        }
    }

    /** Reads only the sealed root key at the beginning of a backup. */
    public static RootEntry rootEntry(InputStream in, String name) throws IOException {
        return RootEntry.parse(
                Header.read(new DataInputStream(in), new BackupSource(Path.of(""), name, false)).root, name);
    }

    private static SecretBytes key(RootKey root, UUID id) {
        return Hkdf.key(
                root.key(RootLabel.BACKUP), Binding.of("ferrohsm backup file").with(id));
    }

    /** Returns the root keys of the store that was backed up. The caller has to close them. */
    public RootKeys keys() {
        return RootKeys.of(seals, root);
    }

    /** Passes every row to {@code sink}. Call it exactly once, before {@link #log}. */
    public void rows(RowSink sink) {
        try {
            rows.rows(sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the audit log that the backup contains. */
    public AuditSource log() {
        return rows;
    }

    @Override
    public void close() {
        root.close();
        key.close();
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
