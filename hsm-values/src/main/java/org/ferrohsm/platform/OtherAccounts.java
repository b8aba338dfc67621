// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What accounts other than this one and root can do to a path. Only for POSIX systems. owners.c has the same rules for owners
 * and sockets.
 */
public final class OtherAccounts {
    private static final int WORLD_WRITE = 0x2;
    private static final int GROUP_WRITE = 0x10;
    private static final int STICKY = 0x200;
    private static final int MOST_LINKS = 40;
    private static final String OVERFLOW = "uid:65534";

    // Fields of /proc/self/mounts.
    private static final int PLACE = 1;
    private static final int OPTIONS = 3;

    private OtherAccounts() {}

    /** How another account can change what root finds at this path, for a message. Empty if none can. */
    public static Optional<String> wayToChange(Path path) {
        try {
            return path.equals(Path.of("/dev/null")) ? Optional.empty() : wayToChange(path.toAbsolutePath(), 0);
        } catch (IOException e) {
            return Optional.of("the owners of its path cannot be read");
        }
    }

    /** Follows links itself, because whoever can replace one of them decides where the path leads. */
    private static Optional<String> wayToChange(Path path, int links) throws IOException {
        Path folder = path.getRoot();
        for (int i = 0; i < path.getNameCount(); i++) {
            Path entry = folder.resolve(path.getName(i)).normalize();
            if (isOwnedByOther(entry)) {
                return Optional.of(entry + " belongs to " + Accounts.owning(entry, NOFOLLOW_LINKS));
            }
            // The sticky bit protects what is in a folder, but others can move a file of root's into it from their own.
            if (isWritableByOther(folder) && !(has(folder, STICKY) && Files.isDirectory(entry, NOFOLLOW_LINKS))) {
                return Optional.of(writers(folder));
            }
            if (Files.isSymbolicLink(entry)) {
                Path target = Links.target(entry);
                if (folder.startsWith("/proc") && !Files.exists(target)) {
                    // An open pipe, as in /dev/stdin, has no path.
                    return Optional.empty();
                }
                if (links == MOST_LINKS) {
                    throw new IOException("too many links");
                }
                int count = path.getNameCount();
                return wayToChange(i + 1 == count ? target : target.resolve(path.subpath(i + 1, count)), links + 1);
            }
            folder = entry;
        }
        return isWritableByOther(folder) ? Optional.of(writers(folder)) : Optional.empty();
    }

    private static String writers(Path path) throws IOException {
        return "other users can write to " + path + (has(path, WORLD_WRITE) ? "" : " (chmod g-w ends that)");
    }

    /**
     * Whether another account could have made a socket at this path, or could make one later. The socket's own folder may belong
     * to the account that it was given to, as /run/ferrohsm can to the daemon's.
     */
    public static boolean canMakeSocket(Path socket) {
        Path own = socket.toAbsolutePath().resolveSibling("");
        try {
            return canMakeSocketIn(own) || canMakeSocketIn(own.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean canMakeSocketIn(Path own) {
        for (Path folder = own; folder != null && folder.getParent() != null; folder = folder.getParent()) {
            boolean anyoneCanMake = isWorldWritable(folder.getParent());
            try {
                if (isOwnedByOther(folder) && (anyoneCanMake || !folder.equals(own))) {
                    return true;
                }
            } catch (IOException e) {
                if (anyoneCanMake) {
                    return true;
                }
            }
        }
        return isWorldWritable(own);
    }

    private static boolean isOwnedByOther(Path path) throws IOException {
        String owner = Accounts.owning(path, NOFOLLOW_LINKS);
        return !owner.equals("uid:0")
                && !owner.equals(Accounts.current())
                && !(owner.equals(OVERFLOW) && (isInUserNamespace() || isOnReadOnlyMount(path)));
    }

    /** There, the files of the machine's root seem to belong to the overflow user (user_namespaces(7)). */
    private static boolean isInUserNamespace() {
        try {
            return !Files.readString(Path.of("/proc/self/uid_map")).contains("4294967295");
        } catch (IOException e) {
            return false;
        }
    }

    /** Root's own group counts too, since its bits can be an ACL's mask. Kubernetes gives its volumes every permission, and mounts them read-only. */
    private static boolean isWritableByOther(Path path) throws IOException {
        return has(path, WORLD_WRITE | GROUP_WRITE) && !isOnReadOnlyMount(path);
    }

    /** Whether it is a link of another account's, or a folder in which every account can replace what is there. */
    public static boolean isOpenStep(Path path) {
        try {
            return Files.isSymbolicLink(path) ? isOwnedByOther(path) : isWorldWritable(path) && !isSticky(path);
        } catch (IOException e) {
            return true;
        }
    }

    /** Whether only the owner of something in this folder, or the folder's, can rename it. */
    public static boolean isSticky(Path folder) throws IOException {
        return has(folder, STICKY);
    }

    /** Whether every account can write to it. */
    public static boolean isWorldWritable(Path folder) {
        try {
            return has(folder, WORLD_WRITE) && !isOnReadOnlyMount(folder);
        } catch (IOException e) {
            return false;
        }
    }

    /** FileStore tells mounts apart by their device, and so misses a read-only bind mount. */
    private static boolean isOnReadOnlyMount(Path path) {
        try {
            // A link is on the mount of its folder, wherever it leads.
            String real = (Files.isSymbolicLink(path) ? path.resolveSibling("") : path).toRealPath() + "/";
            return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .filter(mount -> mount.length > OPTIONS)
                    .filter(mount ->
                            mount[PLACE].equals("/") || real.startsWith(mount[PLACE].replace("\\040", " ") + "/"))
                    .reduce((first, later) -> later[PLACE].length() >= first[PLACE].length() ? later : first)
                    .filter(mount -> mount[OPTIONS].matches("ro(,.*)?"))
                    .isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean has(Path path, int bit) throws IOException {
        return ((Integer) Files.getAttribute(path, "unix:mode") & bit) != 0;
    }
}
