// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.core.admin.ChangeOperations.ApiToken;
import picocli.CommandLine.Option;

/** The options for the API tokens that a task makes, and their files. */
final class ApiTokenFiles {
    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "where a new API token is written, as CLIENT.token (default: the current folder)")
    Path folder = Path.of("");

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            description = "how long a new API token is valid, at most 366 (default: 90)")
    long days = 90;

    /** An earlier token's file may be in use, so it is never replaced. */
    private Path file(String client) {
        Path file = folder.resolve(client + ".token");
        for (int number = 2; Files.exists(file, LinkOption.NOFOLLOW_LINKS); number++) {
            file = folder.resolve(client + "-" + number + ".token");
        }
        return file;
    }

    /** Fails before an approval is spent on a secret that could not be kept. */
    void requireWritable(String client) {
        NewFile.requireNew(file(client));
    }

    /** Returns a sentence that says so. */
    String write(ApiToken token) {
        Path file = file(token.client());
        NewFile.write(file, true, out -> out.write(token.secret() + "\n"));
        NewFile.sync(file);
        return "Wrote the API token of " + token.client() + " to " + file + ". It is valid until "
                + Instant.ofEpochMilli(token.expires()).truncatedTo(ChronoUnit.SECONDS)
                + ". Give it to the client's programs, and delete it here.";
    }
}
