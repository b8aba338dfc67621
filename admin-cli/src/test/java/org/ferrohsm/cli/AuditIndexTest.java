// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AuditIndexTest extends CliTest {
    private static final String COUNT = "SELECT count(*) FROM entry WHERE name LIKE 'audit.index.0%'";

    private HsmRuntime open() {
        return HsmRuntime.open(HsmConfig.load(operator.environment()));
    }

    private String search(String... more) {
        return operator.succeeds(Stream.concat(Stream.of("audit", "show", "--key", "release"), Stream.of(more))
                        .toArray(String[]::new))
                .out();
    }

    private static long indexEntries(Path database) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery(COUNT)) {
            assertTrue(count.next());
            return count.getLong(1);
        }
    }

    @Test
    void a_search_stays_right_through_a_new_root_key_a_copy_and_a_restore() throws SQLException {
        operator.hasToken("demo");
        operator.makesKey("ec:P-256", "release");
        try (HsmRuntime runtime = open()) {
            runtime.auditLog()
                    .append(Collections.nCopies(
                            LogEntries.BLOCK, AuditEvent.of(AuditAction.LOGOUT).build()));
        }
        assertEquals(2, indexEntries(operator.database()), "a program indexes a block before it ends");
        String since = operator.succeeds("audit", "show", "--tail", "1", "--json")
                .json()
                .get(0)
                .get("time")
                .asText();
        assertEquals(
                StreamSupport.stream(operator.records().spliterator(), false)
                        .filter(record ->
                                !Instant.parse(record.get("time").asText()).isBefore(Instant.parse(since)))
                        .toList(),
                StreamSupport.stream(operator.records("--since", since).spliterator(), false)
                        .toList());
        String found = search();
        assertTrue(found.strip().endsWith("generated release"), found);

        operator.succeeds("seal", "rotate-root", "--yes");
        assertEquals(found, search());
        open().close();
        assertEquals(2, indexEntries(operator.database()), "the index is built again under the new key");
        assertEquals(found, search());

        String backup = folder.resolve("all.backup").toString();
        operator.succeeds("backup", "create", backup);
        Path copy = folder.resolve("copy.db");
        operator.succeeds("store", "copy", "sqlite:" + copy);
        assertEquals(2, indexEntries(copy));
        assertEquals(found, search("--store", "sqlite:" + copy));

        String restored = "sqlite:" + folder.resolve("restored.db");
        String oldLog = operator.succeeds("backup", "restore", backup, "--store", restored, "--json")
                .json()
                .get("oldLog")
                .asText();
        operator.succeeds(
                "key",
                "sign",
                "release",
                "--in",
                backup,
                "--out",
                backup + ".sig",
                "--pin",
                "env:PIN",
                "--store",
                restored);
        List<String> lines = search("--store", restored).lines().toList();
        assertEquals(2, lines.size(), lines.toString());
        assertTrue(
                lines.get(0).contains("restored from a backup") && lines.get(1).endsWith("signed with release"),
                lines.toString());
        assertEquals(found, search("--file", oldLog));
    }
}
