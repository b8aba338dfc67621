// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.JobOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequesterIdTest {
    private static final JobOrigin JOB = new JobOrigin("acme/app, started by github:Ann, account github:4711");
    private static final RequesterId CI = RequesterId.ofClient("ci", List.of("dev", "ops"));

    @Test
    void programs_people_clients_and_jobs_have_the_stored_forms_of_earlier_releases() {
        Actor program = new Actor("uid:1000", 7, "", "pkcs11");

        assertEquals("uid:1000", RequesterId.ofProgram(program).text());
        assertEquals(
                "uid:1000 alice", RequesterId.ofProgram(program.as("alice")).text());
        assertEquals(
                "person:alice",
                RequesterId.ofPerson(program.as(RequesterId.personLogin("alice")))
                        .text());
        assertEquals("client:ci owner:dev owner:ops", CI.text());
        assertEquals(
                "client:ci owner:dev owner:ops github:ann github:4711",
                CI.withStarter(JOB).text());
        assertEquals("github:ann github:4711", RequesterId.ofStarter(JOB).text());
        assertEquals(CI, CI.withStarter(new JobOrigin("")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'uid:1000'                        | 'uid:1000'    | 'uid:1000'
            'uid:1000 alice'                  | 'uid:1000'    | 'alice (uid:1000)'
            'sid:S-1-5-18 ann lee'            | 'sid:S-1-5-18' | 'ann, lee (sid:S-1-5-18)'
            'uid:990 person:ann'              | 'uid:990'     | 'person:ann (uid:990)'
            'uid:990 client:ci'               | 'uid:990'     | 'client:ci (uid:990)'
            'client:ci'                       | 'client:ci'   | 'ci'
            'client:ci owner:dev'             | 'client:ci'   | 'ci (owner dev)'
            'client:ci owner:b owner:a'       | 'client:ci'   | 'ci (owners b, a)'
            'client:ci owner:dev github:ann'  | 'client:ci'   | 'ci (owner dev)'
            'uid:1  two blanks '              | 'uid:1'       | ', two, blanks,  (uid:1)'
            ' '                               | ''            | ' ()'
            ''                                | ''            | ''
            """)
    void any_stored_text_is_kept_and_can_be_shown(String text, String account, String words) {
        RequesterId requester = RequesterId.parse(text);

        assertEquals(text, requester.text());
        assertEquals(account, requester.account());
        assertEquals(words, requester.describe());
    }

    @Test
    void the_name_of_a_programs_account_follows_that_account() {
        assertEquals("uid:7, build", RequesterId.parse("uid:7").describe(Optional.of("build")));
        assertEquals("alice (uid:7, a$1\\)", RequesterId.parse("uid:7 alice").describe(Optional.of("a$1\\")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            uid:1000 ann,               true
            uid:1000 ann lee,           true
            client:ann owner:dev,       true
            client:ci owner:b owner:ann, true
            uid:1000 anna,              false
            uid:990 person:ann,         false
            client:ci owner:anna,       false
            client:ci owner:b github:ann, false
            """)
    void it_names_a_person_as_its_login_its_client_or_an_owner(String text, boolean namesAnn) {
        assertEquals(namesAnn, RequesterId.parse(text).names("ann"));
    }

    @Test
    void a_rule_admits_a_client_by_its_login_or_an_owner_but_not_by_a_bare_name() {
        assertTrue(CI.isAmong(List.of("uid:0", "client:ci")));
        assertTrue(CI.isAmong(List.of("owner:ops")));
        assertFalse(CI.isAmong(List.of("ci", "ops", "owner:op", "client:ci owner:dev")));
    }

    @Test
    void a_client_is_the_same_client_with_other_owners_but_another_requester() {
        RequesterId later = RequesterId.ofClient("ci", List.of("ops"));

        assertTrue(later.isClient("ci"));
        assertNotEquals(CI, later);
        assertFalse(CI.isClient("c"));
        assertFalse(RequesterId.parse("uid:990 client:ci owner:dev").isClient("ci"));
    }

    @Test
    void only_the_login_of_a_client_stands_for_a_client() {
        assertEquals(Optional.of("ci"), RequesterId.clientOf(RequesterId.clientLogin("ci")));
        assertEquals(Optional.empty(), RequesterId.clientOf("ci"));
        assertEquals(Optional.empty(), RequesterId.clientOf("owner:ci"));
        assertEquals("ann", RequesterId.nameOf("person:ann"));
        assertEquals(
                List.of("ci", "dev", "ops"),
                CI.accounts().stream().map(RequesterId::nameOf).toList());
    }
}
