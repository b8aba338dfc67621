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
 * Tells a store that a reader has found one of its chains damaged, so that it saves no more keys there. A mark needs no authentication:
 * it only causes a full backup, and whoever can write one could also spoil the chain.
 */
public final class DamageMarks {
    /** The name of the mark in a chain's folder. */
    public static final String NAME = "damaged";

    /** How many of a log's newest chains are read. Increments go on in one while the next begins. */
    private static final int IN_USE = 2;

    private DamageMarks() {}

    /** Marks the newest chains of each log in which a file is not the one that the next file names. Returns their folders. */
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

    /** The sender itself notices a change of the last file. */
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
