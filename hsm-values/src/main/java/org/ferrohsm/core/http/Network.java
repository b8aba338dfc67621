// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;

/** Tells a server that is away from a process that has no network. */
public final class Network {
    private static final String NONE =
            "; this process has no network interface but loopback, as under the shipped systemd unit: see docs/start/production.md";

    private Network() {}

    /** What to append to the message that a server cannot be reached. Empty if this process has a network. */
    public static String advice() {
        try {
            for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (!each.isLoopback()) {
                    return "";
                }
            }
            return NONE;
        } catch (SocketException e) {
            return NONE;
        }
    }
}
