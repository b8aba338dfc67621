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
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** The entry of the store that has a key's OpenPGP certificate (docs/spec/signed-files.md). Its name needs a login. */
public final class OpenPgpEntry {
    /** The domain of the digests that belong to certificates. */
    public static final String PURPOSE = "ferrohsm-approval-openpgp-v1";

    private OpenPgpEntry() {}

    /** It follows from the public key, so every copy of a key has the same. */
    public static String name(Session session, HsmObject key) {
        return name(session, key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    public static String name(Session session, byte[] publicKeyInfo) {
        return EntryKind.OPENPGP.entryName(
                PrivateRows.fingerprint(session.access().keys(), Digests.of(PURPOSE, publicKeyInfo)));
    }

    /** The entry that is there if the certificate in that entry has ever had a subkey in the token. */
    public static String subkeys(String primary) {
        return primary + "/subkeys";
    }

    /** The entry with a name that this class has returned. */
    static StoreEntry<byte[]> named(Session session, String name) {
        return EntryKind.OPENPGP.in(
                session.access().token(),
                name.substring(EntryKind.OPENPGP.entryName("").length()));
    }

    public static boolean exists(Session session, HsmObject key) {
        return OpenPgpKey.supports(KeyType.of(key.attributes())) && exists(session, name(session, key));
    }

    static boolean hasSubkeys(Session session, HsmObject key) {
        return OpenPgpKey.supports(KeyType.of(key.attributes())) && exists(session, subkeys(name(session, key)));
    }

    public static boolean exists(Session session, String entry) {
        return session.access().store().read(named(session, entry)::exists);
    }
}
