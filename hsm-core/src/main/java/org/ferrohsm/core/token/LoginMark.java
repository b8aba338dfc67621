// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/**
 * An entry for each holder of a PIN, which tells all processes that their logins have ended. The SO changes it with the PIN, and a
 * login lasts while it is unchanged. Anybody else who changes it only ends logins.
 */
public final class LoginMark {
    private static final int LENGTH = 16;
    private static final byte[] FIRST = new byte[0];

    private LoginMark() {}

    public static byte[] of(StoreReader tx, UUID token, Holder holder) {
        return EntryKind.LOGIN_MARK.in(token, id(holder)).get(tx).orElse(FIRST);
    }

    /** Ends each login of the holder. */
    public static void change(StoreWriter tx, UUID token, Holder holder, SecureRandom random) {
        byte[] next = new byte[LENGTH];
        random.nextBytes(next);
        EntryKind.LOGIN_MARK.in(token, id(holder)).put(tx, next);
    }

    /** Whether an entry is the mark of somebody who can have a PIN. The logins of clients have a colon, and no user's name has one. */
    static boolean isOfPin(UUID token, String entry) {
        return EntryKind.of(token, entry).equals(Optional.of(EntryKind.LOGIN_MARK)) && !entry.contains(":");
    }

    /** The mark that follows two different ones. It equals neither, so a merge never returns to an earlier mark. */
    static byte[] after(byte[] one, byte[] other) {
        MessageDigest digest = HostJce.sha256();
        digest.update(one);
        return Arrays.copyOf(digest.digest(other), LENGTH);
    }

    static String name(Holder holder) {
        return EntryKind.LOGIN_MARK.entryName(id(holder));
    }

    /** What stands for a holder in the names of entries. */
    static String id(Holder holder) {
        return holder.role().name().toLowerCase(Locale.ROOT) + "/" + holder.name();
    }
}
