// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.HeldFolder;
import org.ferrohsm.platform.Links;
import org.ferrohsm.platform.PrivateFiles;

/** Files by path, each written whole or not at all, and flushed. In another account's folders, root uses {@link AccountFiles}. */
final class Disk {
    @FunctionalInterface
    private interface Action<T> {
        T run() throws IOException;
    }

    private Disk() {}

    static void writeSecret(Path file, byte[] content) {
        write(file, content, "rw-------", "rwx------");
    }

    /** For all to read, whatever the umask is. */
    static void writePublic(Path file, byte[] content) {
        write(file, content, "rw-r--r--", "rwxr-xr-x");
    }

    private static void write(Path file, byte[] content, String mode, String folderMode) {
        createFolder(file.resolveSibling(""), folderMode);
        on(file, () -> {
            Path part = partOf(file);
            Files.deleteIfExists(part);
            Durable.write(PrivateFiles.create(part), content);
            setMode(part, mode);
            move(part, file);
            return file;
        });
    }

    /** What a link names, without following further links. */
    static Path nextStep(Path link) {
        return on(link, () -> Links.target(link));
    }

    /** Always the same name, so that the next run removes what a killed one has left. */
    static Path partOf(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".part");
    }

    /** Copies a file of any size to a private one, in folders that all can enter. No other account can choose what is read. */
    static void copy(Path from, Path to) {
        createPublicFolder(to.resolveSibling(""));
        on(from, () -> {
            try (InputStream in = HeldFolder.read(from);
                    OutputStream out = Channels.newOutputStream(PrivateFiles.create(to))) {
                return in.transferTo(out);
            }
        });
    }

    static void createPrivateFolder(Path folder) {
        createFolder(folder, "rwx------");
    }

    static void createPublicFolder(Path folder) {
        createFolder(folder, "rwxr-xr-x");
    }

    private static void createFolder(Path folder, String mode) {
        if (!Files.isDirectory(folder)) {
            createFolder(folder.resolveSibling(""), mode);
            on(folder, () -> {
                Files.createDirectory(folder);
                setMode(folder, mode);
                Durable.sync(folder);
                return folder;
            });
        }
    }

    /** A memory stick with FAT has no modes. */
    private static void setMode(Path path, String mode) throws IOException {
        try {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
        } catch (IOException e) {
            if (!Files.getFileStore(path).type().matches("vfat|msdos|exfat|fuseblk")) {
                throw e;
            }
        }
    }

    static void move(Path from, Path to) {
        on(to, () -> {
            Durable.move(from, to);
            Durable.sync(to);
            return to;
        });
    }

    static boolean has(Path file, byte[] content) {
        return Files.isRegularFile(file) && Arrays.equals(TextFile.bytes(file), content);
    }

    /** The file, or the files below a folder. Links are left out, since the daemon could have made them. */
    static List<Path> files(Path path) {
        return filesAndLinks(path).stream()
                .filter(each -> !Files.isSymbolicLink(each))
                .toList();
    }

    /** The same with the links, wherever they lead. */
    static List<Path> filesAndLinks(Path path) {
        return below(path).stream()
                .filter(each -> Files.isRegularFile(each, NOFOLLOW_LINKS) || Files.isSymbolicLink(each))
                .filter(each -> !each.toString().endsWith(".part"))
                .toList();
    }

    /** The file to which a link leads. */
    static Path target(Path link) {
        if (!Files.isRegularFile(link)) {
            throw new CliException(
                    ExitCode.REFUSED,
                    link + " is a link that leads to " + (Files.isDirectory(link) ? "a folder" : "no file")
                            + ": put what it stands for in its place, or remove it");
        }
        return on(link, link::toRealPath);
    }

    /** Whether a folder is absent, or as empty as a new file system. */
    static boolean isUnused(Path folder) {
        return Files.notExists(folder)
                || on(folder, () -> {
                    try (Stream<Path> all = Files.list(folder)) {
                        return all.allMatch(each -> each.endsWith("lost+found"));
                    }
                });
    }

    /** Deletes a file, or a folder with all that is in it. */
    static void delete(Path path) {
        below(path).stream()
                .sorted(Comparator.reverseOrder())
                .forEach(each -> on(each, () -> Files.deleteIfExists(each)));
    }

    private static List<Path> below(Path path) {
        return Files.notExists(path, NOFOLLOW_LINKS)
                ? List.of()
                : on(path, () -> {
                    try (Stream<Path> all = Files.walk(path)) {
                        return all.sorted().toList();
                    }
                });
    }

    /** Whether a folder, which need not exist, is on another machine, or neither in memory nor on a file system of one of the {@code others}. */
    static boolean isOnOwnDisk(Path folder, List<Path> others) {
        return on(folder, () -> {
            FileStore store = storeOf(folder);
            if (store.type().matches("nfs\\d?|cifs|smb3|ceph|fuse\\..*")) {
                return true;
            }
            for (Path other : others) {
                if (store.equals(storeOf(other))) {
                    return false;
                }
            }
            return !store.type().matches("tmpfs|ramfs");
        });
    }

    private static FileStore storeOf(Path path) throws IOException {
        return Files.exists(path) ? Files.getFileStore(path) : storeOf(path.resolveSibling(""));
    }

    private static <T> T on(Path path, Action<T> action) {
        try {
            return action.run();
        } catch (IOException | UncheckedIOException e) {
            throw new CliException(ExitCode.DAMAGED, "cannot use " + path + " (" + e + ")");
        }
    }
}
