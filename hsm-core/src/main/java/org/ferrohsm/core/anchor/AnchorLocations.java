// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;

/** Tells from the configuration, without a network call, whether an anchor keeps its checkpoints on another machine. */
public final class AnchorLocations {
    /** A URL, or git's short form {@code host:path}. One letter before the colon is a drive. */
    private static final Pattern SERVER = Pattern.compile("(?!file:)[^/\\\\:]{2,}:.*");

    private static final Pattern NETWORK_FILE_SYSTEM =
            Pattern.compile("nfs4?|cifs|smb3|smbfs|afpfs|afs|ceph|lustre|(fuse\\.)?(glusterfs|sshfs|ceph-fuse)");

    private AnchorLocations() {}

    /** The names of those that do. */
    public static List<String> elsewhere(List<AnchorPlace> places) {
        return places.stream()
                .filter(AnchorLocations::isElsewhere)
                .map(AnchorPlace::name)
                .toList();
    }

    /** A server on a loopback address counts, because it may be a tunnel. A time-stamp authority keeps nothing. */
    private static boolean isElsewhere(AnchorPlace place) {
        return switch (place.kind()) {
            case "s3", "witness" -> true;
            case "file" -> isMounted(place.path(), "");
            case "git" ->
                SERVER.matcher(place.remote()).matches()
                        || isMounted(place.path(), place.remote().replaceFirst("^file://", ""));
            default -> false;
        };
    }

    private static boolean isMounted(String folder, String relative) {
        try {
            Path path = Path.of(folder).resolve(relative);
            Path existing = Files.exists(path) ? path : path.resolveSibling("");
            return path.toString().startsWith("\\\\")
                    || NETWORK_FILE_SYSTEM
                            .matcher(Files.getFileStore(existing).type())
                            .matches();
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }
}
