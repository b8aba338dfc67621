// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.util.Set;

/** Creates files and folders that only their owner and the machine's administrators can use, from their first moment. */
public final class PrivateFiles {

    /** Created and opened in one step: in between, somebody could put a link in its place. */
    private static final Set<StandardOpenOption> NEW = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    private PrivateFiles() {}

    /** Opens a file that does not exist yet, for writing. */
    public static FileChannel create(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, NEW, Host.PLATFORM.privateAttribute(false));
        try {
            confirmed(file);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** The same for a file that others may read. */
    public static FileChannel createPublic(Path file) throws IOException {
        return FileChannel.open(file, NEW, Host.PLATFORM.publicAttributes());
    }

    /** Creates the folder and its parents. Those that exist keep their permissions. */
    public static Path createFolders(Path folder) throws IOException {
        return Files.isDirectory(folder)
                ? folder
                : confirmed(Files.createDirectories(folder, Host.PLATFORM.privateAttribute(true)));
    }

    /** Whether the path itself is private and belongs to this account. */
    public static boolean isOwn(Path path) throws IOException {
        return Host.PLATFORM.isOwn(path);
    }

    /** An empty file in {@code java.io.tmpdir}. */
    public static Path createTempFile(String prefix) throws IOException {
        return confirmed(Files.createTempFile(prefix, null, Host.PLATFORM.privateAttribute(false)));
    }

    public static Path createTempFile(Path folder, String prefix) throws IOException {
        return confirmed(Files.createTempFile(folder, prefix, null, Host.PLATFORM.privateAttribute(false)));
    }

    /** An empty folder in {@code java.io.tmpdir}. */
    public static Path createTempFolder(String prefix) throws IOException {
        return confirmed(Files.createTempDirectory(prefix, Host.PLATFORM.privateAttribute(true)));
    }

    public static Path createTempFolder(Path parent, String prefix) throws IOException {
        return confirmed(Files.createTempDirectory(parent, prefix, Host.PLATFORM.privateAttribute(true)));
    }

    /** Whether an ordinary new file gets its permissions from its folder, as on Windows. */
    public static boolean inheritsAccess() {
        return Host.PLATFORM.inheritsAccess();
    }

    /** Gives a file the permissions of another and, if root asks, its owner: else root would lock that owner out. */
    public static void copyAccess(Path from, Path to) throws IOException {
        Host.PLATFORM.copyAccess(from, to);
    }

    /** The same for a file that SQLite has created. It does this itself, except where files get their folder's permissions. */
    public static void copyAccessIfInherited(Path from, Path to) throws IOException {
        if (Host.PLATFORM.inheritsAccess() && Files.exists(to)) {
            try {
                copyAccess(from, to);
            } catch (AccessDeniedException | NoSuchFileException e) {
                // It belongs to another user of a shared store, whose process has done this, or it has just been
                // deleted.
            }
        }
    }

    /** If root asks, gives a new file or folder the owner of another, who could not read it otherwise. A link is not followed. */
    public static void copyOwner(Path from, Path to) throws IOException {
        if (!Host.PLATFORM.inheritsAccess()) {
            try {
                Files.getFileAttributeView(to, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setOwner(Files.getOwner(from));
            } catch (FileSystemException e) {
                // Only root can give a file away, and some file systems have no owners.
            }
        }
    }

    private static Path confirmed(Path path) throws IOException {
        try {
            Host.PLATFORM.confirmPrivate(path);
            return path;
        } catch (IOException e) {
            path.toFile().delete();
            throw e;
        }
    }
}
