// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A folder that other users may be able to replace or write to. It is held by a descriptor, and no link is followed to it or in it, so
 * nobody can lead its user to files elsewhere. It works only on Linux.
 */
public final class OpenFolder implements AutoCloseable {
    private static final LinkOption NO_LINK = LinkOption.NOFOLLOW_LINKS;
    private static final Path ITSELF = Path.of(".");

    /** Changes when a file is written or replaced. Not a record, because linking its methods would delay a daemon's first answer. */
    public static final class Version {
        private final List<Object> parts;

        private Version(BasicFileAttributes file) {
            parts = List.of(file.fileKey(), file.lastModifiedTime(), file.size());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Version version && parts.equals(version.parts);
        }

        @Override
        public int hashCode() {
            return parts.hashCode();
        }
    }

    private final SecureDirectoryStream<Path> folder;

    private OpenFolder(SecureDirectoryStream<Path> folder) {
        this.folder = folder;
    }

    /** Opens a folder that is no link. The folders above it are the caller's choice, and may be links. */
    public static OpenFolder open(Path path) throws IOException {
        Path name = Objects.requireNonNullElse(path.getFileName(), ITSELF);
        try (DirectoryStream<Path> above = Files.newDirectoryStream(path.resolveSibling(ITSELF))) {
            if (!(above instanceof SecureDirectoryStream<Path> secure)) {
                throw new FileSystemException(path.toString(), null, "only Linux can open a folder without links");
            }
            if (!attributes(secure, name).isDirectory()) {
                throw new FileSystemException(path.toString(), null, "is a link or a file, and not a folder");
            }
            return new OpenFolder(secure.newDirectoryStream(name, NO_LINK));
        }
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> folder, Path name) throws IOException {
        return folder.getFileAttributeView(name, BasicFileAttributeView.class, NO_LINK)
                .readAttributes();
    }

    /** The names of all that is in it. */
    public List<String> names() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> all = folder.newDirectoryStream(ITSELF, NO_LINK)) {
            all.forEach(file -> names.add(String.valueOf(file.getFileName())));
        } catch (DirectoryIteratorException e) {
            throw new IOException(e);
        }
        return names;
    }

    public Version version(String name) throws IOException {
        return new Version(attributes(folder, Path.of(name)));
    }

    /**
     * What a thread must synchronise on from opening a file until it has closed it, if anybody locks that file. Closing any descriptor ends
     * all locks that the process has on the file. The object is the same for all paths and class loaders.
     */
    public Object monitor(String name) throws IOException {
        return ("ferrohsm " + attributes(folder, Path.of(name)).fileKey()).intern();
    }

    /** Opens a regular file that exists. */
    public FileChannel open(String name, boolean writes) throws IOException {
        if (!attributes(folder, Path.of(name)).isRegularFile()) {
            throw new FileSystemException(name, null, "is a link, or no regular file");
        }
        OpenOption mode = writes ? StandardOpenOption.WRITE : NO_LINK;
        return (FileChannel)
                folder.newByteChannel(Path.of(name), new HashSet<>(List.of(StandardOpenOption.READ, mode, NO_LINK)));
    }

    /** Copies all files of a folder of one's own into this one, durably. The copies are private. */
    public void fill(Path source) throws IOException {
        if (!names().isEmpty() || !view(ITSELF).getOwner().equals(Files.getOwner(source))) {
            throw new IOException("another user has replaced the new folder");
        }
        Set<OpenOption> create = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(source, Files::isRegularFile)) {
            for (Path file : files) {
                Durable.write(
                        (FileChannel) folder.newByteChannel(
                                file.getFileName(), create, Host.PLATFORM.privateAttribute(false)),
                        Files.readAllBytes(file));
            }
        }
        try (FileChannel itself = (FileChannel) folder.newByteChannel(ITSELF, Set.of(StandardOpenOption.READ))) {
            itself.force(true);
        }
    }

    /**
     * Gives this new folder the access of another, and each file that of its namesake there, or else of {@code model}. Owners change as far
     * as this user may do that.
     */
    public void copyAccess(OpenFolder other, String model) throws IOException {
        List<String> namesakes = other.names();
        for (String name : names()) {
            give(
                    view(Path.of(name)),
                    other.view(Path.of(namesakes.contains(name) ? name : model)).readAttributes());
        }
        give(view(ITSELF), other.view(ITSELF).readAttributes());
    }

    private PosixFileAttributeView view(Path name) {
        return folder.getFileAttributeView(name, PosixFileAttributeView.class, NO_LINK);
    }

    private static void give(PosixFileAttributeView file, PosixFileAttributes access) throws IOException {
        file.setPermissions(access.permissions());
        try {
            file.setGroup(access.group());
            file.setOwner(access.owner());
        } catch (FileSystemException e) {
            // Only root can give a file away, and another user can only choose one of their groups.
        }
    }

    public void delete(String name) throws IOException {
        folder.deleteFile(Path.of(name));
    }

    @Override
    public void close() {
        try {
            folder.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
