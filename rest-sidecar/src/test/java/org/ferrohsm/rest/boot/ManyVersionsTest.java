// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.junit.jupiter.api.Test;

/** Compares allocated bytes, which grow with every row that is read and do not depend on the machine's load. */
class ManyVersionsTest extends SiteTest {
    private static final int USUAL = 15;

    private static long allocatedBy(Runnable work) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = thread.getCurrentThreadAllocatedBytes();
        work.run();
        return thread.getCurrentThreadAllocatedBytes() - before;
    }

    /** What it costs to add one more version, to list the key, and to retire, disable and destroy the older versions. */
    private List<Long> costs(String name, int versions) {
        ServiceOperations service = site.admin.service();
        KeyOwner owner = new KeyOwner(site, site.user(name));
        IntStream.rangeClosed(1, versions).forEach(number -> owner.rawKey(name, number));
        Consumer<KeyAction> change = action ->
                site.admin.clientKeys().perform(all.token(), KeyRequest.of(name, action), CallTerms.of("", true));
        change.accept(new KeyAction.Rotate(false));
        return Stream.<Runnable>of(
                        () -> change.accept(new KeyAction.Rotate(false)),
                        () -> service.keys(all.token(), new KeyFilter("", name, "", ""), 0, 100),
                        () -> change.accept(new KeyAction.RetireBelow(versions)),
                        () -> change.accept(new KeyAction.Configure(
                                Optional.empty(), Optional.of((long) versions), Optional.empty())),
                        () -> change.accept(new KeyAction.DestroyBelow(versions)))
                .map(ManyVersionsTest::allocatedBy)
                .toList();
    }

    @Test
    void ten_times_the_versions_cost_about_ten_times_as_much() {
        costs("warm-up", USUAL);
        List<Long> usual = costs("usual", USUAL);
        List<Long> many = costs("many", 10 * USUAL);
        for (int i = 0; i < usual.size(); i++) {
            assertTrue(many.get(i) < 15 * usual.get(i), usual + " and " + many);
        }
    }
}
