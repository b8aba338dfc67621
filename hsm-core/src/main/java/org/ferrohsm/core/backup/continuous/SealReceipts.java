// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.token.SafeSeals;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * The names of two empty files in a backup place, by which a store learns that a copy of one of its seals has opened a
 * backup. The store writes the request, and {@code backup verify} writes the receipt, from any machine. Both names are
 * MACs under the root key, so write access to the place is not enough to forge a receipt.
 *
 * @param request the name of the file with which the store asks for the seal to be verified
 * @param receipt the name of the file that confirms the verification
 */
public record SealReceipts(SealSlot seal, String request, String receipt) {
    private static final String FOLDER = "verified/";

    public static SealReceipts of(SealSlot seal, RootKey root) {
        return new SealReceipts(seal, name(seal, root, "request"), name(seal, root, "receipt"));
    }

    private static String name(SealSlot seal, RootKey root, String kind) {
        byte[] mac =
                root.mac(Binding.of("ferrohsm seal " + kind), seal.fingerprint().getBytes(StandardCharsets.US_ASCII));
        return FOLDER + HexFormat.of().formatHex(mac, 0, 16) + "." + kind;
    }

    /** Lists the names of the requests and receipts in a backup place. */
    public static List<String> in(Place place) throws PlaceException {
        return place.list(FOLDER).stream().map(Place.Item::name).toList();
    }

    /**
     * Marks each unverified seal as verified if the place has its receipt, and otherwise writes its request. A failure
     * is only logged, and does not stop backups.
     */
    static void exchange(SenderParts parts, Place place) {
        String work = "looking for verified seals in " + place.name();
        try {
            List<SealReceipts> open = parts.store()
                    .read(tx -> SafeSeals.unverified(tx).stream()
                            .map(seal -> of(seal, parts.keys().get().current()))
                            .toList());
            List<String> files = open.isEmpty() ? List.of() : in(place);
            for (SealReceipts each : open) {
                if (files.contains(each.receipt)) {
                    parts.store().write(tx -> {
                        SafeSeals.verified(tx, each.seal);
                        return true;
                    });
                } else if (!files.contains(each.request)) {
                    place.add(each.request, new byte[0]);
                }
            }
            parts.failures().succeeded(work);
        } catch (PlaceException | HsmException e) {
            parts.failures().failed(work, e);
        }
    }
}
