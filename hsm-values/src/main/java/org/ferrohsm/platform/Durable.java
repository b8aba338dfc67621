// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.UUID;

/** Flushes, names and replaces files, so that a crash leaves the old state or the new one. */
public final class Durable {

    private Durable() {}

    /** Flushes a file or folder to the disk, and the entry for it in its own folder. */
    public static void sync(Path path) throws IOException {
        Host.PLATFORM.flush(path);
        // A drop folder can be writable without being readable, and then cannot be flushed.
        if (Files.isReadable(folderOf(path))) {
            Host.PLATFORM.flush(folderOf(path));
        }
    }

    /**
     * Renames a flushed file, and makes the name durable.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the name is taken
     */
    public static void publish(Path fresh, Path file) throws IOException {
        Host.PLATFORM.publish(fresh, file);
        Host.PLATFORM.flush(folderOf(file));
    }

    /** Renames a file atomically, without flushing. A file or a link in its place is replaced, never followed. */
    public static void move(Path fresh, Path file) throws IOException {
        Host.PLATFORM.move(fresh, file);
    }

    /** The same if the old file may be mapped. Windows can only rename such a file, so there the name is free for a moment. */
    public static void moveOverMapped(Path fresh, Path file) throws IOException {
        if (Host.PLATFORM.deletesOpenFiles() || Files.notExists(file)) {
            move(fresh, file);
            return;
        }
        Path old = aside(file);
        move(file, old);
        move(fresh, file);
        old.toFile().delete();
    }

    /** Replaces a file's content atomically and durably. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path part = file.resolveSibling("." + UUID.randomUUID() + ".part");
        try {
            write(FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), content);
            move(part, file);
            // The name is flushed with the folder or, on Windows, with the file.
            sync(file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Writes, flushes and closes. */
    public static void write(FileChannel file, byte[] content) throws IOException {
        try (file) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                file.write(rest);
            }
            file.force(true);
        }
    }

    /** An unused name under which a file can be written until it is whole. It is visible, since a killed process leaves it behind. */
    public static Path part(Path file) {
        String name = String.valueOf(file.getFileName());
        // So many characters, of up to four bytes each, leave room for the rest of a name.
        int kept = name.offsetByCodePoints(0, Math.min(50, name.codePointCount(0, name.length())));
        return file.resolveSibling(name.substring(0, kept) + "." + UUID.randomUUID() + ".part");
    }

    /** An unused, hidden name in the same folder. */
    public static Path aside(Path file) {
        return file.resolveSibling("." + file.getFileName() + "-" + UUID.randomUUID());
    }

    /** Waits for a lock that keeps out other processes which ask for it, but no reader. It ends when the file is closed. */
    public static void lock(FileChannel file) throws IOException {
        Host.PLATFORM.lock(file);
    }

    /**
     * Tells the file at a path from one that replaces it while it is open. Windows has no such value, and needs none for a file
     * that SQLite has open, which nobody can delete or rename there.
     */
    public static Object identity(Path file) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
    }

    /** Whether a file has a hard link in another folder; always false on Windows. {@link #publish} briefly makes one in its own. */
    public static boolean hasNameElsewhere(Path file) throws IOException {
        if (Host.isWindows() || links(file) == 1) {
            return false;
        }
        Object identity = identity(file);
        int names = 0;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folderOf(file))) {
            for (Path other : all) {
                try {
                    names += !Files.isSymbolicLink(other) && identity.equals(identity(other)) ? 1 : 0;
                } catch (NoSuchFileException e) {
                    // A name that has gone is not among the links that are counted next.
                }
            }
        }
        return links(file) > names;
    }

    private static int links(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS);
    }

    /** Changes when the file is written or replaced. */
    public static String version(Path file) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        return found.fileKey() + " " + found.lastModifiedTime() + " " + found.size();
    }

    public static boolean isSameVolume(Path one, Path other) throws IOException {
        return Host.PLATFORM.volume(one).equals(Host.PLATFORM.volume(other));
    }

    private static Path folderOf(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }
}
