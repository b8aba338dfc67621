// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link Decade} in a process of its own, where the store has a small file system. Here the operator and the clients come
 * every 30 days; {@code make ten-years} has them come daily, and takes more seeds.
 */
@Tag("slow")
class TenYearsTest {
    private static final String MOUNT =
            "mount -t tmpfs -o size=128m,mode=700 volume \"$0\" && mount -t tmpfs -o mode=700 home \"$1\" && shift && exec \"$@\"";

    @TempDir
    Path folder;

    @Test
    void a_server_whose_operator_follows_the_findings_serves_every_client_and_hardly_grows() throws Exception {
        for (long seed : Walks.seeds("1").toArray()) {
            Path home = Files.createDirectory(folder.resolve("home-" + seed));
            Path volume = Files.createDirectory(folder.resolve("volume-" + seed));
            List<String> mounting = List.of("unshare", "-rm", "sh", "-c", MOUNT, volume.toString(), home.toString());
            // Without user namespaces, the volume does not fill.
            boolean canMount = Answer.of(() -> run(mounting, List.of("true"))).done();
            String days = System.getProperty("ferrohsm.years.days", "30");
            System.out.print(run(
                    canMount ? mounting : List.of(),
                    ChildJvm.longRunCommand(
                            Decade.class.getName(), home.toString(), volume.toString(), "" + seed, days)));
        }
    }

    private String run(List<String> wrapper, List<String> command) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Stream.concat(wrapper.stream(), command.stream()).toList())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(2, TimeUnit.HOURS) || process.exitValue() != 0) {
                throw new IOException(Files.readString(output));
            }
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
