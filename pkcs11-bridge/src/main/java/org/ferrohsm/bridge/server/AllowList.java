// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.util.Collections;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Caller;

/** Who may connect, and with which privilege: root, the daemon's own user, and those whom the configuration names. */
final class AllowList {
    private static final long ROOT = 0;

    private record Members(Set<Long> users, Set<Long> groups) {
        boolean include(Peer peer) {
            return users.contains(peer.uid()) || !Collections.disjoint(groups, peer.groups());
        }
    }

    private final long owner;
    private final Members clients;
    private final Members officers;

    /**
     * Reads {@code daemon.allow} and {@code daemon.officers}.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD for an unknown user or group
     */
    AllowList(String allow, String officers, Accounts accounts) {
        this.owner = accounts.own();
        this.clients = members(ConfigKey.DAEMON_ALLOW, allow, accounts);
        this.officers = members(ConfigKey.DAEMON_OFFICERS, officers, accounts);
    }

    boolean permits(Peer peer) {
        return privilege(peer) != Caller.Privilege.CLIENT || clients.include(peer);
    }

    /** The privilege of a peer that may connect. */
    Caller.Privilege privilege(Peer peer) {
        if (peer.uid() == ROOT || peer.uid() == owner) {
            return Caller.Privilege.OWNER;
        }
        return officers.include(peer) ? Caller.Privilege.OFFICER : Caller.Privilege.CLIENT;
    }

    private static Members members(ConfigKey key, String names, Accounts accounts) {
        Members members = new Members(new HashSet<>(), new HashSet<>());
        for (String name : names.split("[ \t,]+", -1)) {
            if (name.startsWith("@")) {
                members.groups.add(number(key, "group", name.substring(1), accounts::group));
            } else if (!name.isEmpty()) {
                members.users.add(number(key, "user", name, accounts::user));
            }
        }
        return members;
    }

    private static long number(ConfigKey key, String kind, String name, Function<String, OptionalLong> look) {
        if (name.matches("[0-9]{1,10}")) {
            return Long.parseLong(name);
        }
        return look.apply(name)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the configuration's " + key.key() + " names the " + kind
                        + " " + name + ", which does not exist"));
    }
}
