// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;

/** The entry of the store that has a key's OpenPGP certificate (docs/spec/signed-files.md). Its name needs a login. */
public final class OpenPgpEntry {
    /** The domain of the digests that belong to certificates. */
    public static final String PURPOSE = "ferrohsm-approval-openpgp-v1";

    private OpenPgpEntry() {}

    /** It follows from the public key, so every copy of a key has the same. */
    public static String name(Session session, HsmObject key) {
        byte[] digest = Digests.of(PURPOSE, key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
        return "openpgp/" + PrivateRows.fingerprint(session.access().keys(), digest);
    }

    public static boolean exists(Session session, HsmObject key) {
        if (!OpenPgpKey.supports(KeyType.of(key.attributes()))) {
            return false;
        }
        String name = name(session, key);
        return session.access()
                .store()
                .read(tx -> tx.entry(session.access().token(), name).isPresent());
    }
}
