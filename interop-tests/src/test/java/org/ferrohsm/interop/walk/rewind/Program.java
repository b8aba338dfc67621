// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.rewind;

import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** A program that stays logged in at one node, and so signs under a lease that writes no record. */
final class Program implements AutoCloseable {
    private final Cryptoki cryptoki;
    private final Session session;

    Program(Node node) {
        cryptoki = node.connect();
        session = cryptoki.open(0);
        session.login(TestTokens.pin(Node.PIN));
    }

    long generate(String label) {
        return session.generate(
                MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_LABEL, AttributeValue.of(label))
                        .put(Cka.CKA_SIGN, true)
                        .put(Cka.CKA_VALUE_LEN, 32L)
                        .build());
    }

    long copyToSession(long key, String label) {
        return session.copy(
                key,
                Template.builder()
                        .put(Cka.CKA_TOKEN, false)
                        .put(Cka.CKA_LABEL, label)
                        .build());
    }

    Answer sign(String label) {
        return Answer.of(() -> {
            long[] found = session.search(Template.builder()
                    .put(Cka.CKA_LABEL, AttributeValue.of(label))
                    .build());
            if (found.length == 0) {
                throw Fault.KEY_HANDLE_INVALID.because("there is no key " + label);
            }
            session.signInit(MechanismCall.of(Ckm.CKM_SHA256_HMAC), found[0]);
            session.signUpdate(new byte[32]);
            return session.signFinal();
        });
    }

    @Override
    public void close() {
        cryptoki.close();
    }
}
