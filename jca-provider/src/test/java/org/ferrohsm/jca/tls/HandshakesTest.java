// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.ferrohsm.embedded.TokenCounts;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.TestToken;
import org.ferrohsm.jca.library.Handshake;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Full handshakes with a key of the token on both sides, of each kind in turn, and what is left of them. The property
 * {@code soak.handshakes} says how many.
 */
@Tag("slow")
class HandshakesTest {
    private static final int COUNT = Integer.getInteger("soak.handshakes", 200);
    private static final int THREADS = 4;

    /** A thread may hold the session of an operation in parts and use another; one more is the cleaner's. */
    private static final int MOST_SESSIONS = 2 * THREADS + 1;

    private static final long MOST_GROWTH = 16 << 20;
    private static final int REMEMBERED = 10;
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"last", "first"})
    void handshakes_leave_no_session_no_object_and_no_memory_behind(String place) throws Exception {
        Provider provider = TestToken.in(folder).provider();
        TlsKeys.register(provider, place);
        try {
            KeyStore store = TestToken.keyStore(provider);
            TlsKeys.make(provider, store);
            List<SSLContext> contexts = new ArrayList<>();
            for (String kind : TlsKeys.KINDS) {
                contexts.add(remembersFew(TlsKeys.context(store, kind, store)));
            }
            Key key = assertNotNullKey(store);

            shake(contexts, COUNT / 4);
            // First in the list, the provider also makes the key of each server's session tickets.
            int kept = place.equals("first") ? contexts.size() : 0;
            TokenCounts before = TokenCounts.settled(key, kept);
            shake(contexts, COUNT / 2 - COUNT / 4);
            TokenCounts after = TokenCounts.settled(key, kept);

            System.out.println(
                    place + ": after " + COUNT / 4 + " handshakes " + before + ", after " + COUNT / 2 + " " + after);
            assertEquals(kept, before.objects());
            assertEquals(kept, after.objects());
            assertTrue(after.sessions() <= MOST_SESSIONS, after.toString());
            assertTrue(after.heap() - before.heap() <= MOST_GROWTH, before + " " + after);
        } finally {
            Security.removeProvider(FerroHsmProvider.NAME);
        }
    }

    private static Key assertNotNullKey(KeyStore store) throws Exception {
        Key key = store.getKey("EC", null);
        assertNotNull(key);
        return key;
    }

    /** Makes {@code count} handshakes, a share of them in each thread. */
    private static void shake(List<SSLContext> contexts, int count) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> shares = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = thread;
                shares.add(threads.submit(() -> {
                    for (int i = first; i < count; i += THREADS) {
                        shake(contexts.get(i / 2 % contexts.size()), PROTOCOLS[i % 2]);
                    }
                    return null;
                }));
            }
            for (Future<?> share : shares) {
                share.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Engines that do not know each other's address have nothing to resume. */
    private static void shake(SSLContext context, String protocol) throws Exception {
        SSLEngine client = context.createSSLEngine();
        SSLEngine server = context.createSSLEngine();
        client.setEnabledProtocols(new String[] {protocol});
        server.setNeedClientAuth(true);
        Handshake.run(client, server);
        assertEquals(protocol, client.getSession().getProtocol());
        assertEquals(
                server.getSession().getPeerCertificates()[0],
                client.getSession().getLocalCertificates()[0]);
    }

    private static SSLContext remembersFew(SSLContext context) {
        context.getClientSessionContext().setSessionCacheSize(REMEMBERED);
        context.getServerSessionContext().setSessionCacheSize(REMEMBERED);
        return context;
    }
}
