// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.MemoryToken;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fixture.RemoteClients;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.session.Session;

/** A token without key rules, so that only rights refuse anything, with a local user and a remote client. */
final class RemoteToken implements AutoCloseable {
    final MemoryToken token = new MemoryToken(Profile.COMPAT, ProfileRules::of);
    final HsmRuntime hsm = token.hsm();
    final Session user = token.session();
    final RemoteClients clients = new RemoteClients(hsm, token.officer());
    final Session client = clients.enrol("web", "web*");

    void allow(Right... rights) {
        clients.put("web", "web*", List.of(rights));
    }

    static Template.Builder stored(String label) {
        return Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
    }

    /** A readable AES key with every use. */
    long aes(Session session, Template.Builder template) {
        for (long flag : new long[] {
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_SIGN,
            Cka.CKA_VERIFY,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE,
            Cka.CKA_EXTRACTABLE
        }) {
            template.put(flag, true);
        }
        return hsm.keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        template.put(Cka.CKA_SENSITIVE, false)
                                .put(Cka.CKA_VALUE_LEN, 16)
                                .build());
    }

    long[] find(Session session, String label) {
        return hsm.objects().search(session, stored(label).build());
    }

    @Override
    public void close() {
        token.close();
    }
}
