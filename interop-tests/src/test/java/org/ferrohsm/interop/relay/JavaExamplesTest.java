// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.PagePrograms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's Java programs that need no other library, with tokens outside their process. */
@Tag("slow")
class JavaExamplesTest {
    private static final int LEAST_PROGRAMS = 10;
    private static final String RIGHTS = "remote,sign,verify,encrypt,decrypt,wrap,unwrap,derive,create,rotate";

    @Test
    void every_program_runs_under_every_profile_with_a_daemon_and_over_the_network(@TempDir Path folder)
            throws Exception {
        try (TwoNodes nodes = new TwoNodes(folder)) {
            Node admin = nodes.admin();
            List<String> configurations = new ArrayList<>();
            for (String profile : List.of("default", "strict", "compat")) {
                admin.run("token init --label {} --profile {} --so-pin env:SO_PIN --pin env:PIN", profile, profile)
                        .succeeded();
                String daemon = "mode = daemon\ndaemon.socket = " + admin.socket() + "\ntoken = " + profile;
                try (FerroHsmProvider provider = (FerroHsmProvider) new FerroHsmProvider().configure(daemon)) {
                    String transport = PagePrograms.createKeys(provider, Node.PIN);
                    admin.asOfficer("key trust --token {} --unique-id {} --yes", profile, transport)
                            .succeeded();
                }
                Path file = folder.resolve(profile + ".remote");
                admin.asOfficer("client add {} --token {} --owner alice --allow {} --keys *", profile, profile, RIGHTS)
                        .succeeded();
                admin.asOfficer(
                                "client remote {} --token {} --nodes 127.0.0.1:{} --ca {} --out {}",
                                profile,
                                profile,
                                nodes.first.cable.port(),
                                nodes.certificate(),
                                file)
                        .succeeded();
                configurations.addAll(List.of("remote = " + file, daemon));
            }
            long run = PagePrograms.run(folder, Node.PIN, false, configurations);
            assertTrue(run >= (long) LEAST_PROGRAMS * configurations.size(), run + " programs");
        }
    }
}
