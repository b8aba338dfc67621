// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.platform.PrivateFiles;

/** Work on the world's files. A failure here is a fault of the simulator. */
final class Folders {
    private Folders() {}

    /** A new folder, in memory if the machine has room there. */
    static Path temporary() {
        Path memory = Path.of("/dev/shm");
        Path parent =
                memory.toFile().getUsableSpace() > 1L << 30 ? memory : Path.of(System.getProperty("java.io.tmpdir"));
        return unchecked(() -> Files.createTempDirectory(parent, "ferrohsm-simulator"));
    }

    static Path create(Path folder) {
        return unchecked(() -> PrivateFiles.createFolders(folder));
    }

    static Path write(Path file, String text) {
        return write(file, text.getBytes(UTF_8));
    }

    /** Writes a file that only its owner can read. */
    static Path write(Path file, byte[] content) {
        create(file.resolveSibling(""));
        return unchecked(() -> Files.setPosixFilePermissions(
                Files.write(file, content), PosixFilePermissions.fromString("rw-------")));
    }

    static byte[] read(Path file) {
        return unchecked(() -> Files.readAllBytes(file));
    }

    static String text(Path file) {
        return new String(read(file), UTF_8);
    }

    /** The files in a folder and below it, by name. */
    static List<Path> files(Path folder) {
        return tree(folder).stream().filter(Files::isRegularFile).toList();
    }

    static void copy(Path from, Path to) {
        files(from).forEach(file -> write(to.resolve(from.relativize(file)), read(file)));
    }

    static void move(Path from, Path to) {
        unchecked(() -> Files.move(from, to));
    }

    static void delete(Path path) {
        tree(path).stream()
                .sorted(Comparator.reverseOrder())
                .forEach(each -> unchecked(() -> Files.deleteIfExists(each)));
    }

    private static List<Path> tree(Path top) {
        return Files.notExists(top)
                ? List.of()
                : unchecked(() -> {
                    try (Stream<Path> all = Files.walk(top)) {
                        return all.sorted().toList();
                    }
                });
    }
}
