// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * A backup chain as a backup place lists it. Its names, sizes and headers are not authenticated.
 *
 * @param first the name of its full backup, which may be missing
 * @param sizes the length of each file, by file number
 * @param unreadable the reason for each failed read so far, by file number
 */
record ListedChain(
        Place place, ChainFile first, NavigableMap<Long, Long> sizes, NavigableMap<Long, String> unreadable) {
    private static final int ENOUGH_FOR_HEADER = 1024;

    /**
     * Lists the chains whose {@code LOG/CHAIN} begins with {@code prefix}, by audit log and then by the time in the
     * name.
     */
    static List<ListedChain> all(Place place, String prefix) throws PlaceException {
        List<ListedChain> chains = new ArrayList<>();
        for (Place.Item item : place.list(prefix)) {
            ChainFile.parse(item.name()).ifPresent(file -> {
                if (chains.isEmpty() || !chains.get(chains.size() - 1).first.equals(file.at(0))) {
                    chains.add(new ListedChain(place, file.at(0), new TreeMap<>(), new TreeMap<>()));
                }
                chains.get(chains.size() - 1).sizes.put(file.number(), item.size());
            });
        }
        return chains;
    }

    /** Returns {@code LOG/CHAIN}, the form in which the option {@code --log} accepts a chain. */
    String name() {
        return first.log() + "/" + first.chain();
    }

    long lastNumber() {
        return sizes.lastKey();
    }

    /** Returns the time in the chain's name, or the epoch if that is not a valid time. */
    Instant began() {
        try {
            return Instant.parse(first.chain().replaceFirst("(....)(..)(..)T(..)(..)(..)Z.*", "$1-$2-$3T$4:$5:$6Z"));
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /**
     * Whether the chain's name and all its increments are dated after this time. The name alone is not enough: if the
     * clock was ahead when the chain began, later increments can have earlier times.
     */
    boolean isAfter(Instant time) throws IOException {
        boolean isAfter = began().isAfter(time);
        for (long number : sizes.keySet()) {
            isAfter = isAfter
                    && header(number)
                            .map(found -> Instant.ofEpochMilli(found.millis()).isAfter(time))
                            .orElse(true);
        }
        return isAfter;
    }

    /** Returns a phrase with the time of the last file, for messages that ask the user to choose a chain. */
    String lastWritten() throws IOException {
        return "last written at " + lastTime();
    }

    Instant lastTime() throws IOException {
        return header(lastNumber())
                .map(last -> Instant.ofEpochMilli(last.millis()))
                .orElseGet(this::began);
    }

    /** Returns the length of the audit log according to the last increment's header; 0 if there is no such header. */
    long claimedRecords() throws IOException {
        return header(lastNumber()).map(Increment.Header::endRecord).orElse(0L);
    }

    /**
     * Finds the last increment whose first audit record is not after {@code record}. Returns its number, or 0 if there
     * is none.
     */
    long lastBeginningBy(long record) throws IOException {
        long low = 0;
        long high = lastNumber();
        // This binary search tries the last increment first, because that is usually the answer.
        for (long middle = high; low < high; middle = (low + high + 1) / 2) {
            if (header(middle).filter(found -> found.firstRecord() <= record).isPresent()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the full name of one of the chain's files, for messages. */
    String describe(long number) {
        return place.name() + "/" + first.at(number).name();
    }

    /**
     * Downloads an increment. Fails with DATA_INVALID if it is too large, and with DEVICE_ERROR if this file is
     * unreadable while the backup place works.
     */
    byte[] increment(long number) throws IOException {
        try (InputStream in = place.read(first.at(number).name())) {
            return Increment.bytes(in, describe(number));
        } catch (IOException e) {
            if (isMissing(e)) {
                throw e;
            }
            throw Fault.DEVICE_ERROR.because(noteUnreadable(number, e), e);
        }
    }

    static boolean isMissing(IOException failure) {
        return failure instanceof PlaceException known && known.kind() == PlaceException.Kind.NO_SUCH_FILE;
    }

    /**
     * Remembers why a file could not be read, and returns that sentence. Throws if the whole backup place is failing.
     */
    String noteUnreadable(long number, IOException failure) throws PlaceException {
        String why = UnreadableFile.describe(place, first.at(number).name(), failure);
        unreadable.put(number, why);
        return why;
    }

    /**
     * Reads an increment's header without authenticating it. Returns empty if the file is missing or unreadable, or if
     * the header does not match the file's name.
     */
    Optional<Increment.Header> header(long number) throws IOException {
        if (number < 1 || !sizes.containsKey(number) || unreadable.containsKey(number)) {
            return Optional.empty();
        }
        try (InputStream in = place.read(first.at(number).name())) {
            return Optional.of(Increment.header(in.readNBytes(ENOUGH_FOR_HEADER), describe(number)))
                    .filter(header -> header.number() == number
                            && first.chain().endsWith(header.backup().toString().substring(0, 8)));
        } catch (HsmException e) {
            return Optional.empty();
        } catch (IOException e) {
            if (!isMissing(e)) {
                noteUnreadable(number, e);
            }
            return Optional.empty();
        }
    }
}
