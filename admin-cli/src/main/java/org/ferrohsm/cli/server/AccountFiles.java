// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.platform.OtherAccounts;

/** Work on the files of the daemon or the service. It is done as that account, so its links lead only where it can go itself. */
record AccountFiles(ServerSystem system, String user) {
    private static final int MOST_LINKS = 8;

    /** A killed run leaves its input short, and that must not take the file's name. */
    private static final String WRITE = """
            mkdir -p "${1%/*}" && rm -f "$2" && cat >"$2" && [ "$(wc -c <"$2")" = "$3" ] &&
            sync "$2" && mv -fT "$2" "$1" && sync "${1%/*}"
            """;

    static AccountFiles ofDaemon(ServerSystem system) {
        return new AccountFiles(system, Layout.DAEMON_USER);
    }

    static AccountFiles ofService(ServerSystem system) {
        return new AccountFiles(system, Layout.SERVICE_USER);
    }

    Path home() {
        return user.equals(Layout.DAEMON_USER)
                ? system.layout().home()
                : system.layout().serviceHome();
    }

    /** Creates the home, and gives the account all in it. Links stay as they are, so that root's can be told from its own. */
    void giveHome() {
        Disk.createPrivateFolder(home());
        // The home itself may be a link that root has made.
        system.require(
                "find",
                home() + "/.",
                "-ignore_readdir_race",
                "!",
                "-type",
                "l",
                "!",
                "-user",
                user,
                "-execdir",
                "chown",
                "-h",
                "--",
                user + ":",
                "{}",
                "+");
    }

    /** Whether the daemon or the service can change where a path leads. */
    boolean isExposed(Path path) {
        return isExposed(path, MOST_LINKS);
    }

    /** A link of root's can lead through a folder of theirs, wherever it ends. */
    private boolean isExposed(Path path, int linksLeft) {
        for (Path each = path.getParent(); each != null; each = each.getParent()) {
            if (system.isAccountsFolder(each)
                    || OtherAccounts.isOpenStep(each)
                    || (Files.isSymbolicLink(each)
                            && (linksLeft == 0 || isExposed(Disk.nextStep(each).resolve("."), linksLeft - 1)))) {
                return true;
            }
        }
        return path.startsWith(home());
    }

    /** Reads a file that root's settings name. Root reads it itself only if neither account can have chosen it. */
    byte[] read(Path file) {
        return isExposed(file) || Files.isSymbolicLink(file) ? readAsAccount(file) : TextFile.bytes(file);
    }

    byte[] readAsAccount(Path file) {
        String subject = Files.isSymbolicLink(file) ? " is a link to " + Disk.target(file) : " is needed";
        ServerSystem.Result result =
                system.run(new byte[0], command("head -c \"$2\" -- \"$1\"", file, SmallText.MAX + 1));
        if (result.status() != 0) {
            throw new CliException(
                    ExitCode.REFUSED,
                    file + subject + ", which " + user + " cannot read: remove it, or let that user read the file");
        }
        if (result.output().length > SmallText.MAX) {
            throw new CliException(ExitCode.USAGE, file + " is too long for the safe (over 1 MiB): move it away");
        }
        return result.output();
    }

    /** Writes a private file of the account's, whole or not at all. */
    void write(Path file, byte[] content) {
        if (isExposed(file)) {
            change(file, content, WRITE, Disk.partOf(file), content.length);
        } else {
            Disk.createPublicFolder(file.resolveSibling(""));
            Disk.writeSecret(file, content);
            new AccountSetup(system).give(file, user);
        }
    }

    /** Fails unless the account can write to a folder that root cannot safely give to it, or that is not root's to give. */
    void requireWritable(Path folder) {
        if (system.run(new byte[0], command("test -w \"$1\"", folder)).status() != 0) {
            throw new CliException(
                    ExitCode.REFUSED,
                    user + " cannot write to " + folder + ": check that it is the folder you mean, run `chown -R "
                            + user + ": " + ShellCommand.quote(folder) + "`, and repeat this command");
        }
    }

    void delete(Path file) {
        if (isExposed(file)) {
            change(file, new byte[0], "rm -f -- \"$1\"");
        } else {
            Disk.delete(file);
        }
    }

    /** Runs a script that changes {@code path}, which is its first argument. */
    void change(Path path, byte[] input, String script, Object... more) {
        giveHome();
        ServerSystem.Result result = system.run(
                input,
                command(script, Stream.concat(Stream.of(path), Stream.of(more)).toArray()));
        if (result.status() != 0) {
            throw new CliException(
                    ExitCode.REFUSED,
                    user + " cannot change " + path + " (" + result.errors().strip()
                            + "): remove any link on the way to it, or let that user write there");
        }
    }

    /** A script as the account. It gets a session of its own, since it could otherwise type at root's terminal. */
    List<String> command(String script, Object... arguments) {
        return Stream.concat(
                        Stream.of(
                                "setsid",
                                "--wait",
                                "runuser",
                                "-u",
                                user,
                                "--",
                                "sh",
                                "-c",
                                "cd / && umask 077 && " + script,
                                "sh"),
                        Stream.of(arguments).map(String::valueOf))
                .toList();
    }
}
