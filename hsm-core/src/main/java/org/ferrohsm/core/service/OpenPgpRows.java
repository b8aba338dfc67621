// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** Reads and writes the entries that {@link OpenPgpEntry} names. */
public record OpenPgpRows(Session session, SecureRandom random) {
    private static final long SUBKEY_FORMAT = 2;

    /** An entry has either a certificate, or the name of the entry that has it. */
    public record Row(byte[] encoded, Optional<String> primary) {
        public OpenPgpCertificate certificate() {
            return OpenPgpCertificate.stored(encoded);
        }
    }

    public Optional<Row> read(StoreReader tx, String entry) {
        return tx.entry(token(), entry)
                .map(value -> RowFields.decode(rows().open(entry, value), SUBKEY_FORMAT, fields -> {
                    Optional<String> primary = Optional.ofNullable(fields.optionalText(3));
                    return new Row(primary.isPresent() ? new byte[0] : fields.anyBytes(2), primary);
                }));
    }

    public void put(StoreWriter tx, String entry, OpenPgpCertificate certificate) {
        RecordFields row = RowFields.begin();
        row.put(2, certificate.encoded());
        put(tx, entry, row);
    }

    /** Makes a key a subkey of the certificate in the entry {@code primary}. */
    public void link(StoreWriter tx, HsmObject subkey, String primary) {
        RecordFields row = RowFields.begin(SUBKEY_FORMAT);
        row.put(3, primary);
        put(tx, OpenPgpEntry.name(session, subkey), row);
        put(tx, OpenPgpEntry.subkeys(primary), RowFields.begin());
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
        boolean hasOwn = tx.entry(token(), own).isPresent();
        if (!hasOwn) {
            copy(source, tx, primary);
        }
        // The primary key has had subkeys, whether or not they come back.
        copy(source, tx, OpenPgpEntry.subkeys(primary));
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

    private void copy(StoreReader source, StoreWriter tx, String entry) {
        if (tx.entry(token(), entry).isEmpty()) {
            source.entry(token(), entry).ifPresent(value -> tx.putEntry(token(), entry, value));
        }
    }

    private void put(StoreWriter tx, String entry, RecordFields row) {
        tx.putEntry(token(), entry, rows().seal(entry, CborWriter.encode(row.dictionary())));
    }

    private PrivateRows rows() {
        return new PrivateRows(session.access().keys(), random);
    }

    private UUID token() {
        return session.access().token();
    }
}
