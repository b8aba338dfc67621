// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.List;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Checks that a backup place still has the files that the store has sent to it. If a backup chain fails a check, the
 * check marks it as damaged in the store, so that the sender begins a new chain.
 */
final class ChainCheck {
    private static final int PART = 1 << 13;

    private final Place place;
    private final PlaceRows rows;
    private volatile boolean isKnownUnlocked;

    ChainCheck(Place place, PlaceRows rows) {
        this.place = place;
        this.rows = rows;
    }

    /** Fails if the place has object lock, which would prevent erasing a co-signer's old key shares. */
    void requireUnlocked() throws PlaceException {
        isKnownUnlocked = !place.isLocked();
        if (!isKnownUnlocked) {
            throw Fault.ACTION_PROHIBITED.because("the place " + place.name()
                    + " has object lock, but a co-signer's old shares must be erased: set backup.to to a place"
                    + " without it");
        }
    }

    boolean isKnownUnlocked() {
        return isKnownUnlocked;
    }

    /**
     * Checks the end of the chain before an increment is added, at a cost that does not grow with the chain. The last
     * increment must have the expected hash, and the chain must have no damage mark. A chain without increments is only
     * checked with {@link #isListed}.
     */
    boolean hasEnd(Chain chain) throws IOException {
        Chain.End end = chain.end();
        return end.number() == 0
                ? isListed(chain)
                : isIntact(chain, end.number(), end.file()) && (!isMarked(chain) || isListed(chain));
    }

    private boolean isMarked(Chain chain) {
        try {
            place.read(chain.prefix() + DamageMarks.NAME).close();
            return true;
        } catch (IOException e) {
            // Usually there is no mark. If there is one that cannot be read, the next listing finds it.
            return false;
        }
    }

    /** Checks that the place lists all files of the chain with the expected total size, and no damage mark. */
    boolean isListed(Chain chain) throws IOException {
        List<Place.Item> all = place.list(chain.prefix());
        if (all.stream().anyMatch(item -> item.name().equals(chain.prefix() + DamageMarks.NAME))) {
            rows.damaged(chain, "the chain " + chain.prefix() + " has failed `ferrohsm backup verify`");
            return false;
        }
        List<Place.Item> items = all.stream()
                .filter(item -> ChainFile.parse(item.name())
                        .filter(file -> file.number() <= chain.end().number())
                        .isPresent())
                .toList();
        if (items.size() == chain.end().number() + 1
                && items.stream().mapToLong(Place.Item::size).sum()
                        == chain.end().bytes()) {
            return true;
        }
        rows.damaged(chain, "files of the chain " + chain.prefix() + " are missing or have another size");
        return false;
    }

    /**
     * Reads the whole chain back and checks the hash of every file, from the last increment to the full backup.
     *
     * @param beforeEach runs before each increment is read, and may cancel the check by throwing
     */
    boolean isWhole(Chain chain, Runnable beforeEach) throws IOException {
        Digest expected = chain.end().file();
        for (long number = chain.end().number(); number > 0; number--) {
            beforeEach.run();
            String name = chain.file(number).name();
            byte[] file;
            try (InputStream in = place.read(name)) {
                file = in.readNBytes(Increment.MAX_BYTES + 1);
            } catch (IOException e) {
                return missing(chain, name, e);
            }
            if (!Digest.of(file).equals(expected)) {
                return changed(chain, name);
            }
            expected = Digest.wrap(Increment.header(file, name).previous());
        }
        return isIntact(chain, 0, expected);
    }

    private boolean isIntact(Chain chain, long number, Digest expected) throws IOException {
        String name = chain.file(number).name();
        MessageDigest digest = HostJce.sha256();
        long left = number == 0 ? chain.start().bytes() : Increment.MAX_BYTES;
        try (InputStream in = place.read(name)) {
            byte[] part = new byte[PART];
            for (int read = in.read(part); read >= 0 && left >= 0; read = in.read(part)) {
                digest.update(part, 0, read);
                left -= read;
            }
        } catch (IOException e) {
            return missing(chain, name, e);
        }
        return Digest.wrap(digest.digest()).equals(expected) || changed(chain, name);
    }

    /**
     * Handles a failed read. If the file is missing, or still unreadable although the place works, it marks the chain
     * as damaged and returns false. If the place is failing or the error was transient, it throws.
     */
    private boolean missing(Chain chain, String name, IOException failure) throws IOException {
        if (failure instanceof PlaceException known && known.kind() == PlaceException.Kind.NO_SUCH_FILE) {
            rows.damaged(chain, "the file " + name + " is missing");
            return false;
        }
        place.probe();
        try (InputStream in = place.read(name)) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException again) {
            rows.damaged(chain, "the file " + name + " cannot be read");
            return false;
        }
        throw failure;
    }

    private boolean changed(Chain chain, String name) {
        rows.damaged(chain, "the file " + name + " has been changed");
        return false;
    }
}
