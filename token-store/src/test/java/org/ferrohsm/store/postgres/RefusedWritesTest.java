// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.WriteCheck;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.Samples;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link WriteCheck} against a server that answers reads, and refuses what the use of a key has to write. */
@Tag("slow")
@Tag("one-jdk")
class RefusedWritesTest extends OnPostgres {
    @Test
    void a_check_fails_from_the_first_refused_record_until_records_are_accepted_again() {
        String limited = server.asNewRole(url, "appender");
        Stores.migrate(url, List.of("appender"), tx -> true);
        TokenStore node = open(limited);
        WriteCheck check = new WriteCheck(node);
        String table = PostgresServer.schema(url) + ".audit";

        server.sql("REVOKE INSERT ON " + table + " FROM appender");
        check.testAfterRefusal();
        assertRefused(
                "permission denied",
                () -> check.write(tx -> {
                    tx.appendAudit(Samples.audit(0));
                    return true;
                }));
        assertRefused("permission denied", check::testAfterRefusal);
        assertRefused("permission denied", check::testAfterRefusal);

        server.sql("GRANT INSERT ON " + table + " TO appender");
        check.testAfterRefusal();
        assertEquals(OptionalLong.empty(), node.read(StoreReader::lastAudit));
        assertEquals(List.of(), names(node));

        // A check that is not asked to test writes nothing, and so cannot fail.
        server.sql("REVOKE INSERT ON " + table + " FROM appender");
        check.testAfterRefusal();
        assertRefused("permission denied", check::test);
    }

    @Test
    void a_server_that_has_been_made_read_only_fails_the_test() {
        PostgresServer own = closing(server.copy());
        WriteCheck check = new WriteCheck(open(own.newStore()));
        check.test();

        own.set("default_transaction_read_only", "on");
        assertRefused("read-only", check::test);
    }
}
