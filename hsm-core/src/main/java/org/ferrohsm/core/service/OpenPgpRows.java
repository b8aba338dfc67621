// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.Optional;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.StoreEntry;

/** Reads and writes the entries that {@link OpenPgpEntry} names. */
public record OpenPgpRows(Session session, SecureRandom random) {
    private static final long SUBKEY_FORMAT = 2;
    private static final EntryCodec<Row> CODEC = RowFields.codec(SUBKEY_FORMAT, Row::fields, Row::of);

    /** An entry has either a certificate, or the name of the entry that has it. */
    public record Row(byte[] encoded, Optional<String> primary) {
        public OpenPgpCertificate certificate() {
            return OpenPgpCertificate.stored(encoded);
        }

        /** A row with neither is the mark of {@link OpenPgpEntry#subkeys}, which is never read. */
        private RecordFields fields() {
            RecordFields fields = primary.isPresent() ? RowFields.begin(SUBKEY_FORMAT) : RowFields.begin();
            fields.put(2, encoded.length == 0 ? null : encoded);
            fields.put(3, primary.orElse(null));
            return fields;
        }

        private static Row of(RecordFields fields) {
            Optional<String> primary = Optional.ofNullable(fields.optionalText(3));
            return new Row(primary.isPresent() ? new byte[0] : fields.anyBytes(2), primary);
        }
    }

    public Optional<Row> read(StoreReader tx, String entry) {
        return entry(entry).get(tx, rows());
    }

    /** The certificate that a key belongs to, as its primary key or as a subkey. */
    public Optional<OpenPgpCertificate> certificateOf(StoreReader tx, HsmObject key) {
        return read(tx, OpenPgpEntry.name(session, key))
                .flatMap(row -> row.primary.isPresent() ? read(tx, row.primary.get()) : Optional.of(row))
                .map(Row::certificate);
    }

    public void put(StoreWriter tx, String entry, OpenPgpCertificate certificate) {
        entry(entry).put(tx, rows(), new Row(certificate.encoded(), Optional.empty()));
    }

    /** Makes a key a subkey of the certificate in the entry {@code primary}. */
    public void link(StoreWriter tx, HsmObject subkey, String primary) {
        entry(OpenPgpEntry.name(session, subkey)).put(tx, rows(), new Row(new byte[0], Optional.of(primary)));
        entry(OpenPgpEntry.subkeys(primary)).put(tx, rows(), new Row(new byte[0], Optional.empty()));
    }

    /**
     * Gives a recovered key its certificate. One that the store has stays as it is, because the approvers of a recovery do not read what
     * another copy would add. A subkey that it lacks has no certificate until a newer one is imported.
     */
    public void recover(StoreReader source, StoreWriter tx, HsmObject key) {
        String own = OpenPgpEntry.name(session, key);
        Optional<Row> found = read(source, own);
        if (found.isEmpty()) {
            return;
        }
        String primary = found.get().primary.orElse(own);
        boolean hasOwn = entry(own).exists(tx);
        if (!hasOwn) {
            entry(primary).copyIfAbsent(source, tx);
        }
        // The primary key has had subkeys, whether or not they come back.
        entry(OpenPgpEntry.subkeys(primary)).copyIfAbsent(source, tx);
        if (!hasOwn
                && !primary.equals(own)
                && read(tx, primary)
                        .filter(row -> row.primary.isEmpty())
                        .flatMap(
                                row -> row.certificate().keyFor(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)))
                        .isPresent()) {
            link(tx, key, primary);
        }
    }

    private StoreEntry<Row> entry(String name) {
        return OpenPgpEntry.named(session, name).as(CODEC);
    }

    private PrivateRows rows() {
        return new PrivateRows(session.access().keys(), random);
    }
}
