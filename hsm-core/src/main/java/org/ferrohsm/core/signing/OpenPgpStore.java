// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.admin.NamedKeyOperations.OpenPgpExpiry;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.service.OpenPgpEntry;
import org.ferrohsm.core.service.OpenPgpRows;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.OpenPgpExpiries;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The OpenPGP certificates of a token, as one session sees them (docs/spec/signed-files.md). Each is stored under its primary key, even
 * if that is offline, and the entry of a subkey names that entry. All go by the public key, so they stay through renaming and the
 * trash, and are there again when a destroyed key is imported.
 */
record OpenPgpStore(NamedKeys named, Session session) {
    /** The certificate that a key belongs to, as its primary key or as a subkey. */
    Optional<OpenPgpCertificate> of(HsmObject key) {
        return read(tx -> of(tx, key));
    }

    Optional<OpenPgpCertificate> of(StoreReader tx, HsmObject key) {
        return rows().certificateOf(tx, key);
    }

    /** What is stored for the same public key. Its fingerprint differs if it has another creation time. */
    Optional<OpenPgpCertificate> of(OpenPgpKey primary) {
        return read(tx -> of(tx, primary));
    }

    Optional<OpenPgpCertificate> of(StoreReader tx, OpenPgpKey primary) {
        return rows().read(tx, name(primary)).map(row -> {
            if (row.primary().isPresent()) {
                throw Fault.DATA_INVALID.because("the primary key " + primary.fingerprint()
                        + " is a subkey of another OpenPGP certificate in this token");
            }
            return row.certificate();
        });
    }

    boolean hasSubkeys(OpenPgpKey primary) {
        return OpenPgpEntry.exists(session, OpenPgpEntry.subkeys(name(primary)));
    }

    /** The token's private keys for one key of a certificate, even those that the session may not use. */
    List<HsmObject> objects(OpenPgpKey key) {
        return OpenPgpKey.supports(key.type())
                ? new KeyLookup(named, session).privateKeys(key.publicKeyInfo())
                : List.of();
    }

    /** One of them that the session sees, and that is active if any is. */
    Optional<HsmObject> usable(OpenPgpKey key) {
        return objects(key).stream()
                .filter(session.access().confinement()::sees)
                .min(Comparator.comparing(each -> state(each) != KeyState.ACTIVE));
    }

    /** The same if it has been given that certificate. Whoever has a subkey's secret can import it, and that needs no approval. */
    Optional<HsmObject> member(OpenPgpCertificate certificate, OpenPgpKey key) {
        return usable(key)
                .filter(each -> of(each).filter(own -> own.key().equals(certificate.key()))
                        .isPresent());
    }

    KeyState state(HsmObject key) {
        return named.states().of(token(), key).state();
    }

    void put(StoreWriter tx, OpenPgpCertificate certificate) {
        rows().put(tx, name(certificate.key()), certificate);
    }

    /** Makes a key of the token a subkey of a stored certificate. */
    void link(StoreWriter tx, HsmObject subkey, OpenPgpKey primary) {
        rows().link(tx, subkey, name(primary));
    }

    /** Repeats a key's expiry for monitoring. */
    void watch(StoreWriter tx, HsmObject key, KeyState state) {
        OpenPgpExpiries.put(tx, token(), key.id(), state, of(tx, key).flatMap(each -> expiry(each, key)));
    }

    /** The same for a certificate that release 1.0.0 has stored, or a key that has come after its certificate. */
    void watch(HsmObject key, OpenPgpCertificate certificate) {
        KeyState state = state(key);
        if (!read(tx -> OpenPgpExpiries.has(tx, token(), key.id(), state, expiry(certificate, key)))) {
            named.governance().performUngoverned(tx -> {
                watch(tx, key, state);
                return List.of();
            });
        }
    }

    private static Optional<OpenPgpExpiry> expiry(OpenPgpCertificate certificate, HsmObject key) {
        return certificate
                .keyFor(publicKey(key))
                .filter(member -> !certificate.isRevoked(member) && !certificate.isRevoked(certificate.key()))
                .flatMap(certificate::expires)
                .map(end -> new OpenPgpExpiry(certificate.key().fingerprint(), end.getEpochSecond()));
    }

    static byte[] publicKey(HsmObject key) {
        return key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    private String name(OpenPgpKey key) {
        return OpenPgpEntry.name(session, key.publicKeyInfo());
    }

    private <T> T read(Function<StoreReader, T> work) {
        return session.access().store().read(work);
    }

    private OpenPgpRows rows() {
        return new OpenPgpRows(session, named.random());
    }

    private UUID token() {
        return session.access().token();
    }
}
