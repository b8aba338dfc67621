// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Pipes;
import org.ferrohsm.platform.PrivateFiles;

/** Writes a file that was not there before: whole, or not at all. */
public final class NewFile {

    /** Writes the content as text. */
    @FunctionalInterface
    public interface Content {
        void write(Writer out) throws IOException;

        default Bytes inUtf8() {
            return bytes -> {
                try (Writer out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8))) {
                    write(out);
                }
            };
        }
    }

    /** Writes the content as bytes. */
    @FunctionalInterface
    public interface Bytes {
        void write(OutputStream out) throws IOException;
    }

    private NewFile() {}

    /** Writes a file that others may read, or, where it is {@code secret}, its owner alone. */
    public static void write(Path file, boolean secret, Content content) {
        writeBytes(file, secret, content.inUtf8());
    }

    /** The same for bytes. */
    public static void writeBytes(Path file, boolean secret, Bytes content) {
        requireUnused(file);
        Path part = Durable.part(file);
        // Ctrl-C must not leave half a secret behind.
        part.toFile().deleteOnExit();
        try {
            FileChannel channel = secret ? PrivateFiles.create(part) : PrivateFiles.createPublic(part);
            try {
                try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel))) {
                    content.write(out);
                }
                Files.move(part, file);
            } catch (IOException | UncheckedIOException e) {
                if (DurableFiles.isDiskFull(part)) {
                    throw full(file);
                }
                throw e;
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (FileAlreadyExistsException e) {
            throw exists(file);
        } catch (NoSuchFileException e) {
            throw noFolder(file);
        } catch (AccessDeniedException e) {
            throw noPermission(file);
        } catch (IOException | UncheckedIOException e) {
            throw new CliException(
                    ExitCode.USAGE, "cannot write " + file + " (" + e.getMessage() + "): choose another folder");
        }
    }

    /** Fails now if the file could not be written later, when an approval has been spent on its content. */
    public static void requireNew(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        requireUnused(file);
        if (folder == null || !Files.isDirectory(folder)) {
            throw noFolder(file);
        }
        if (!Files.isWritable(folder)) {
            throw noPermission(file);
        }
    }

    /** Waits until a file that may be the only copy of something is on the disk. */
    public static void sync(Path file) {
        try {
            Durable.sync(file);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot flush " + file + " to its disk (" + e.getMessage() + "): choose another disk");
        }
    }

    /** Refuses the standard output, a pipe or a device as the place of a file or a folder. */
    public static void requireOnDisk(Path path) {
        if (OutputFile.isStream(path)) {
            throw new CliException(
                    ExitCode.USAGE,
                    path + " is a pipe or a device, but this result must be on a disk: name a path there");
        }
    }

    private static void requireUnused(Path file) {
        requireOnDisk(file);
        if (Pipes.isDescriptor(file)) {
            throw new CliException(
                    ExitCode.USAGE,
                    file + " is not an open pipe (sudo closes those of the shell): name a new file, or write to the"
                            + " standard output with -");
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(file);
        }
    }

    private static CliException exists(Path file) {
        return new CliException(ExitCode.USAGE, file + " already exists: choose a new file");
    }

    private static CliException noFolder(Path file) {
        return new CliException(ExitCode.USAGE, "there is no folder for " + file + ": create it first");
    }

    private static CliException noPermission(Path file) {
        return new CliException(ExitCode.USAGE, "no permission to write " + file + ": choose another folder");
    }

    private static CliException full(Path file) {
        return new CliException(
                ExitCode.STORE_FULL,
                "the disk of " + file + " is full, and nothing was written: make room, or choose another disk");
    }
}
