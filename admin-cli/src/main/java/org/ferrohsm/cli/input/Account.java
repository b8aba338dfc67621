// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** Accounts of this machine, as requests name them. */
public final class Account {
    private Account() {}

    /** {@code uid:N} of a user's name or number. */
    public static String of(String user) {
        if (user.matches("uid:[0-9]+")) {
            return user;
        }
        if (user.matches("[0-9]+")) {
            return "uid:" + user;
        }
        return "uid:" + number(user);
    }

    /** The user's name on this machine, empty if it has none here. */
    public static Optional<String> name(String account) {
        return account.matches("uid:[0-9]+")
                ? answer("getent", "passwd", account.substring("uid:".length()))
                        .map(entry -> entry.substring(0, Math.max(0, entry.indexOf(':'))))
                        .filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    private static String number(String user) {
        return answer("id", "-u", "--", user)
                .filter(answer -> answer.matches("[0-9]+"))
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "there is no user " + user + " on this machine: use the numeric user id"));
    }

    /** What a command of the system says, empty if it fails or there is none. */
    private static Optional<String> answer(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0
                    ? Optional.of(answer)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
