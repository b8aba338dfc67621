// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;

/**
 * The name of a log archive in a backup place (docs/spec/backup.md). A log archive is a file of old audit records. Its
 * name is not authenticated, and only helps to find the file.
 *
 * @param first the number of its first record
 * @param end the number of its last record plus one
 */
public record ArchiveFile(UUID log, long first, long end) {
    public static final String FOLDER = "archives/";

    private static final Pattern NAME =
            Pattern.compile(FOLDER + "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/([0-9]{14})-([0-9]{14})\\.audit");

    private static final Pattern FILE = Pattern.compile("([0-9]{14})-[0-9]{14}\\.audit");

    /** Lists the log archives in a backup place, grouped by audit log and oldest first. */
    public static List<ArchiveFile> in(Place place) throws PlaceException {
        return longest(
                place.list(FOLDER).stream()
                        .map(item -> NAME.matcher(item.name()))
                        .filter(Matcher::matches)
                        .map(name -> new ArchiveFile(
                                UUID.fromString(name.group(1)),
                                Long.parseLong(name.group(2)),
                                Long.parseLong(name.group(3)) + 1)),
                file -> file.log + " " + file.first);
    }

    /**
     * Lists the log archives in a backup place as runs of consecutive records. If one audit log has two runs, the
     * records between them were pruned to a file outside the place.
     */
    public static List<List<ArchiveFile>> runs(Place place) throws PlaceException {
        List<List<ArchiveFile>> runs = new ArrayList<>();
        ArchiveFile last = null;
        for (ArchiveFile file : in(place)) {
            if (last == null || !last.log.equals(file.log) || last.end != file.first) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(file);
            last = file;
        }
        return runs;
    }

    /**
     * Lists the log archives in a local folder, oldest first. The folder either contains the files of one audit log, or
     * is a backup place that has the files of only one audit log.
     */
    public static List<Path> inFolder(Path folder) throws IOException {
        List<Path> logs = Files.isDirectory(folder.resolve(FOLDER))
                ? children(folder.resolve(FOLDER)).stream()
                        .filter(Files::isDirectory)
                        .toList()
                : List.of(folder);
        if (logs.size() > 1) {
            throw new IOException("it has the archives of several logs, so name one of " + logs);
        }
        List<Path> files = longest(
                (logs.isEmpty() ? logs : children(logs.get(0)))
                        .stream()
                                .filter(file -> FILE.matcher(String.valueOf(file.getFileName()))
                                        .matches()),
                file -> FILE.matcher(String.valueOf(file.getFileName())).replaceFirst("$1"));
        if (files.isEmpty()) {
            throw new IOException("it is a folder, and has no archive of `ferrohsm maintain`");
        }
        return files;
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }

    /**
     * Keeps only the last, and so the longest, of the files that begin with the same record. An interrupted attempt to
     * archive the log leaves a file whose records the next attempt writes again.
     */
    private static <T> List<T> longest(Stream<T> sorted, Function<T, String> beginning) {
        Map<String, T> last = new LinkedHashMap<>();
        sorted.forEachOrdered(file -> last.put(beginning.apply(file), file));
        return List.copyOf(last.values());
    }

    public String name() {
        return String.format(Locale.ROOT, "%s%s/%014d-%014d.audit", FOLDER, log, first, end - 1);
    }

    /** Returns the name of the backup place followed by the name of this file, for messages. */
    public String nameIn(Place place) {
        return place.name() + "/" + name();
    }
}
