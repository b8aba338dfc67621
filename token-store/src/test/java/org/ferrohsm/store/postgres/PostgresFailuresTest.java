// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.Samples;
import org.ferrohsm.store.fixture.Background;
import org.ferrohsm.store.fixture.FaultyNetwork;
import org.ferrohsm.store.fixture.FaultyNetwork.Failure;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("one-jdk")
class PostgresFailuresTest extends OnPostgres {
    private static final String WAITING = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    private final FaultyNetwork network;
    private final String remote;

    PostgresFailuresTest() throws IOException {
        network = closing(new FaultyNetwork(server.port()));
        remote = PostgresServer.at(url, network.port());
    }

    @Test
    void a_dead_node_loses_the_lock_and_an_equally_slow_live_one_keeps_it() {
        TokenStore dead = open(remote);
        TokenStore other = open(url);
        TokenStore slow = open(server.newStore());
        slow.write(patient -> {
            assertRefused(
                    "Cannot use PostgreSQL",
                    () -> dead.write(writer -> {
                        writer.putEntry(Scopes.STORE, "dead", new byte[1]);
                        writer.tokens();
                        network.freeze();
                        put(other, "other");
                        network.reconnect(server.port());
                        return true;
                    }));
            patient.putEntry(Scopes.STORE, "slow", new byte[1]);
            return true;
        });
        assertEquals(List.of("other"), names(dead));
        assertEquals(List.of("slow"), names(slow));
    }

    @Test
    void a_node_answers_nothing_while_the_database_is_away_and_misses_nothing_even_if_its_clock_stood_still() {
        TokenStore node = open(remote, Clock.systemUTC(), () -> 0);
        put(node, "before");
        long before = node.revision();
        network.disconnect();
        assertRefused("Cannot use PostgreSQL", node::revision);
        put(open(url), "meanwhile");
        network.reconnect(server.port());

        assertNotEquals(before, node.revision());
        put(node, "then");
        network.reconnect(server.port());
        assertEquals(List.of("before", "meanwhile", "then"), names(node));
    }

    @Test
    void an_interrupted_commit_succeeds_exactly_if_it_happened() {
        TokenStore node = open(remote);
        network.failAt("arrived", Failure.LOST_REPLY);
        put(node, "arrived");
        network.failAt("vanished", Failure.LOST_REQUEST);
        assertEquals(
                Kind.INACCESSIBLE,
                assertRefused("Cannot use PostgreSQL", () -> put(node, "vanished"))
                        .kind());
        assertEquals(List.of("arrived"), names(node));
    }

    @Test
    void a_full_disk_at_any_write_of_a_commit_changes_nothing() {
        TokenStore node = open(url);
        String here = "SET search_path = " + PostgresServer.schema(url) + "; ";
        server.sql(
                here + "CREATE FUNCTION no_space() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END'");
        for (String table : List.of("entry", "recent_commit", "state")) {
            server.sql(here + "CREATE TRIGGER no_space AFTER INSERT OR UPDATE ON " + table
                    + " EXECUTE FUNCTION no_space()");
            assertEquals(
                    Kind.FULL,
                    assertRefused("free some space", () -> put(node, table)).kind());
            server.sql(here + "DROP TRIGGER no_space ON " + table);
        }
        put(node, "later");
        assertEquals(List.of("later"), names(node));
    }

