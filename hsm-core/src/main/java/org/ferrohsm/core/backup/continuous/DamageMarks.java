// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Marks damaged backup chains with an empty file, so that the store stops adding to them and begins a new chain. A mark
 * needs no authentication: it only causes a full backup, and whoever can write one could also corrupt the chain.
 */
public final class DamageMarks {
    /** The name of the file that marks a chain as damaged, in the chain's folder. */
    public static final String NAME = "damaged";

    /**
     * How many of the newest backup chains of each audit log are checked. Two can be in use, because increments
     * continue in the old chain while the next full backup is written.
     */
    private static final int IN_USE = 2;

    private DamageMarks() {}

    /**
     * Checks the hashes that link the files in the newest backup chains of each audit log, and marks each chain with a
     * broken link. Returns the folders of the marked chains.
     */
    public static List<String> addTo(Place place) throws IOException {
        List<String> marked = new ArrayList<>();
        for (String log : place.folders("")) {
            List<String> chains = place.folders(log + "/");
            for (String chain : chains.subList(Math.max(0, chains.size() - IN_USE), chains.size())) {
                String prefix = log + "/" + chain + "/";
                if (!isLinked(place, prefix)) {
                    place.add(prefix + NAME, new byte[0]);
                    marked.add(prefix);
                }
            }
        }
        return marked;
    }

    /**
     * Whether each increment's header has the hash of the file before it. No header covers the last file, but the
     * sender checks that one itself.
     */
    private static boolean isLinked(Place place, String prefix) throws IOException {
        MessageDigest digest = HostJce.sha256();
        for (Place.Item item : place.list(prefix)) {
            ChainFile file = ChainFile.parse(item.name()).orElse(null);
            if (file == null) {
                continue;
            }
            byte[] previous = digest.digest();
            try (InputStream in = new DigestInputStream(place.read(file.name()), digest)) {
                if (file.number() == 0) {
                    in.transferTo(OutputStream.nullOutputStream());
                } else if (!Arrays.equals(
                        previous,
                        Increment.header(Increment.bytes(in, file.name()), file.name())
                                .previous())) {
                    return false;
                }
            } catch (HsmException e) {
                return false;
            }
        }
        return true;
    }
}
