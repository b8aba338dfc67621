// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.util.Arrays;
import javax.crypto.SecretKey;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.spec.EncapsulatedKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.token.Token;

/** What becomes of the secret that two parties have agreed on by encapsulation. */
interface SecretForm {
    /** How the secret is kept in the token. */
    Template template(Token token, Session session);

    /** The key that the sender gets, of that object. */
    EncapsulatedKey sent(Token token, Session session, long handle, byte[] encapsulation);

    /** The key that the receiver gets, of that object. */
    SecretKey received(Token token, Session session, long handle);

    /**
     * In clear where callers go on with the bytes ({@code Generic}, which is the KEM API's default, and TLS), else opaque.
     *
     * @param from where the key's bytes begin in the secret
     * @param to where they end
     * @throws UnsupportedOperationException for an opaque key of anything but the secret's first bytes
     */
    static SecretForm of(FerroKeySpec keeping, String algorithm, int from, int to) {
        if (algorithm.equals(KeyKind.GENERIC.algorithm()) || algorithm.equals(ClearSecret.TLS_ALGORITHM)) {
            return new Clear(algorithm, from, to);
        }
        if (from != 0) {
            throw new UnsupportedOperationException("an opaque key must start at offset 0 of the secret");
        }
        return new Opaque(keeping, KeyKind.ofSecret(algorithm), to);
    }

    /** A key that stays in the token. */
    record Opaque(FerroKeySpec keeping, KeyKind kind, int length) implements SecretForm {
        @Override
        public Template template(Token token, Session session) {
            return new KeyMaker(token, keeping)
                    .received(
                            session,
                            Cko.CKO_SECRET_KEY,
                            kind,
                            Template.builder().put(Cka.CKA_VALUE_LEN, length));
        }

        @Override
        public EncapsulatedKey sent(Token token, Session session, long handle, byte[] encapsulation) {
            return KeyReader.readEncapsulated(token, session, handle, encapsulation);
        }

        @Override
        public SecretKey received(Token token, Session session, long handle) {
            return (SecretKey) KeyReader.read(token, session, handle);
        }
    }

    /** A software key. */
    record Clear(String algorithm, int from, int to) implements SecretForm {
        @Override
        public Template template(Token token, Session session) {
            return ClearSecret.template().build();
        }

        @Override
        public EncapsulatedKey sent(Token token, Session session, long handle, byte[] encapsulation) {
            return key(session, handle, encapsulation);
        }

        @Override
        public SecretKey received(Token token, Session session, long handle) {
            return key(session, handle, new byte[0]);
        }

        private ClearEncapsulatedKey key(Session session, long handle, byte[] encapsulation) {
            byte[] secret = ClearSecret.take(session, handle);
            try {
                return new ClearEncapsulatedKey(secret, from, to, algorithm, encapsulation);
            } finally {
                Arrays.fill(secret, (byte) 0);
            }
        }
    }
}
