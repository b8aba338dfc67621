// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;

/**
 * Detects an interrupted copy of a backup place by what it leaves behind: partial files under temporary names, and
 * folders of backup chains that contain no backup.
 */
final class UnfinishedFiles {
    /**
     * Matches the temporary names of copying tools, such as rsync's {@code .NAME.Xa3fQz} and rclone's
     * {@code NAME.partial}. FerroHSM's own temporary files have a hyphen after the name and do not match, because no
     * caller was ever told that their content was saved.
     */
    private static final Pattern PARTIAL = Pattern.compile("(.*/)\\.?([0-9]{10}\\.(?:backup|increment))\\..+");

    private static final Pattern CHAIN = Pattern.compile("[0-9a-f-]{36}/([0-9]{8}T[0-9]{6}Z)-[0-9a-f]{8}");
    private static final int DEPTH = 3;

    private UnfinishedFiles() {}

    /**
     * Returns a warning if the place has unfinished chains. A folder without a backup does not count if it is older
     * than the chain {@code restored}.
     */
    static Optional<String> describe(Place place, String restored) throws IOException {
        Set<String> names = names(place);
        Set<String> chains = names.stream()
                .flatMap(name -> ChainFile.parse(name).stream())
                .map(ChainFile::prefix)
                .collect(Collectors.toSet());
        String began = CHAIN.matcher(restored).replaceFirst("$1");
        TreeSet<String> found = new TreeSet<>();
        for (String name : names) {
            Matcher partial = PARTIAL.matcher(name);
            Matcher chain = CHAIN.matcher(name);
            if (chain.lookingAt()
                    && (partial.matches()
                            ? !names.contains(partial.group(1) + partial.group(2))
                            : !chains.contains(chain.group() + "/")
                                    && chain.group(1).compareTo(began) >= 0)) {
                found.add(chain.group());
            }
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of("the backup chain " + place.name() + "/" + found.last() + " is unfinished"
                        + (found.size() > 1 ? ", like " + (found.size() - 1) + " more" : "")
                        + ". If this place is a copy, the original may have later keys: copy it again");
    }

    /**
     * Returns the names in the place. A folder is also read directly, because {@link Place#list} omits hidden files and
     * empty folders.
     */
    private static Set<String> names(Place place) throws PlaceException {
        Set<String> names = new HashSet<>();
        place.list("").forEach(item -> names.add(item.name()));
        place.folder().ifPresent(folder -> collect(folder, "", DEPTH, names));
        return names;
    }

    private static void collect(Path folder, String prefix, int depth, Set<String> names) {
        String[] children = depth > 0 ? folder.toFile().list() : null;
        for (String child : children == null ? new String[0] : children) {
            if (child.matches("[\\w.-]+")) {
                names.add(prefix + child);
                collect(folder.resolve(child), prefix + child + "/", depth - 1, names);
            }
        }
    }
}
