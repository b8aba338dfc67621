// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.compliance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.compliance.Site.ALICE;
import static org.ferrohsm.interop.walk.compliance.Site.OLGA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores whose access, rules, seals, backups or log are bad. */
@Tag("slow")
class BadStoresTest extends WithSpoiltStore {
    @Test
    void every_check_has_a_bad_store() {
        Set<Check> without = EnumSet.allOf(Check.class);
        without.removeIf(Check::isYours);
        Stream.of(BadStoresTest.class, BadKeysTest.class, BadInstallationIT.class)
                .flatMap(tests -> Stream.of(tests.getDeclaredMethods()))
                .filter(test -> test.isAnnotationPresent(Test.class) && test.isAnnotationPresent(BadFor.class))
                .forEach(test -> without.remove(test.getAnnotation(BadFor.class).value()[0]));
        assertEquals(Set.of(), without, "no test has these as the first check of its @BadFor");
    }

    @Test
    @BadFor(Check.NO_KEY_FILE)
    void a_key_file_counts_until_it_is_removed_and_the_root_key_is_rotated() throws IOException {
        site.today();
        assertBad("not met: The key file of the seal \"default\"");

        String phrase = " --passphrase env:PHRASE";
        site.node.environment().put("PHRASE", "correct horse battery staple");
        site.approved("seal add phrase --type passphrase" + phrase);
        site.approved("seal remove default --yes");
        site.approved("seal remove spare --yes --secret env:PHRASE");
        assertResult("not met: The file seal \"spare\" was removed", site.collect(""), Check.NO_KEY_FILE);
        site.approved("seal rotate-root --yes --secret env:PHRASE");
        assertResult("met", site.collect(""), Check.NO_KEY_FILE);
    }

    @Test
    @BadFor(Check.NO_KEY_FILE)
    void a_credential_in_a_plain_file_is_a_key_file() throws IOException {
        Path secret = site.node.write("credentials/ferrohsm.seal", new byte[32]);
        site.configure("audit.anchors = file:" + site.node.file("anchor") + "\nseal.credentials.folder = "
                + secret.getParent());
        site.restart();
        site.approved("seal add unit --type credential");
        site.today();
        assertBad("not met: .*The credential seal \"unit\" (reads its secret from a plain file|gets its secret)");
    }

    @Test
    @BadFor(Check.NAMED_LOGINS)
    void a_shared_pin_was_used() throws IOException {
        site.today();
        site.run("key list --pin env:PIN");
        assertBad("not met: The shared user PIN");
    }

    @Test
    @BadFor(Check.IDLE_PEOPLE)
    void a_person_never_came() throws IOException {
        site.run("user request bob --out {}", site.node.file("bob.request"));
        site.approved("user add bob --request " + site.node.file("bob.request") + OLGA);
        site.today();
        assertBad("not met: The user PIN of \"bob\"");
    }

    @Test
    @BadFor(Check.IDLE_CLIENTS)
    void a_client_was_forgotten_and_changing_it_is_no_use() throws IOException {
        site.approved("client add old --owner alice --allow sign --keys web" + OLGA);
        site.today();
        site.approved("client add old --replace --owner alice --allow sign,verify --keys web" + OLGA);
        assertBad("not met: The client \"old\"");
    }

    @Test
    @BadFor(Check.LEAST_PRIVILEGE)
    void a_client_has_every_key() throws IOException {
        site.today();
        site.approved("client add all --owner alice --allow sign --keys web,**" + OLGA);
        assertBad("not met: The client \"all\"");
    }

    @Test
    @BadFor(Check.SEPARATE_DUTIES)
    void one_approver_administers() throws IOException {
        site.today();
        site.policy(2, 1);
        assertBad("not met: .* a single approval");
    }

    @Test
    @BadFor(Check.APPROVED_CHANGES)
    void a_token_had_no_policy_until_it_was_initialised_again() throws IOException {
        site.token("wild", "strict");
        site.today();
        site.run("token init --token wild --label tame --yes --so-pin env:SO_PIN --pin env:PIN");
        assertResult("not met: .*The former token .* had no policy", site.collect(""), Check.APPROVED_CHANGES);
    }

