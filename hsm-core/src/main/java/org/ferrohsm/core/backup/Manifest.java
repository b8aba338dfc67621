// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.InclusionProof;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.verify.ProofService;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.primitive.HostJce;
import org.jspecify.annotations.Nullable;

/**
 * The trailer of a full backup: the audit record of the backup, with a proof that a signed checkpoint of the audit log
 * includes that record. Reading it needs no key, and checks that the file has the hash that the record states.
 *
 * @param proof the text of the inclusion proof; only {@link #unsigned} checks its signatures
 * @param record the audit record of the backup
 */
public record Manifest(String proof, AuditRecord record) {
    private static final int MAX_PROOF = 1 << 18;
    private static final String ID = "backup";
    private static final String TOKENS = "tokens";
    private static final String OBJECTS = "objects";
    private static final String RECORDS = "records";

    /** Adds a backup's hash, id and counts to the audit event that records it. */
    public static AuditEvent.Builder event(AuditEvent.Builder event, BackupFile.Written written) {
        return event.requestHash(written.digest())
                .detail(ID, written.id().toString())
                .detail(TOKENS, written.contents().tokens())
                .detail(OBJECTS, written.contents().objects())
                .detail(RECORDS, written.contents().records());
    }

    /**
     * Reads a backup to its end, checks its hash and the inclusion proof, and returns its manifest.
     *
     * @throws HsmException ARGUMENTS_BAD if the file cannot be read or is not a backup; DATA_INVALID if it has been
     *     changed or truncated
     */
    public static Manifest read(Path file, Progress progress) {
        return read(BackupSource.of(file), progress);
    }

    /** Reads and checks a backup, and uses the name in {@code source} for it in error messages. */
    public static Manifest read(BackupSource source, Progress progress) {
        MessageDigest digest = HostJce.sha256();
        try (InputStream whole = new Counted(Files.newInputStream(source.file()), Files.size(source.file()), progress);
                DataInputStream in =
                        new DataInputStream(new DigestInputStream(new BufferedInputStream(whole, 1 << 16), digest))) {
            BackupFile.Header.read(in, source);
            while (SealedInput.Segment.read(in).kind() != SealedOutput.LAST) {
                // The segments only have to pass through the digest.
            }
            byte[] found = digest.digest();
            String proof = new String(in.readNBytes(MAX_PROOF + 1), StandardCharsets.UTF_8);
            return of(source, found, proof);
        } catch (EOFException e) {
            throw source.damaged("the backup " + source.name() + " is truncated", e);
        } catch (IOException e) {
            throw source.unreadable(e);
        }
    }

    private static Manifest of(BackupSource source, byte[] digest, String text) {
        try {
            InclusionProof proof = InclusionProof.parse(text);
            AuditRecord record = AuditRecord.parse(proof.leaf());
            String origin = Checkpoint.parse(proof.checkpoint().text()).origin();
            if (record.event().is(AuditAction.BACKUP)
                    && record.seq() == proof.index()
                    && origin.equals(Checkpoints.origin(record.log()))
                    && Arrays.equals(record.event().requestHash(), digest)
                    && proof.isRight()) {
                return new Manifest(text, record);
            }
        } catch (NoteException | CborException e) {
            throw changed(source, e);
        }
        throw changed(source, null);
    }

    private static HsmException changed(BackupSource source, @Nullable Exception cause) {
        return source.damaged("the backup " + source.name() + " has been changed or damaged", cause);
    }

    /**
     * Verifies the signatures of the checkpoint in the proof.
     *
     * @param keys the audit log's public keys; empty if they are not available
     * @return null if these keys signed it, or advice for the user if there are no keys to check with
     * @throws HsmException DATA_INVALID if these keys did not sign it
     */
    public @Nullable String unsigned(String name, List<NoteKey> keys) {
        if (keys.isEmpty()) {
            return "give the log's keys with --checkpoint-keys";
        }
        ProofService.Result signed = ProofService.check(proof, keys);
        if (signed.verdict() != ProofService.Verdict.RIGHT) {
            throw Fault.DATA_INVALID.because(
                    "the backup " + name + " was not made by the store that these keys belong to: " + signed.detail());
        }
        return null;
    }

    /** Returns the backup's id. */
    public UUID id() {
        return UUID.fromString(record.event().text(ID).orElseThrow());
    }

    /** Returns when the backup was made, by the clock of the machine that made it. */
    public Instant madeAt() {
        return Instant.ofEpochMilli(record.wallMillis());
    }

    /** Returns the numbers of tokens, objects and audit records in the backup. */
    public BackupContents contents() {
        return new BackupContents(number(TOKENS), number(OBJECTS), number(RECORDS));
    }

    private long number(String name) {
        return record.event().number(name).orElse(0);
    }

    /** A stream that reports the number of bytes read so far to a {@link Progress}. */
    private static final class Counted extends FilterInputStream {
        private final long size;
        private final Progress progress;
        private long count;

        Counted(InputStream in, long size, Progress progress) {
            super(in);
            this.size = size;
            this.progress = progress;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = in.read(bytes, offset, length);
            count += Math.max(0, read);
            progress.at(count, size);
            return read;
        }
    }
}
