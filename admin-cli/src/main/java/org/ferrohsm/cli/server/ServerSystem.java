// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** What {@code server init} needs of the machine besides its files. */
interface ServerSystem {
    /** How a program has ended. */
    record Result(int status, byte[] output, String errors) {
        String text() {
            return new String(output, UTF_8).strip();
        }
    }

    Layout layout();

    /** Refuses a machine without systemd, and any user but root. */
    void requireUsable();

    boolean has(String program);

    /** A variable of root's, or nothing. Programs do not inherit them. */
    String variable(String name);

    /** The input and the output are short. */
    Result run(byte[] input, List<String> command);

    /**
     * Runs a program for as long as it takes, and passes on each line of its output at once. The program's input is
     * empty, and stays open for as long as this process waits for it.
     */
    Result follow(List<String> command, Consumer<String> lines);

    /**
     * Makes this process end as soon as the parent that started it with {@link #follow} has ended, even by SIGKILL.
     * Otherwise it would go on changing the store while the next run of the command makes its plan.
     */
    void endWithParent();

    /** A connection to the machine's daemon, for the caller to close. */
    Hsm daemon();

    /** Whether something accepts connections at this address. */
    boolean listens(URI address);

    /** Runs {@code doctor} against the daemon. */
    ExitCode doctor();

    /** Whether a folder is on a disk that has none of the machine's own folders, so that it may be one that leaves. */
    default boolean isOnOwnDisk(Path folder) {
        return Disk.isOnOwnDisk(folder, layout().ownFolders());
    }

    /** Whether the daemon or the service can change what is in a folder. Not if it is yet to be created. */
    default boolean isAccountsFolder(Path path) {
        List<String> accounts = List.of(Layout.DAEMON_USER, Layout.SERVICE_USER);
        try {
            PosixFileAttributes folder = Files.readAttributes(path, PosixFileAttributes.class);
            return accounts.contains(folder.owner().getName())
                    || (accounts.contains(folder.group().getName())
                            && folder.permissions().contains(PosixFilePermission.GROUP_WRITE));
        } catch (IOException e) {
            return false;
        }
    }

    default Result attempt(String... command) {
        return run(new byte[0], List.of(command));
    }

    default boolean succeeds(String... command) {
        return attempt(command).status() == 0;
    }

    default Result require(String... command) {
        return require(new byte[0], command);
    }

    default Result require(byte[] input, String... command) {
        Result result = run(input, List.of(command));
        if (result.status() != 0) {
            throw new CliException(
                    ExitCode.DAMAGED,
                    "`" + String.join(" ", command) + "` ended with " + result.status() + ": "
                            + result.errors().strip());
        }
        return result;
    }
}
