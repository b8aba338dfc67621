// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Caller;

/** The users that have connected since the daemon started. What they have used outlives their connections. */
public final class Users {
    private final DaemonSettings settings;
    private final LongUnaryOperator charged;
    private final LongSupplier nanoTime;
    private final int cores = Runtime.getRuntime().availableProcessors();
    private final ProcessorShares shares;
    private final User owner;
    private final Map<Long, User> byChargedUid = new ConcurrentHashMap<>();
    private final Map<String, User> byAccount = new ConcurrentHashMap<>();

    /** {@code charged} gives the uid whose limits apply to a uid. */
    public Users(DaemonSettings settings, LongUnaryOperator charged, LongSupplier nanoTime) {
        this.settings = settings;
        this.charged = charged;
        this.nanoTime = nanoTime;
        this.shares = new ProcessorShares(cores, nanoTime);
        this.owner = user(Quota.unlimited(settings.requireLogin()));
    }

    public User of(long uid, Caller.Privilege privilege) {
        return privilege == Caller.Privilege.OWNER
                ? owner
                : byAccount.computeIfAbsent(
                        Caller.accountOf(uid),
                        account -> byChargedUid.computeIfAbsent(charged.applyAsLong(uid), this::limited));
    }

    /** Counts an audit record for the user who caused it. */
    public void recorded(AuditEvent event) {
        Actor actor = event.caller();
        User user = actor == null ? null : byAccount.get(actor.account());
        if (actor != null && user != null) {
            user.recorded(event.token(), actor.login());
        }
    }

    private User limited(long uid) {
        DaemonSettings.UserLimits limits = settings.user();
        long memory = limits.memoryMib() == 0 ? Runtime.getRuntime().maxMemory() / 4 : (long) limits.memoryMib() << 20;
        return user(
                new Quota(Caller.accountOf(uid), memory, (long) limits.storageMib() << 20, settings.requireLogin()));
    }

    private User user(Quota quota) {
        return new User(quota, settings.user(), shares.add(), cores, nanoTime);
    }
}
