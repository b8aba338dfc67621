// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.security.MessageDigest;
import java.time.Clock;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.TimeReset;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;

/**
 * The login of one credential. It has an application of its own, whose handles never leave the daemon: a credential cannot be
 * used for PKCS#11 calls.
 */
final class ClientLogin {
    /** What the token says about a credential. {@code notBefore} keeps a clock that was set back from reviving it. */
    record Grant(Client client, Credential credential, RequesterId requester, long notBefore) {
        static Optional<Grant> find(Registry.Rows rows, String name, byte[] digest) {
            return ClientRow.find(rows, name)
                    .flatMap(row -> row.credentials().stream()
                            .filter(each -> MessageDigest.isEqual(each.digest(), digest))
                            .findFirst()
                            .map(credential -> new Grant(
                                    row.client(),
                                    credential,
                                    RequesterId.ofClient(name, row.client().owners()),
                                    rows.state().now())));
        }

        boolean hasExpired(Clock clock) {
            return Math.max(clock.millis(), notBefore) >= credential.expires();
        }

        /** Empty unless it has expired by the token's time alone. */
        Optional<String> expiredEarly(Clock clock) {
            long now = clock.millis();
            return hasExpired(clock) && now < credential.expires()
                    ? Optional.of("the credential counts as expired, because " + TimeReset.warning(notBefore - now))
                    : Optional.empty();
        }
    }

    private static final long LIFE_MILLIS = TimeUnit.MINUTES.toMillis(10);

    /** The running calls, plus one until the login is ended. */
    private final AtomicInteger holders = new AtomicInteger(1);

    private final long opened;
    private final UUID token;
    private final String name;
    private final Supplier<Optional<Grant>> grant;
    private final Supplier<Session> newSession;
    private final Application application;
    private final AuditLog audit;
    private final Deque<Session> idle = new ConcurrentLinkedDeque<>();
    private final Map<Class<?>, Object> caches = new ConcurrentHashMap<>();

    ClientLogin(
            Supplier<Optional<Grant>> grant, Session first, Supplier<Session> newSession, AuditLog audit, long opened) {
        this.opened = opened;
        this.token = first.access().token();
        this.name = first.access().actor().login();
        this.grant = grant;
        this.newSession = newSession;
        this.application = first.application();
        this.audit = audit;
        idle.push(first);
    }

    /** Empty once the credential has been revoked or has expired. */
    Optional<Grant> grant(Clock clock) {
        return grant.get().filter(present -> !present.hasExpired(clock));
    }

    /** The same, also if it has expired. */
    Optional<Grant> storedGrant() {
        return grant.get();
    }

    boolean isOld(Clock clock) {
        return Math.abs(clock.millis() - opened) >= LIFE_MILLIS;
    }

    /** Keeps the login open until {@link #leave}; false if it is already closed. */
    boolean enter() {
        return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** True for the last to leave, who must close it. */
    boolean leave() {
        return holders.decrementAndGet() == 0;
    }

    UUID token() {
        return token;
    }

    /** What audit records call the client. */
    String name() {
        return name;
    }

    Application application() {
        return application;
    }

    <T> T run(Grant present, Function<ClientCall, T> work) {
        Session session = Objects.requireNonNullElseGet(idle.poll(), newSession);
        ClientCall call = new ClientCall(this, present, session);
        try {
            return work.apply(call);
        } finally {
            call.abortOperations();
            idle.push(session);
            application.measure();
        }
    }

    <T> T cache(Class<T> type, Supplier<T> empty) {
        return type.cast(caches.computeIfAbsent(type, absent -> empty.get()));
    }

    HsmException refuse(Session session, String why) {
        audit.refusals()
                .record(AuditEvent.of(AuditAction.CLIENT_CALL)
                        .actor(session.access().actor())
                        .session(session.handle())
                        .token(session.access().token())
                        .failed(Fault.ACTION_PROHIBITED)
                        .detail("reason", why)
                        .build());
        return Fault.ACTION_PROHIBITED.because(why);
    }
}
