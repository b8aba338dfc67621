// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.Test;

class AuditPruneTest extends CliTest {
    private String file(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void a_pruned_log_verifies_alone_and_with_its_archives_and_can_be_backed_up() throws IOException {
        operator.hasToken("demo");
        long second = operator.succeeds("audit", "prune", file("1"), "--json")
                .json()
                .get("before")
                .asLong();
        operator.makesKey("aes:128", "k");
        long third = operator.succeeds("audit", "prune", file("2"), "--json")
                .json()
                .get("before")
                .asLong();
        assertEquals(List.of("LOG_SEGMENT", "TOKEN_STATE", "LOG_PRUNE"), operator.recorded("operation"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("1"))));

        String alone = operator.succeeds("audit", "verify").out();
        assertTrue(alone.contains("Not checked: the archived records 0 to " + (third - 1) + "."), alone);
        assertTrue(alone.contains("an older copy of the whole store would look the same"), alone);
        assertEquals(
                third + 3,
                operator.succeeds("audit", "verify", "--archive", file("1"), "--archive", file("2"), "--json")
                        .json()
                        .get("records")
                        .asLong());
        assertEquals(
                second,
                operator.succeeds("audit", "verify", "--file", file("2"), "--json")
                        .json()
                        .get("first")
                        .asLong());
        assertEquals(
                Damage.MISSING.exitCode(),
                operator.runs("audit", "verify", "--archive", file("1")).code());

        assertEquals(
                1,
                operator.records("--file", file("2"), "--operation", "KEY_GENERATE")
                        .size());
        assertTrue(
                operator.runs("audit", "prove", "--record", "" + second).err().contains("has been archived"));
        operator.succeeds("audit", "prove", "--record", "" + second, "--file", file("2"));
        operator.succeeds("backup", "create", file("backup"));
        operator.succeeds("backup", "verify", file("backup"));
    }

    @Test
    void nothing_is_deleted_while_an_anchor_lacks_the_checkpoint_or_the_archive_cannot_be_written() throws IOException {
        Files.writeString(
                operator.configuration(), "audit.anchors = file:" + file("away/notes"), StandardOpenOption.APPEND);
        Outcome refused = operator.runs("audit", "prune", file("1"));
        assertTrue(refused.err().contains("no record was deleted"), refused.err());
        assertFalse(Files.exists(folder.resolve("1")));
        Files.createDirectory(folder.resolve("away"));
        assertEquals(
                ExitCode.USAGE.code(),
                operator.runs("audit", "prune", file("missing/1")).code());
        assertEquals("LOG_CREATE", operator.recorded("operation").get(0));

        operator.succeeds("audit", "prune", file("1"));
        operator.succeeds("audit", "anchor");
        String said = operator.succeeds("audit", "verify", "--anchor", file("away/notes"))
                .out();
        assertTrue(said.contains("away/notes agrees") && !said.contains("not compared without the archives"), said);
    }

    @Test
    void an_archive_whose_records_were_not_yet_deleted_is_no_damage_unless_it_differs() throws IOException {
        operator.hasToken("demo");
        operator.succeeds("audit", "prune", file("1"));
        operator.succeeds("audit", "export", file("2"));
        operator.makesKey("aes:128", "k");
        String[] verify = {"audit", "verify", "--archive", file("1"), "--archive", file("2")};
        operator.succeeds(verify);

        Files.writeString(folder.resolve("2"), "record 999 AAAA\n", StandardOpenOption.APPEND);
        assertTrue(operator.runs(verify).code() >= 40);
    }

    @Test
    void maintenance_lists_what_is_left_to_a_person_with_its_command() throws IOException {
        Files.writeString(operator.configuration(), "audit.archive.records = 1", StandardOpenOption.APPEND);
        operator.hasToken("demo");

        String said = operator.succeeds("maintain").out();
        assertTrue(said.matches("(?s).*\nto do +log-size: [^\n]*`ferrohsm audit prune FILE`.*"), said);
        assertTrue(operator.succeeds("maintain", "--json")
                .json()
                .findValuesAsText("command")
                .contains("ferrohsm audit prune FILE"));
    }

    @Test
    void archives_in_a_place_are_found_and_verified_by_its_name() throws IOException {
        assertEquals(ExitCode.USAGE.code(), operator.runs("audit", "prune").code());
        Files.writeString(operator.configuration(), "backup.to = " + file("place"), StandardOpenOption.APPEND);
        operator.hasToken("demo");
        operator.makesKey("aes:128", "k");
        Path first = Path.of(
                operator.succeeds("audit", "prune", "--json").json().get("file").asText());
        operator.succeeds("audit", "prune");

        String said = operator.succeeds("maintain").out();
        assertTrue(said.contains("Every place has every archive, 2 in all."), said);
        assertEquals(
                0,
                operator.succeeds("audit", "verify", "--archive", file("place"), "--json")
                        .json()
                        .get("first")
                        .asLong());
        assertEquals(
                1,
                operator.records("--file=" + first.getParent(), "--operation", "KEY_GENERATE")
                        .size());
        assertEquals(
                2,
                operator.succeeds("backup", "verify", file("place"), "--json")
                        .json()
                        .get("archives")
                        .size());

        Files.writeString(first, Files.readString(first).replaceFirst("record 1 .*\n", ""));
        assertEquals(
                ExitCode.DAMAGED.code(),
                operator.runs("backup", "verify", file("place")).code());
        assertEquals(ExitCode.PROBLEMS.code(), operator.runs("maintain").code());
    }
}
