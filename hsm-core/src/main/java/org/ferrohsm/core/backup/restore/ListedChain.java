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
 * The files that a place lists under one chain's name. Nothing about them is authentic.
 *
 * @param first the name of its full backup, which may be missing
 * @param sizes the length of each file, by its number
 * @param unreadable why files could not be read so far, by their numbers
 */
record ListedChain(
        Place place, ChainFile first, NavigableMap<Long, Long> sizes, NavigableMap<Long, String> unreadable) {
    private static final int ENOUGH_FOR_HEADER = 1024;

    /** The chains whose {@code LOG/CHAIN} begins with {@code prefix}, by log, and the oldest name first. */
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

    /** As {@code --log} takes it. */
    String name() {
        return first.log() + "/" + first.chain();
    }

    long lastNumber() {
        return sizes.lastKey();
    }

    /** The time in its name. */
    Instant began() {
        try {
            return Instant.parse(first.chain().replaceFirst("(....)(..)(..)T(..)(..)(..)Z.*", "$1-$2-$3T$4:$5:$6Z"));
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** Whether all of it is dated after this time. If the clock was ahead when it began, its name is, but not each increment. */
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

    /** For people who choose between chains. */
    String lastWritten() throws IOException {
        return "last written at " + lastTime();
    }

    Instant lastTime() throws IOException {
        return header(lastNumber())
                .map(last -> Instant.ofEpochMilli(last.millis()))
                .orElseGet(this::began);
    }

    /** How many records its last increment claims that the log has; 0 if it has none that can be read. */
    long claimedRecords() throws IOException {
        return header(lastNumber()).map(Increment.Header::endRecord).orElse(0L);
    }

    /** The number of the last increment that does not begin after this record; 0 if there is none. */
    long lastBeginningBy(long record) throws IOException {
        long low = 0;
        long high = lastNumber();
        // The last one usually is it.
        for (long middle = high; low < high; middle = (low + high + 1) / 2) {
            if (header(middle).filter(found -> found.firstRecord() <= record).isPresent()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** How messages name one of its files. */
    String describe(long number) {
        return place.name() + "/" + first.at(number).name();
    }

    /** An increment's bytes; DATA_INVALID if they are too many, and DEVICE_ERROR if only this file cannot be read. */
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

    /** Remembers and returns why a file was not read. It fails if the whole place has failed. */
    String noteUnreadable(long number, IOException failure) throws PlaceException {
        String why = UnreadableFile.describe(place, first.at(number).name(), failure);
        unreadable.put(number, why);
        return why;
    }

    /** Empty if the file is missing or unreadable, or is not the increment that its name says. */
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
