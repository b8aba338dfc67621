// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;

/**
 * The name of an archive of the audit log in a place (docs/spec/backup.md). It only helps to find the file, and proves nothing.
 *
 * @param first the number of its first record
 * @param end the number after that of its last record
 */
public record ArchiveFile(UUID log, long first, long end) {
    public static final String FOLDER = "archives/";

    private static final Pattern NAME =
            Pattern.compile(FOLDER + "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/([0-9]{14})-([0-9]{14})\\.audit");

    /** The archives that a place lists, by log, and the oldest first. */
    public static List<ArchiveFile> in(Place place) throws PlaceException {
        return place.list(FOLDER).stream()
                .map(item -> NAME.matcher(item.name()))
                .filter(Matcher::matches)
                .map(name -> new ArchiveFile(
                        UUID.fromString(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)) + 1))
                .toList();
    }

    /**
     * The archives of one log that end by record {@code before}, the oldest first. An attempt that was interrupted leaves a file whose
     * records the next one has too, so of those that begin with the same record only the longest counts.
     */
    public static List<ArchiveFile> of(Place place, UUID log, long before) throws PlaceException {
        Map<Long, ArchiveFile> byFirst = new TreeMap<>();
        in(place).stream()
                .filter(file -> file.log.equals(log) && file.end <= before)
                .forEach(file -> byFirst.put(file.first, file));
        return List.copyOf(byFirst.values());
    }

    public String name() {
        return String.format(Locale.ROOT, "%s%s/%014d-%014d.audit", FOLDER, log, first, end - 1);
    }

    /** How messages name it in a place. */
    public String nameIn(Place place) {
        return place.name() + "/" + name();
    }
}
