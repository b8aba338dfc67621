// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;

/**
 * A backup place in a folder. A marker file distinguishes the folder from the empty mount point of a disk that is not
 * mounted. Calls have no timeout and block for as long as the file system does, so they must not run on a thread that
 * serves a client.
 */
public final class FolderPlace implements Place {
    public static final String MARKER = "ferrohsm-place";

    static final String MARKER_TEXT = "This folder has FerroHSM's continuous backups. Do not remove this file.\n";

    private final Path folder;

    public FolderPlace(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    @Override
    public String name() {
        return folder.toString();
    }

    @Override
    public Optional<Path> folder() {
        return Optional.of(folder);
    }

    @Override
    public void setUp() throws PlaceException {
        Path marker = folder.resolve(MARKER);
        try {
            if (Files.notExists(parent(folder))) {
                throw new FileSystemException(name(), null, "the folder above it does not exist");
            }
            createFolder(folder);
            if (!Files.exists(marker)) {
                Durable.replace(marker, MARKER_TEXT.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw failure("write to", e);
        }
    }

    @Override
    public List<Item> list(String prefix) throws PlaceException {
        requireSetUp();
        List<Item> items = new ArrayList<>();
        try {
            collect("", prefix, items);
        } catch (DirectoryIteratorException e) {
            throw failure("read", Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw failure("read", e);
        }
        items.sort(Comparator.comparing(Item::name));
        return items;
    }

    @Override
    public List<String> folders(String prefix) throws PlaceException {
        requireSetUp();
        Path parent = prefix.isEmpty() ? folder : file(prefix.substring(0, prefix.length() - 1));
        try (Stream<Path> children = Files.list(parent)) {
            return FileNames.folders("", children.filter(Files::isDirectory).map(child -> child.getFileName() + "/"));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw failure("read", Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    private void collect(String parent, String prefix, List<Item> items) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder.resolve(parent))) {
            for (Path child : children) {
                String name = parent + child.getFileName();
                boolean isWanted = name.startsWith(prefix) || prefix.startsWith(name + "/");
                if (isWanted && FileNames.isValid(name) && !name.equals(MARKER)) {
                    collect(child, name, prefix, items);
                }
            }
        }
    }

    private void collect(Path child, String name, String prefix, List<Item> items) throws IOException {
        try {
            BasicFileAttributes found = Files.readAttributes(child, BasicFileAttributes.class);
            if (found.isDirectory()) {
                collect(name + "/", prefix, items);
            } else if (found.isRegularFile() && name.startsWith(prefix)) {
                items.add(new Item(name, found.size()));
            }
        } catch (NoSuchFileException e) {
            // The file or folder was deleted after its parent was listed.
        }
    }

    @Override
    public InputStream read(String name) throws PlaceException {
        requireSetUp();
        Path file = file(name);
        try {
            // Only regular files are opened, because opening a named pipe could block forever.
            if (Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                return Files.newInputStream(file);
            }
        } catch (NoSuchFileException e) {
            throw PlaceException.noSuchFile(this, name);
        } catch (IOException e) {
            throw failure("read", e);
        }
        throw PlaceException.noSuchFile(this, name);
    }

    @Override
    public void add(String name, InputStream content) throws PlaceException {
        requireSetUp();
        Path file = file(name);
        Path part = Durable.aside(file);
        boolean isThere;
        try {
            createFolder(parent(file));
            try (FileChannel out = PrivateFiles.create(part)) {
                PrivateFiles.copyOwner(folder, part);
                content.transferTo(Channels.newOutputStream(out));
                out.force(true);
            }
            isThere = publish(part, file);
        } catch (IOException e) {
            throw failure("write to", e);
        } finally {
            DurableFiles.discard(part);
        }
        if (!isThere) {
            throw PlaceException.taken(this, name);
        }
    }

    /**
     * Gives the temporary file {@code part} the name {@code file}, without overwriting. Returns false if a different
     * file already has that name.
     */
    private static boolean publish(Path part, Path file) throws IOException {
        try {
            try {
                Durable.publish(part, file);
                return true;
            } catch (FileSystemException | UnsupportedOperationException e) {
                // FAT and many network shares have no hard links. A move also refuses to replace an existing file.
                Files.move(part, file);
            }
        } catch (FileAlreadyExistsException e) {
            if (!Files.isRegularFile(file) || Files.mismatch(part, file) >= 0) {
                return false;
            }
        }
        Durable.sync(file);
        return true;
    }

    private void createFolder(Path wanted) throws IOException {
        if (Files.isDirectory(wanted)) {
            return;
        }
        if (!wanted.equals(folder)) {
            createFolder(parent(wanted));
        }
        if (wanted.equals(folder) || PrivateFiles.isOwn(folder)) {
            PrivateFiles.createFolders(wanted);
        } else {
            createForOwner(wanted);
        }
        Durable.sync(wanted);
    }

    /**
     * Creates a subfolder for the owner of the backup place, when this process runs under another account. It changes
     * the owner under a random name and then renames the folder, so that a symbolic link in the path cannot make root
     * give away another folder.
     */
    private void createForOwner(Path wanted) throws IOException {
        Path fresh = PrivateFiles.createFolders(Durable.aside(wanted));
        try {
            PrivateFiles.copyOwner(folder, fresh);
            Files.move(fresh, wanted);
        } catch (FileSystemException e) {
            if (!Files.isDirectory(wanted)) {
                throw e;
            }
        } finally {
            DurableFiles.discard(fresh);
        }
    }

    @Override
    public void delete(String name) throws PlaceException {
        requireSetUp();
        Path file = file(name);
        try {
            if (Files.deleteIfExists(file)) {
                Durable.sync(removeIfEmpty(parent(file)));
            }
        } catch (IOException e) {
            throw failure("delete in", e);
        }
    }

    /**
     * Deletes {@code inner} and its parents within the place while they are empty. Returns the nearest folder that
     * remains.
     */
    private Path removeIfEmpty(Path inner) throws IOException {
        if (inner.equals(folder)) {
            return inner;
        }
        try {
            Files.delete(inner);
            return removeIfEmpty(parent(inner));
        } catch (DirectoryNotEmptyException e) {
            return inner;
        }
    }

    @Override
    public boolean isLocked() {
        return false;
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    private Path file(String name) {
        return folder.resolve(FileNames.checked(name));
    }

    private void requireSetUp() throws PlaceException {
        Path marker = folder.resolve(MARKER);
        try {
            Files.readAttributes(marker, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new PlaceException(
                    Kind.NOT_SET_UP,
                    "the place " + folder + (Files.exists(folder) ? " has no file " + MARKER : " does not exist")
                            + ": mount its disk. If this really is the right folder, create the empty file " + marker,
                    e);
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    /**
     * Returns a phrase that names the owner of the inaccessible path, or of its nearest parent that can be examined.
     * The daemon cannot open files that another account has copied into the place, and this shows the user that cause.
     */
    private static String culprit(AccessDeniedException denied) {
        for (Path path = Path.of(String.valueOf(denied.getFile())); path != null; path = path.getParent()) {
            try {
                return ": " + path + " belongs to " + Files.getOwner(path).getName();
            } catch (IOException e) {
                // The path does not exist, or its parent cannot be searched, so try the parent.
            }
        }
        return "";
    }

    private PlaceException failure(String verb, IOException cause) {
        String why = cause instanceof AccessDeniedException denied
                ? "permission denied" + culprit(denied)
                : cause instanceof FileSystemException named && named.getReason() != null
                        ? named.getReason()
                        : cause instanceof FileSystemException ? cause.toString() : cause.getMessage();
        String remedy = verb.equals("read")
                ? "check its disk and permissions"
                : "check its free space and permissions, and ReadWritePaths= under systemd";
        return new PlaceException(
                Kind.UNAVAILABLE, "cannot " + verb + " the place " + folder + " (" + why + "): " + remedy, cause);
    }
}
