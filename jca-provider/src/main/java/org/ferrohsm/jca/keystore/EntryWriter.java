// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.ObjectAttributes;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.token.Token;

/** Makes and destroys the objects that a token's entries are made of. */
final class EntryWriter {
    private static final byte[] NO_ID = new byte[0];

    private final Token token;
    private final CertificateShelf certificates = new CertificateShelf();

    EntryWriter(Token token) {
        this.token = token;
    }

    /** Stores an entry: a lasting key is renamed, a session key copied. */
    void put(String alias, NewEntry entry) throws KeyStoreException, InvalidKeyException, CertificateEncodingException {
        OpaqueKey key = entry.newKey();
        if (key == null) {
            putCertificate(alias, entry.certificates().get(0));
        } else {
            putKey(alias, key, entry.certificates());
        }
    }

    /** Puts a key under an alias: one of the token is renamed, a session key copied, a software key imported. */
    void putKey(String alias, Key key, List<X509Certificate> chain)
            throws KeyStoreException, InvalidKeyException, CertificateEncodingException {
        String kept = keep(alias, key);
        if (chain.isEmpty()) {
            return;
        }
        Session session = token.borrow();
        try {
            putChain(session, alias, id(session, kept), chain);
        } finally {
            token.giveBack(session);
        }
    }

    /** Puts a certificate for itself under an alias. */
    void putCertificate(String alias, X509Certificate certificate) throws CertificateEncodingException {
        Session session = token.borrow();
        try {
            certificates.store(session, certificate, NO_ID, alias);
        } finally {
            token.giveBack(session);
        }
    }

    /** Destroys an object and, with the last private key of a pair, its public key. Ignores objects that are already gone. */
    void destroy(Item item) {
        token.call(session -> {
            destroyAll(session, Template.builder().put(Cka.CKA_UNIQUE_ID, item.uniqueId()));
            if (item.objectClass() == Cko.CKO_PRIVATE_KEY
                    && !item.id().isEmpty()
                    && session.search(ofPair(Cko.CKO_PRIVATE_KEY, item).build()).length == 0) {
                destroyAll(session, ofPair(Cko.CKO_PUBLIC_KEY, item));
            }
            return true;
        });
    }

    /** An opaque key for one that is to be stored later: a software key becomes a session key. */
    OpaqueKey opaque(Key key) throws InvalidKeyException, KeyStoreException {
        if (key instanceof OpaqueKey opaque) {
            requireOwn(opaque);
            return opaque;
        }
        return new KeyMaker(token, KeyMaker.sessionKey()).importKey(key);
    }

    private void requireOwn(OpaqueKey key) throws KeyStoreException {
        if (key.reference().token() != token) {
            throw new KeyStoreException("the key is in another token, or belongs to another login");
        }
    }

    private static void destroyAll(Session session, Template.Builder wanted) {
        for (long handle : session.search(wanted.build())) {
            session.destroy(handle);
        }
    }

    private static Template.Builder ofPair(long objectClass, Item half) {
        return Template.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_ID, HexFormat.of().parseHex(half.id()));
    }

    /** CKA_UNIQUE_ID of the key as it stays in the token. */
    private String keep(String alias, Key key) throws InvalidKeyException, KeyStoreException {
        if (key instanceof OpaqueKey opaque) {
            requireOwn(opaque);
            return token.call(session -> keepOpaque(session, alias, opaque));
        }
        OpaqueKey imported =
                new KeyMaker(token, FerroKeySpec.builder().label(alias).build()).importKey(key);
        return imported.reference().uniqueId();
    }

    private String keepOpaque(Session session, String alias, OpaqueKey key) {
        Template name = Template.builder().put(Cka.CKA_LABEL, alias).build();
        if (key.reference().isLasting()) {
            return key.reference().with(session, handle -> {
                session.change(handle, name);
                return key.reference().uniqueId();
            });
        }
        Template lasting = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, alias)
                .build();
        long copy = key.reference().with(session, handle -> session.copy(handle, lasting));
        if (key instanceof PrivateKey) {
            new KeyMaker(token, FerroKeySpec.builder().label(alias).build()).createPublicOf(session, copy);
        }
        return ObjectAttributes.read(session, copy, Cka.CKA_UNIQUE_ID).text(Cka.CKA_UNIQUE_ID);
    }

    /** CKA_ID, which pairs a key with its certificate. */
    private static byte[] id(Session session, String uniqueId) throws KeyStoreException {
        long[] found = session.search(
                Template.builder().put(Cka.CKA_UNIQUE_ID, uniqueId).build());
        if (found.length != 1) {
            throw new KeyStoreException("the key was deleted while it was being stored");
        }
        byte[] id = ObjectAttributes.read(session, found[0], Cka.CKA_ID).bytes(Cka.CKA_ID);
        if (id.length == 0) {
            throw new KeyStoreException("the key has no CKA_ID to pair it with a certificate");
        }
        return id;
    }

    /** The first certificate goes with the key; the others are kept once, whoever's chain they are in. */
    private void putChain(Session session, String alias, byte[] keyId, List<X509Certificate> chain)
            throws CertificateEncodingException {
        certificates.store(session, chain.get(0), keyId, alias);
        for (X509Certificate issuer : chain.subList(1, chain.size())) {
            if (certificates.find(session, issuer).length == 0) {
                certificates.store(session, issuer, NO_ID, "");
            }
        }
    }
}