    @Test
    void all_writers_of_a_lost_commit_fail() {
        TokenStore node = open(remote);
        List<Background<Boolean>> queue = new ArrayList<>();
        network.failAt("follower", Failure.LOST_REQUEST);
        assertRefused(
                "Cannot use PostgreSQL",
                () -> node.write(writer -> {
                    writer.putEntry(Scopes.STORE, "leader", new byte[1]);
                    return queue.add(new Background<>(() -> put(node, "follower")).queued());
                }));
        assertRefused("Cannot use PostgreSQL", queue.get(0)::get);
        assertEquals(List.of(), names(node));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void lost_commits_leave_no_cached_row_even_if_their_numbers_were_used_again(int laterCommits) {
        TokenStore witness = open(remote);
        put(witness, "kept");
        PostgresServer restored = closing(server.copy());
        put(witness, "lost");
        assertTrue(witness.lookup(tx -> tx.entry(Scopes.STORE, "lost")).isPresent());
        var before = witness.revision();
        String there = PostgresServer.at(url, restored.port());
        TokenStore newcomer = open(there);
        IntStream.range(0, laterCommits).forEach(i -> put(newcomer, "kept"));
        network.reconnect(restored.port());

        // A new revision makes the audit log compare its head, which tells what was lost.
        assertNotEquals(before, witness.revision());
        assertTrue(witness.lookup(tx -> tx.entry(Scopes.STORE, "lost")).isEmpty());
        put(witness, "later");
        assertEquals(List.of("kept", "later"), names(newcomer));
    }

    @Test
    void every_node_sees_the_mark_of_a_loss_that_an_older_node_has_left_until_one_removes_it() {
        TokenStore node = open(url);
        put(node, "kept");
        assertFalse(node.isMarkedLost());
        server.sql("UPDATE " + PostgresServer.schema(url) + ".state SET lost = true");
        assertTrue(node.isMarkedLost());
        open(url).clearLostMark();
        assertFalse(node.isMarkedLost());
    }

    @Test
    void a_store_that_accepts_a_loss_gives_its_objects_only_to_a_backup() {
        TokenRow token = Samples.token(1);
        ObjectRow key = Samples.object(token);
        open(url).write(writer -> {
            writer.insertToken(token);
            writer.insertObject(key);
            return true;
        });
        TokenStore salvage = open(url + "&accept-loss=true");
        assertRefused("only be backed up", () -> salvage.lookup(tx -> tx.findObjects(token.id(), Map.of(), 0, 1)));
        assertRefused("only be backed up", () -> salvage.read(tx -> tx.object(token.id(), key.id())));
        assertRefused("only be backed up", () -> salvage.write(tx -> tx.deleteObject(token.id(), key.id())));
        assertEquals(List.of(key.id()), salvage.read(tx -> {
            List<UUID> ids = new ArrayList<>();
            tx.forEachObject(token.id(), row -> ids.add(row.id()));
            return ids;
        }));
    }

    @Test
    void all_nodes_resume_after_a_long_outage() {
        AtomicLong nanos = new AtomicLong();
        List<TokenStore> nodes =
                List.of(open(remote, Clock.systemUTC(), nanos::get), open(remote, Clock.systemUTC(), nanos::get));
        network.disconnect();
        nodes.forEach(node -> assertRefused("Cannot use PostgreSQL", node::revision));
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        network.reconnect(server.port());
        nodes.forEach(node -> put(node, "back"));
        assertEquals("2", server.sql("SELECT commits FROM " + PostgresServer.schema(url) + ".state"));
    }

    @Test
    void a_forgotten_node_neither_uses_nor_stops_a_store_that_replaced_its_own() {
        TokenStore forgotten = open(url);
        put(forgotten, "old");
        server.sql("DROP SCHEMA " + PostgresServer.schema(url) + " CASCADE");
        TokenStore successor = open(url);
        assertRefused("a different store", forgotten::revision);
        assertTrue(put(successor, "new"));
    }

    @Test
    void a_commit_that_is_visible_but_on_no_standby_is_not_acknowledged() {
        PostgresServer primary = closing(server.copy());
        PostgresServer standby = closing(primary.addStandby());
        AtomicLong step = new AtomicLong();
        AtomicLong nanos = new AtomicLong();
        TokenStore node = open(replicated(primary.port()), Clock.systemUTC(), () -> nanos.addAndGet(step.get()));
        put(node, "safe");
        standby.stop();
        Background<Boolean> commit = new Background<>(() -> put(node, "unsafe"));
        primary.await("EXISTS (SELECT " + WAITING + ")");
        step.set(Timeouts.IN_DOUBT.toNanos());
        primary.sql("SELECT pg_cancel_backend(pid) " + WAITING);

        assertEquals(Kind.IN_DOUBT, assertRefused("may or may not", commit::get).kind());
        assertEquals("2", primary.sql("SELECT count(*) FROM " + PostgresServer.schema(url) + ".entry"));
    }

    @Test
    void a_suspended_node_does_not_trust_an_old_primary_that_still_answers() {
        PostgresServer old = closing(server.copy());
        PostgresServer promoted = closing(old.addStandby());
        TokenStore suspended = open(replicated(old.port(), promoted.port()), Clock.systemUTC(), () -> 0);
        put(suspended, "before");
        long before = suspended.revision();
        promoted.sql("SELECT pg_promote()");
        closing(promoted.addStandby());
        put(open(replicated(promoted.port())), "destroyed");

        assertNotEquals(before, suspended.revision());
        put(suspended, "later");
        assertEquals(List.of("before", "destroyed", "later"), names(suspended));
    }

    private String replicated(int... ports) {
        return PostgresServer.at(url, ports).replace("&standby=none", "");
    }
}
