// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The PINs of the test tokens that are open in this JVM. The provider sends them to no other token, which they would lock. */
public final class TestPins {
    private static final List<Entry> OPEN = new CopyOnWriteArrayList<>();

    private record Entry(String serial, String pin) {}

    private TestPins() {}

    /** Notes a test token, until the result is run. */
    public static Runnable add(String serial, String pin) {
        Entry entry = new Entry(serial, pin);
        OPEN.add(entry);
        return () -> OPEN.remove(entry);
    }

    /** The PINs that the token with this serial number must not be sent. None if it is a test token itself. */
    public static List<String> withheldFrom(String serial) {
        List<Entry> open = List.copyOf(OPEN);
        return open.stream().anyMatch(entry -> entry.serial().equals(serial))
                ? List.of()
                : open.stream().map(Entry::pin).distinct().toList();
    }
}
