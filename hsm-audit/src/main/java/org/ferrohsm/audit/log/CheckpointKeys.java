// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteAlgorithm;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteSigner;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The keys that sign a log's checkpoints: Ed25519, and ML-DSA-44 where an engine has it. They are made once, are sealed in
 * the store, and the log has a record of their public parts.
 */
public final class CheckpointKeys {
    /** The detail of the record that holds the Ed25519 key as text. */
    public static final String ED25519_DETAIL = "ed25519";

    /** The detail of the record that holds the SHA-256 of the ML-DSA-44 key's text. */
    public static final String ML_DSA_DETAIL = "ml-dsa-44-hash";

    static final StoreEntry<RecordFields> ENTRY = LogSealer.withFields(EntryKind.CHECKPOINT_KEYS.inStore());

    private final String origin;
    private final List<NoteSigner> signers;

    private CheckpointKeys(String origin, List<NoteSigner> signers) {
        this.origin = origin;
        this.signers = signers;
    }

    /** By what name a log's checkpoints go. */
    public static String origin(UUID log) {
        return "ferrohsm/audit/" + log;
    }

    static CheckpointKeys generate(Engines engines, UUID log) {
        List<NoteSigner> signers = new ArrayList<>();
        signers.add(NoteSigner.generate(engines, origin(log), NoteAlgorithm.ED25519));
        try {
            signers.add(NoteSigner.generate(engines, origin(log), NoteAlgorithm.ML_DSA_44_COSIGNATURE));
        } catch (HsmException e) {
            if (e.fault() != Fault.MECHANISM_INVALID) {
                throw e;
            }
        }
        return new CheckpointKeys(origin(log), signers);
    }

    /** The public keys. */
    List<NoteKey> publicKeys() {
        return signers.stream().map(NoteSigner::key).toList();
    }

    SignedNote sign(long size, byte[] root, long seconds) {
        Checkpoint checkpoint = new Checkpoint(origin, size, root);
        return new SignedNote(
                checkpoint.text(),
                signers.stream().map(signer -> signer.sign(checkpoint, seconds)).toList());
    }

    SignedNote sign(Checkpoint checkpoint, AnchorPointer pointer, long seconds) {
        return sign(checkpoint.size(), checkpoint.root(), seconds)
                .with(signers.stream()
                        .map(signer -> pointer.sign(signer, checkpoint, seconds))
                        .toList());
    }

    /** A record that names the public keys. */
    AuditEvent.Builder event(AuditAction action) {
        AuditEvent.Builder event = AuditEvent.of(action);
        for (NoteKey key : publicKeys()) {
            if (key.algorithm() == NoteAlgorithm.ED25519) {
                event.detail(ED25519_DETAIL, key.text());
            } else {
                event.detail(ML_DSA_DETAIL, hash(key));
            }
        }
        return event;
    }

    /** By what the log's record names an ML-DSA key. */
    public static String hash(NoteKey key) {
        return HexFormat.of().formatHex(HostJce.sha256().digest(key.text().getBytes(US_ASCII)));
    }

    void save(StoreWriter tx, LogSealer sealer) {
        RecordFields fields = new RecordFields();
        fields.put(1, 1);
        List<byte[]> secrets = new ArrayList<>();
        int field = 2;
        for (NoteSigner signer : signers) {
            byte[] secret;
            try (SecretBytes pkcs8 = signer.pkcs8()) {
                secret = pkcs8.use(byte[]::clone);
            }
            secrets.add(secret);
            fields.put(field++, signer.key().publicKey());
            fields.put(field++, secret);
        }
        ENTRY.put(tx, sealer, fields);
        secrets.forEach(secret -> Arrays.fill(secret, (byte) 0));
    }

    static Optional<CheckpointKeys> load(StoreReader tx, LogSealer sealer, Engines engines) {
        UUID log = sealer.log();
        return ENTRY.get(tx, sealer).map(fields -> {
            fields.number(1);
            List<NoteSigner> signers = new ArrayList<>();
            signers.add(signer(fields, 2, engines, log, NoteAlgorithm.ED25519));
            if (!fields.isEmpty()) {
                signers.add(signer(fields, 4, engines, log, NoteAlgorithm.ML_DSA_44_COSIGNATURE));
            }
            return new CheckpointKeys(origin(log), signers);
        });
    }

    private static NoteSigner signer(
            RecordFields fields, int field, Engines engines, UUID log, NoteAlgorithm algorithm) {
        NoteKey key = new NoteKey(origin(log), algorithm, fields.anyBytes(field));
        byte[] secret = fields.anyBytes(field + 1);
        try {
            return NoteSigner.of(engines, key, secret);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }
}
