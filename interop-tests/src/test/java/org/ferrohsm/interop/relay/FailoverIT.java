// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each case of src/test/resources/failover with each client, with an address for each node and with one for all. The property {@code
 * network.all} adds the long cases, and {@code network.cases} selects runs whose names contain a regular expression.
 */
class FailoverIT {
    private enum Client {
        C(NetworkProgram::driver),
        JAVA(JavaDriver::new);

        @SuppressWarnings("ImmutableEnumChecker")
        final BiFunction<Path, Map<String, String>, Driver> driver;

        Client(BiFunction<Path, Map<String, String>, Driver> driver) {
            this.driver = driver;
        }
    }

    private static Cluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new Cluster(folder);
        cluster.start();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @TestFactory
    List<DynamicTest> both_clients_pass_each_case(@TempDir Path folder) throws IOException {
        Pattern wanted = Pattern.compile(System.getProperty("network.cases", ""));
        List<DynamicTest> runs = new ArrayList<>();
        for (FailoverCase each : FailoverCase.all()) {
            for (Client client : Client.values()) {
                for (Site.Layout layout : Site.Layout.values()) {
                    String name = each.name() + ": " + client + ", " + layout;
                    String unique = String.valueOf(runs.size());
                    if (wanted.matcher(name).find() && (!each.isLong() || Boolean.getBoolean("network.all"))) {
                        runs.add(dynamicTest(name, () -> {
                            try (Site site = new Site(cluster, layout, Files.createDirectory(folder.resolve(unique)))) {
                                each.run(site, client.driver, unique);
                            }
                        }));
                    }
                }
            }
        }
        assertFalse(runs.isEmpty(), "no case matches " + wanted);
        return runs;
    }
}
