// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.codesign.TimestampAuthority;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key timestamp}. */
@Command(
        name = "timestamp",
        description = {
            "adds a timestamp to signed Windows programs and jars",
            "It needs no key, no store and no votes. It skips files that have a timestamp, so it can be repeated."
        })
public final class KeyTimestamp extends Verb {
    @Parameters(paramLabel = "URL", description = "the server for timestamps (RFC 3161)")
    String url = "";

    @Option(
            names = "--files",
            arity = "1..*",
            required = true,
            paramLabel = "FILE",
            description = "the files that `key sign` has signed")
    List<Path> files = new ArrayList<>();

    KeyTimestamp(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        TimestampAuthority authority =
                new TimestampAuthority(url, invocation.settings().proxies());
        files.forEach(FileSet::requireRegular);
        List<Path> stamped = files.stream().filter(authority::stamp).toList();
        invocation
                .output()
                .statement(
                        stamped.isEmpty()
                                ? "Every file has a timestamp already."
                                : "Added a timestamp to " + SigningRun.named(stamped) + ".",
                        Map.of(
                                "timestamped",
                                stamped.stream().map(Path::toString).toList()));
        return ExitCode.OK;
    }
}
