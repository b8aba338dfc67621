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

    private static final String PREFIX = "openpgp/";

    private OpenPgpEntry() {}

    /** It follows from the public key, so every copy of a key has the same. */
    public static String name(Session session, HsmObject key) {
        return name(session, key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    public static String name(Session session, byte[] publicKeyInfo) {
        return PREFIX + PrivateRows.fingerprint(session.access().keys(), Digests.of(PURPOSE, publicKeyInfo));
    }

    /** The entry that is there if the certificate in that entry has ever had a subkey in the token. */
    public static String subkeys(String primary) {
        return primary + "/subkeys";
    }

    public static boolean isOne(String entry) {
        return entry.startsWith(PREFIX);
    }

    public static boolean exists(Session session, HsmObject key) {
        return OpenPgpKey.supports(KeyType.of(key.attributes())) && exists(session, name(session, key));
    }

    static boolean hasSubkeys(Session session, HsmObject key) {
        return OpenPgpKey.supports(KeyType.of(key.attributes())) && exists(session, subkeys(name(session, key)));
    }

    private static boolean exists(Session session, String entry) {
        return session.access()
                .store()
                .read(tx -> tx.entry(session.access().token(), entry).isPresent());
    }
}
