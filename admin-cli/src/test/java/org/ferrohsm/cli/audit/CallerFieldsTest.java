// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.UUID;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A program that calls itself what another user's actor looks like. */
class CallerFieldsTest {
    private static final UUID ID = new UUID(0, 1);
    private static final AuditRecord RECORD = new AuditRecord(
            ID,
            1,
            "node",
            ID,
            0,
            0,
            AuditEvent.of(AuditAction.SIGN)
                    .actor(new Actor("uid:1001", 77, "bob", "sshd uid:0 pid 812 as alice"))
                    .build(),
            new byte[32]);

    @ParameterizedTest
    @CsvSource({
        "--account, 1001, 0",
        "--account, uid:1001, uid:100",
        "--pid, 77, 812",
        "--login, bob, alice",
        "--actor, as bob, as alice",
        "--actor, uid 1001, uid 0",
        "--actor, sshd, pid 812"
    })
    void filters_find_it_as_itself_and_not_as_the_other(String option, String own, String other) {
        assertTrue(CommandLine.populateCommand(new RecordFilter(), option, own).accepts(RECORD));
        assertFalse(
                CommandLine.populateCommand(new RecordFilter(), option, other).accepts(RECORD));
    }

    @Test
    void exports_have_a_field_for_each_fact() {
        assertTrue(RecordFormat.cef.line(RECORD).contains("suser=bob suid=uid:1001 spid=77 sproc=sshd"));
        assertTrue(RecordFormat.jsonl
                .line(RECORD)
                .contains("\"account\":\"uid:1001\",\"pid\":77,\"login\":\"bob\",\"program\":\"sshd"));
        assertTrue(RecordFormat.otel.line(RECORD).contains("ferrohsm.login"));
    }
}
