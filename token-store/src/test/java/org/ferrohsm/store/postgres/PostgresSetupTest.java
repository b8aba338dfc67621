// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.Samples;
import org.ferrohsm.store.fixture.Background;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("one-jdk")
class PostgresSetupTest extends OnPostgres {
    @ParameterizedTest
    @ValueSource(strings = {"off", "local", "remote_write"})
    void a_role_whose_commits_a_standby_could_lose_is_refused(String level) {
        String careless = server.asNewRole(url, "commits_" + level).replace("standby=none", "standby=required");
        server.sql("ALTER ROLE commits_" + level + " SET synchronous_commit = " + level);
        assertRefused("has synchronous_commit = " + level, () -> open(careless));
    }

    @Test
    void a_single_server_has_to_be_declared() {
        assertRefused("has no synchronous standby", () -> open(url.replace("&standby=none", "")));
    }

    @Test
    void a_running_node_stops_while_a_reloaded_setting_is_unsafe() {
        PostgresServer own = closing(server.copy());
        TokenStore node = open(own.newStore());
        for (String setting : List.of("fsync", "synchronous_commit")) {
            put(node, "before");
            own.set(setting, "off");
            assertRefused(setting + " = off", () -> put(node, "unsafe"));
            own.set(setting, "on");
        }
        assertEquals(List.of("before"), names(node));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void a_clock_that_is_an_hour_off_stops_only_its_own_node(int hours) {
        AtomicLong offset = new AtomicLong();
        InstantSource time = () -> Instant.now().plus(Duration.ofHours(offset.get()));
        Clock clock = time.withZone(ZoneOffset.UTC);
        TokenStore node = open(url, clock, System::nanoTime);

        String words = hours > 0 ? " s ahead of" : " s behind";
        assertRefused(
                words,
                () -> node.write(writer -> {
                    offset.set(hours);
                    writer.putEntry(Scopes.STORE, "during", new byte[1]);
                    return true;
                }));
        assertRefused(words, node::revision);
        assertRefused(words, () -> put(node, "wrong"));
        assertRefused(words, () -> open(url, clock, System::nanoTime));
        put(open(url), "other");
        offset.set(0);
        put(node, "right");
        assertEquals(List.of("other", "right"), names(node));
    }

    @Test
    void a_wrong_password_is_in_no_stack_trace() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "open sesame\n");
        StringWriter trace = new StringWriter();
        assertRefused("password authentication failed", () -> open(url.replaceFirst("file=[^&]*", "file=" + file)))
                .printStackTrace(new PrintWriter(trace));
        assertFalse(trace.toString().contains("sesame"));
    }

    @Test
    void a_granted_role_can_append_audit_records_but_not_delete_them() {
        String limited = server.asNewRole(url, "node");
        assertRefused("store migrate --grant", () -> open(limited));
        assertEquals(new Migration(0, 2), Stores.migrate(url, List.of("node"), tx -> true));
        TokenStore node = open(limited);
        node.write(writer -> {
            writer.appendAudit(Samples.audit(0));
            writer.appendAudit(Samples.audit(1));
            return true;
        });
        assertRefused(
                "permission denied",
                () -> node.write(writer -> {
                    writer.dropAudit(1);
                    return true;
                }));
    }

    @Test
    void a_missing_role_is_created_once_and_gets_each_new_password() throws IOException {
        Path first = Files.writeString(folder.resolve("first"), "it's $1 \\ ü\r\n");
        assertRefused("--create-role", () -> Stores.migrate(url, List.of("Pods-1"), tx -> true));
        assertTrue(Stores.createRole(url, "Pods-1", first));
        Stores.migrate(url, List.of("Pods-1"), tx -> true);
        String pods = url.replace("owner@", "Pods-1@").replaceFirst("file=[^&]*", "file=" + first);
        put(open(pods), "row");
        assertRefused("may not create roles", () -> Stores.createRole(pods, "more", first));

        Path second = Files.writeString(folder.resolve("second"), "another");
        assertFalse(Stores.createRole(url, "Pods-1", second));
        assertRefused("password authentication failed", () -> open(pods));
        put(open(pods.replace(first.toString(), second.toString())), "later");
    }

    @Test
    void a_role_that_is_not_ours_to_change_must_have_the_password_already() throws IOException {
        Path right = Files.writeString(folder.resolve("right"), "its own");
        Path wrong = Files.writeString(folder.resolve("wrong"), "another");
        for (String role : List.of("managed", "limited", "of_schema", "of_database", "disabled")) {
            Stores.createRole(url, role, right);
        }
        Stores.migrate(server.newStore(), List.of("of_schema"), tx -> true);
        server.sql("GRANT CONNECT ON DATABASE template1 TO of_database; ALTER ROLE disabled NOLOGIN");
        String limited = url.replace("owner@", "limited@").replaceFirst("file=[^&]*", "file=" + right);

        assertRefused("this user may not change it", () -> Stores.createRole(limited, "managed", wrong));
        assertRefused("it is this user", () -> Stores.createRole(limited, "limited", wrong));
        assertRefused("another schema uses it", () -> Stores.createRole(url, "of_schema", wrong));
        assertRefused("another database uses it", () -> Stores.createRole(url, "of_database", wrong));
        assertRefused("it is disabled", () -> Stores.createRole(url, "disabled", right));
        for (String role : List.of("managed", "limited", "of_schema", "of_database")) {
            assertFalse(Stores.createRole(limited, role, right));
        }
    }

    @Test
    void a_copy_that_fails_leaves_its_source_in_use() {
        TokenStore target = open(url);
        server.sql("ALTER TABLE " + PostgresServer.schema(url) + ".audit ADD CHECK (false)");
        TokenStore source = closing(Stores.open("memory:"));
        source.write(writer -> {
            writer.putEntry(Scopes.STORE, "audit.head", new byte[1]);
            writer.appendAudit(Samples.audit(0));
            return true;
        });
        assertRefused("check constraint", () -> StoreCopy.copy(source, target, false));
        assertEquals(List.of("audit.head"), names(source));
        assertEquals(List.of(), names(target));
    }

    @Test
    void nodes_that_start_together_create_one_store() {
        List<TokenStore> nodes = Background.all(
                3, i -> Stores.connect(url, new Node("n" + i, Clock.systemUTC(), System::nanoTime, () -> folder)));
        nodes.forEach(this::closing);
        long pid = ProcessHandle.current().pid();
        assertEquals(List.of("n1 " + pid, "n2 " + pid), nodes.get(0).status().get("nodes"));
    }

    @Test
    void an_upgrade_needs_stopped_nodes_and_consent_is_atomic_and_cannot_go_back() {
        String step = "ALTER TABLE entry ADD later int";
        TokenStore node = open(url);
        put(node, "kept");
        assertRefused("is in use; stop these nodes: ", () -> upgrade(tx -> true, step));
        assertEquals(new Migration(2, 2), upgrade(tx -> false, step));
        node.close();
        assertRefused(
                "no backup",
                () -> upgrade(
                        tx -> {
                            throw new StoreConflictException("no backup");
                        },
                        step));
        assertRefused("division by zero", () -> upgrade(tx -> true, step, "SELECT 1 / 0"));

        assertEquals(
                new Migration(2, 3), upgrade(tx -> tx.entryNames(Scopes.STORE).equals(List.of("kept")), step));
        assertRefused("upgrade FerroHSM", () -> open(url));
        assertRefused("upgrade FerroHSM", () -> upgrade(tx -> true));
    }

    private Migration upgrade(Predicate<StoreReader> consent, String... steps) {
        Schema later = new Schema(
                Stream.concat(Schema.CURRENT.steps().stream(), Stream.of(steps)).toList());
        return PostgresMaintenance.migrate(later, PostgresUrl.parse(url), List.of(), consent);
    }
}
