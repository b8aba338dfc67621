// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FailingAnchorTest {
    @TempDir
    Path folder;

    private record Scripted(String name, Runnable action) implements Anchor {
        @Override
        public void keep(Statement statement) {
            action.run();
        }
    }

    @Test
    void a_stuck_anchor_holds_up_neither_another_anchor_nor_the_end_of_the_program() throws InterruptedException {
        Semaphore stuck = new Semaphore(0);
        Semaphore received = new Semaphore(0);
        try (AnchoredLog log = new AnchoredLog(
                folder,
                new Scripted("stuck", stuck::acquireUninterruptibly),
                new Scripted("other", received::release))) {
            log.grow(1);
            log.grow(1);
            log.anchoring.deliverInBackground();
            received.acquire(2);
            log.anchoring.close();
            assertTrue(log.anchoring.isPending());
            assertFalse(log.operations().contains("ANCHOR_AWAY"));
        } finally {
            stuck.release();
        }
    }

    @Test
    void an_unexpected_error_is_recorded_and_the_next_try_works() {
        AtomicBoolean broken = new AtomicBoolean(true);
        try (AnchoredLog log = new AnchoredLog(folder, new Scripted("odd", () -> {
            if (broken.getAndSet(false)) {
                throw new NoClassDefFoundError("gone");
            }
        }))) {
            log.grow(1);
            assertEquals("java.lang.NoClassDefFoundError: gone", log.fail().problem());
            log.deliver();
            assertTrue(log.operations().containsAll(List.of("ANCHOR_AWAY", "ANCHOR_BACK")));
        }
    }

    @Test
    void a_forged_note_in_the_spool_never_reaches_the_anchor() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, new FileAnchor("file", file))) {
            byte[] forged = log.grow(1).format().replace("\n3\n", "\n2\n").getBytes(StandardCharsets.UTF_8);
            log.store.write(tx -> {
                tx.putEntry(Scopes.STORE, "audit.anchor.file.0", forged);
                return true;
            });
            SignedNote next = log.grow(1);
            assertEquals(1, log.anchoring.deliver().get(0).dropped());
            assertEquals(next.format() + "\n", Files.readString(file));
        }
    }

    @Test
    void a_password_goes_to_the_server_and_into_no_message() {
        AtomicReference<String> sent = new AtomicReference<>("");
        try (Peer peer = new Peer((exchange, body) -> {
                    sent.set(exchange.getRequestHeaders().getFirst("Authorization"));
                    return new Peer.Reply(200, new byte[2 << 20]);
                });
                AnchoredLog log = new AnchoredLog(folder, "tsa:" + peer.url().replace("//", "//a:%62@"))) {
            log.grow(1);
            assertEquals(
                    URI.create(peer.url()).getAuthority() + " answered with more than 1 MiB",
                    log.fail().problem());
            assertEquals("Basic YTpi", sent.get());
        }
        HsmException refusal =
                assertThrows(HsmException.class, () -> new AnchoredLog(folder, "tsa:htps://a:secret^@tsa.example"));
        assertFalse(String.valueOf(refusal.getMessage()).contains("secret"));
    }

    @Test
    void an_answer_that_stalls_after_its_headers_runs_out_of_time() {
        Semaphore stalled = new Semaphore(0);
        try (Peer peer = new Peer((exchange, body) -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
            stalled.acquire();
            return new Peer.Reply(200, body);
        })) {
            try {
                assertThrows(
                        AnchorException.class,
                        () -> new HttpCall(Optional.empty(), Proxies.NONE, Duration.ofMillis(500))
                                .send("GET", URI.create(peer.url()), Map.of(), new byte[0]));
            } finally {
                stalled.release();
            }
        }
    }
}
