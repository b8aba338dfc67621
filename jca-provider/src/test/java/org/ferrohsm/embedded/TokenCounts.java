// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.security.Key;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;

/**
 * What the core in this process holds for the provider.
 *
 * @param sessions open sessions
 * @param objects session objects
 * @param heap bytes of the Java heap in use
 */
public record TokenCounts(int sessions, int objects, long heap) {
    private static final int MOST_COLLECTIONS = 100;
    private static final int MOST_REQUESTS = 100;
    private static final Set<String> FULL_COLLECTORS = Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");

    /** Of the token that has {@code key}, when no more than {@code objects} are left or after many collections. */
    public static TokenCounts settled(Key key, int objects) {
        Token token = ((OpaqueKey) key).reference().token();
        TokenCounts counts = collected(token);
        for (int i = 0; i < MOST_COLLECTIONS && counts.objects > objects; i++) {
            counts = collected(token);
        }
        return counts;
    }

    /** Asks until a full collection has run: Java 17 ignores the request while a thread is in a JNI critical region. */
    @SuppressWarnings("SystemGc") // session objects end when their keys are collected
    private static void collect() {
        long before = fullCollections();
        for (int i = 0; i < MOST_REQUESTS && fullCollections() == before; i++) {
            // Gives that thread time to return, and the cleaner time to work.
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            System.gc();
        }
    }

    private static long fullCollections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> FULL_COLLECTORS.contains(collector.getName()))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    private static TokenCounts collected(Token token) {
        collect();
        Runtime runtime = Runtime.getRuntime();
        long heap = runtime.totalMemory() - runtime.freeMemory();
        Template objects = Template.builder().put(Cka.CKA_TOKEN, false).build();
        return token.call(session -> {
            Session core = ((LocalSession) session).core();
            return new TokenCounts(
                    core.application().sessions(core.slot()).size(), session.search(objects).length, heap);
        });
    }
}
