// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.ferrohsm.interop.fixture.CPrograms;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenarios of src/test/sh/private-daemon.sh, each in a mount namespace of its own. */
class PrivateDaemonScenariosIT {
    private static final Path SCRIPT = Product.PROJECT.resolve("interop-tests/src/test/sh/private-daemon.sh");
    private static final int UNSUPPORTED = 77;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services_and_restricted_programs_get_their_own_daemon",
                "short_programs_keep_it_running_and_time_in_suspend_counts",
                "it_avoids_a_folder_of_another_user_and_leaves_volumes_free",
                "root_keeps_no_daemon_in_a_folder_that_others_can_change",
                "a_replaced_product_and_a_restored_store_get_a_new_daemon",
                "twenty_programs_try_a_broken_java_once",
                "the_socket_unit_of_a_user_replaces_it",
            })
    void holds(String scenario) {
        assumeTrue(System.getProperty("user.name").equals("root"));
        Home home = new Home(folder, "daemon.linger-seconds = 120").byDefault();
        assumeTrue(home.run("unshare", "--mount", "true").exit() == 0, "mount namespaces are not permitted");
        home.newToken("scenario");
        Outcome outcome = home.with("LIMITED", CPrograms.named("limited").toString())
                .with("PIN", Home.PIN)
                .run(
                        "unshare",
                        "--mount",
                        "sh",
                        SCRIPT.toString(),
                        home.product().root().toString(),
                        scenario);
        assumeTrue(outcome.exit() != UNSUPPORTED, outcome::errors);
        outcome.succeeded();
    }
}