    @Test
    @BadFor(Check.QUORUM_HOLDS)
    void a_key_under_a_quorum_is_not_protected() throws IOException {
        site.today();
        site.run("key generate --type ml-dsa:87 --label release --tags release" + ALICE);
        assertBad("not met: In \"acme\", release: NOT protected");
    }

    @Test
    @BadFor(Check.CLOSED_REVIEWS)
    void nobody_has_reviewed_an_emergency() throws IOException {
        site.daysAgo(3);
        site.run("key generate --type ml-dsa:87 --label release --tags release" + ALICE);
        String release = site.sign("release");
        assertEquals(17, site.node.run(release).code());
        site.daysAgo(2);
        site.board.vote(site.node, site.clock, "ann");
        site.run(release);
        site.today();
        assertBad("not met: A review in \"acme\"");

        site.approved("audit prune " + site.node.file("archive"));
        String report = site.collect("").text("report.html");
        assertTrue(report.matches(
                "(?s).*emergencies.csv</a> has no rows. <b>It can be incomplete.</b> The records before .*"));
    }

    @Test
    @BadFor(Check.WORKING_SEALS)
    void a_seal_has_lost_its_file() throws IOException {
        site.today();
        Files.delete(site.node.file(".config/ferrohsm/seals/spare.key"));
        assertBad("not met: The file seal \"spare\" does not work");
    }

    @Test
    @BadFor(Check.WORKING_SEALS)
    void two_seals_have_one_file() throws IOException {
        site.node.write(".config/ferrohsm/seals/twin.conf", "type = file\npath = ../seal.key\n".getBytes(UTF_8));
        site.approved("seal add twin");
        site.approved("seal remove spare --yes");
        site.today();
        assertBad("not seen: The only seal key");
    }

    @Test
    @BadFor(Check.INTACT_OBJECTS)
    void objects_were_deleted_from_the_database() throws IOException, SQLException {
        site.today();
        site.node.stop();
        try (Connection database = DriverManager.getConnection("jdbc:" + site.node.store());
                Statement update = database.createStatement()) {
            assertTrue(update.executeUpdate("DELETE FROM object") > 0);
        }
        site.start();
        site.run("compliance collect --out {}", site.node.file("damaged.zip"));
        assertResult("not met: The token in slot 0", Unpacked.of(site.node.file("damaged.zip")), Check.INTACT_OBJECTS);
    }

    @Test
    @BadFor(Check.RECENT_BACKUP)
    void the_only_backups_are_old_or_dated_in_the_future() throws IOException {
        site.run("backup create {}", site.node.file("old.backup"));
        site.daysAgo(-20);
        site.run("backup create {}", site.node.file("future.backup"));
        site.daysAgo(0);
        assertResult("not met: The newest backup was made on", site.collect(""), Check.RECENT_BACKUP);
    }

    @Test
    @BadFor(Check.REHEARSED_RESTORE)
    void a_rehearsal_counts_only_for_the_store_that_made_the_backup(@TempDir Path folder) throws IOException {
        site.today();
        try (Site other = good.copyTo(folder)) {
            other.today();
            String rehearsal = other.rehearse("today.backup");
            assertResult("met", other.collect(rehearsal), Check.REHEARSED_RESTORE);
            assertResult(
                    "not met: .* a backup that this store has not made",
                    site.collect(rehearsal),
                    Check.REHEARSED_RESTORE);
        }
    }

    @Test
    @BadFor(Check.SELF_TESTS)
    void a_self_test_failed_before_the_last_restart() throws IOException {
        site.today();
        site.node.failSelfTest();
        site.restart();
        site.restart();
        assertBad(
                "not met: On the node \"hsm\", FerroHSM failed to pass a self-test at [^\\[]*ECDSA gave a wrong result[^\\[]*\\[[^]]*]$");
    }

