// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Pipes;

/** Writes a result where {@code --out} says: to a new file, the standard output, a pipe or a device. */
public final class OutputFile {

    static final Path STANDARD = Path.of("-");

    private OutputFile() {}

    /** Whether what is written there cannot be read back, and has no folder for other files. */
    public static boolean isStream(Path out) {
        return Pipes.isStandardOutput(out) || Pipes.isPipeOrDevice(out);
    }

    /** See {@link NewFile#requireNew}. */
    public static void requireWritable(Path out) {
        if (!isStream(out)) {
            NewFile.requireNew(out);
        } else if (!Pipes.isStandardOutput(out) && !Files.isWritable(out)) {
            throw new CliException(
                    ExitCode.USAGE, "no permission to write " + out + ": write to the standard output with -");
        }
    }

    /** Writes text. A file that is {@code secret} is for its owner alone. */
    public static void write(Path out, boolean secret, NewFile.Content content) {
        writeBytes(out, secret, content.inUtf8());
    }

    /** Writes bytes. A file that is {@code secret} is for its owner alone. */
    public static void writeBytes(Path out, boolean secret, NewFile.Bytes content) {
        if (!isStream(out)) {
            NewFile.writeBytes(out, secret, content);
            return;
        }
        // The standard output is not opened again: under sudo, this user may not be allowed to.
        try (OutputStream stream = Pipes.isStandardOutput(out)
                ? new KeptOpen()
                : new BufferedOutputStream(Files.newOutputStream(out, StandardOpenOption.WRITE))) {
            content.write(stream);
        } catch (IOException | UncheckedIOException e) {
            if (Pipes.isStandardOutput(out)) {
                throw e instanceof IOException failure ? new UncheckedIOException(failure) : (UncheckedIOException) e;
            }
            throw new CliException(
                    ExitCode.RESULT_LOST,
                    "cannot write the whole result to " + out + " (" + e.getMessage() + "): check what reads it");
        }
    }

    /** The standard output, whose failure is found where the command ends. */
    private static final class KeptOpen extends FilterOutputStream {
        KeptOpen() {
            super(System.out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            out.flush();
        }
    }
}