    @Test
    @BadFor(Check.INTACT_LOG)
    void the_store_was_rolled_back_and_its_log_filled_up_while_the_anchor_was_off(@TempDir Path snapshot)
            throws IOException {
        site.today();
        site.node.stop();
        Site.copy(site.node.file("store"), snapshot.resolve("store"));
        site.start();
        site.run(site.sign("web"));
        site.run("audit anchor");
        site.node.stop();
        Files.move(site.node.file("store"), snapshot.resolve("lost"));
        Files.move(snapshot.resolve("store"), site.node.file("store"));
        site.configure("");
        site.start();
        for (int i = 0; i < 10; i++) {
            site.run("key list" + ALICE);
        }
        assertResult("not seen: No anchor's copy", site.collect(""), Check.INTACT_LOG);

        assertResult(
                "not met: .*CHECKPOINT_MISMATCH",
                site.collect("--anchor " + site.node.file("anchor")),
                Check.INTACT_LOG);

        site.configure("audit.anchors = file:" + site.node.file("anchor"));
        site.restart();
        Answer refusal = site.node.run(site.sign("web"));
        assertTrue(!refusal.done() && refusal.text().contains("an older copy of the store"), refusal.text());
    }

    @Test
    @BadFor({Check.ANCHORED_LOG, Check.INTACT_LOG})
    void the_anchor_was_off_for_a_day() throws IOException {
        site.configure("");
        site.restart();
        site.clock.days = 10;
        LocalDate day = site.clock.date();
        site.run("key list" + ALICE);
        site.node.stop();
        site.configure("audit.anchors = file:" + site.node.file("anchor"));
        site.clock.days = 0;
        site.start();
        site.today();
        assertBad("not met: No anchor has a timely checkpoint of the records of " + day);
        assertTrue(
                site.check().contains("Missing: No anchor has a timely checkpoint of the records of " + day),
                site.check());
    }

    @Test
    @BadFor(Check.INTACT_LOG)
    void the_anchor_was_switched_off_after_the_first_checkpoint_of_a_day() throws IOException {
        site.daysAgo(10);
        String day = "The day " + site.clock.date() + " could have been rewritten until ";
        site.run("key list" + ALICE);
        site.run("audit anchor");
        site.configure("");
        site.restart();
        site.run("key list" + ALICE);
        site.node.stop();
        site.configure("audit.anchors = file:" + site.node.file("anchor"));
        site.clock.days = 0;
        site.start();
        site.today();
        assertBad("not seen: " + day);
        assertTrue(site.check().contains("Missing: " + day), site.check());
    }

    @Test
    @BadFor({Check.ANCHORED_LOG, Check.INTACT_LOG})
    void the_anchor_is_a_link_into_the_stores_folder() throws IOException {
        site.today();
        Files.createSymbolicLink(
                site.node.file("anchor"), Files.move(site.node.file("anchor"), site.node.file("store/anchor")));
        assertBad("not met: An anchor is in the store's own folder");
    }

    @Test
    @BadFor({
        Check.INTACT_LOG,
        Check.ANCHORED_LOG,
        Check.NAMED_LOGINS,
        Check.APPROVED_CHANGES,
        Check.APPROVED_MECHANISMS,
        Check.CNSA_USES,
        Check.SELF_TESTS
    })
    void a_shared_login_was_dated_out_of_the_period() throws IOException {
        site.today();
        site.daysAgo(500);
        site.run("key list --pin env:PIN");
        site.daysAgo(0);
        assertBad("not seen: Record [0-9]+ is dated .* out of order");
    }

    @Test
    @BadFor(Check.PRIVATE_DATABASE)
    void a_database_is_reached_without_tls(@TempDir Path folder) throws IOException {
        // The check does not take this spelling of the loopback address for one, so it stands for another machine.
        String url = PostgresServer.shared().newStore().replace("@127.0.0.1", "@127.1") + "&sslmode=%64isable";
        try (Node node = new Node(folder, url)) {
            node.start();
            node.run("token init --label acme --so-pin env:SO_PIN --pin env:PIN")
                    .succeeded();
            node.run("compliance collect --out {}", node.file("zip")).succeeded();
            assertResult(
                    "not met: PostgreSQL is reached without TLS",
                    Unpacked.of(node.file("zip")),
                    Check.PRIVATE_DATABASE);
        }
    }
}
