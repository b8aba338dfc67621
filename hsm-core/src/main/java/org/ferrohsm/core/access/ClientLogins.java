// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.audit.record.TracedCall;
import org.ferrohsm.core.access.ClientLogin.Grant;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Trace;
import org.ferrohsm.core.token.CredentialLogins;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.crypto.engine.RunningCall;

/** Checks the credential of every call, and keeps a login for each credential that is in use. */
public final class ClientLogins {
    /** {@code person} is the one for whom the credential opens the keys, if it is not used by its own client. */
    private record Key(Application service, ByteBuffer digest, Optional<Actor> person) {}

    private final Registry registry;
    private final Slots slots;
    private final SessionService sessions;
    private final Gate gate;
    private final AuditLog audit;
    private final Clock clock;
    private final SecureRandom random;
    private final Map<Key, ClientLogin> logins = new ConcurrentHashMap<>();

    public ClientLogins(
            Registry registry,
            Slots slots,
            SessionService sessions,
            Gate gate,
            AuditLog audit,
            Clock clock,
            SecureRandom random) {
        this.registry = registry;
        this.slots = slots;
        this.sessions = sessions;
        this.gate = gate;
        this.audit = audit;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Runs {@code work} as the client that {@code credential} belongs to, which may have a {@link Trace} attached.
     *
     * @throws HsmException PIN_INCORRECT unless the credential is valid now
     */
    public <T> T as(Application service, String credential, Function<ClientCall, T> work) {
        String secret = Trace.detach(credential);
        Key key = new Key(service, ByteBuffer.wrap(Credential.digestOf(secret)), Optional.empty());
        return with(key, secret, (login, grant) -> {
            RunningCall.actFor(login.token(), login.name());
            Hold hold = audit.hold();
            hold.requireClient(login.token(), grant.client().name());
            try {
                return TracedCall.run(Trace.attachedTo(credential), () -> login.run(grant, work));
            } catch (HsmException e) {
                // The other history may have that key, and a client must not take its data for lost.
                throw e.fault() == Fault.KEY_HANDLE_INVALID && hold.concerns(login.token()) ? hold.refusal() : e;
            }
        });
    }

    /**
     * Runs {@code work} as a person who may suspend keys. A sign-in has no token key, so {@code added}, the service's credential for
     * sign-ins, supplies that. The name and the rights are the person's alone.
     */
    public <T> T asPerson(Application service, Viewer person, String added, Function<ClientCall, T> work) {
        person.require(Right.SUSPEND);
        return withAdded(service, person, added, work);
    }

    /** Like {@link #asPerson}, for a person who may monitor. Only for the verdict on protected keys, which a client with that right gets too. */
    public <T> T asMonitor(Application service, Viewer person, String added, Function<ClientCall, T> work) {
        person.require(Right.MONITOR);
        return withAdded(service, person, added, work);
    }

    private <T> T withAdded(Application service, Viewer person, String added, Function<ClientCall, T> work) {
        if (!added.startsWith("fhsc_" + person.slot() + "_" + SignInFile.CLIENT + "_")) {
            throw lacksCredential("has no credential for sign-ins");
        }
        Key key = new Key(service, ByteBuffer.wrap(Credential.digestOf(added)), Optional.of(person.actor()));
        try {
            return with(
                    key,
                    added,
                    (login, grant) -> login.run(
                            new Grant(
                                    person.client(),
                                    grant.credential(),
                                    RequesterId.ofPerson(person.actor()),
                                    grant.notBefore()),
                            work));
        } catch (HsmException e) {
            // That fault would tell the person that their own sign-in has ended.
            throw e.fault() == Fault.PIN_INCORRECT
                    ? lacksCredential(
                            "has a credential for sign-ins that has expired, was revoked, or is for another account")
                    : e;
        }
    }

    private static HsmException lacksCredential(String why) {
        return Fault.ACTION_PROHIBITED.because("the service " + why
                + ", so it cannot open the keys: on its machine, run `ferrohsm apply` for a lost file, or else `ferrohsm client renew "
                + SignInFile.CLIENT + "`");
    }

    private <T> T with(Key key, String secret, BiFunction<ClientLogin, Grant, T> work) {
        ClientLogin login = enter(key, secret);
        Optional<Grant> grant = Optional.empty();
        try {
            grant = login.grant(clock);
            return work.apply(login, grant.orElseThrow(() -> ended(login)));
        } finally {
            // The service cannot free this memory itself, and would be refused for ever.
            if (grant.isEmpty() || key.service.quota().exceedsMemory() || key.service.isClosed()) {
                end(key);
            }
            leave(login);
        }
    }

    /** Ends the logins that came through a service that has disconnected. */
    public void endOrphaned() {
        logins.keySet().stream().filter(key -> key.service.isClosed()).forEach(this::end);
    }

    /**
     * Ends the logins that are ten minutes old; a client's next call opens a new one. Otherwise a login would keep the token key while
     * it is idle, and collect handles and copies of keys that others have destroyed.
     */
    public void endOld() {
        logins.forEach((key, login) -> {
            if (login.isOld(clock)) {
                end(key);
            }
        });
    }

    private ClientLogin enter(Key key, String secret) {
        ClientLogin login = logins.get(key);
        while (login == null || !login.enter()) {
            // Not computeIfAbsent: a login writes to the store, and would hold up other credentials.
            ClientLogin fresh = login(key.service, secret, key.person);
            login = logins.putIfAbsent(key, fresh);
            if (login == null) {
                login = fresh;
            } else {
                leave(fresh);
            }
        }
        return login;
    }

    private void end(Key key) {
        ClientLogin login = logins.remove(key);
        if (login != null) {
            leave(login);
        }
    }

    private void leave(ClientLogin login) {
        if (login.leave()) {
            gate.sessionsClosed(login.application().close());
        }
    }

    private ClientLogin login(Application service, String secret, Optional<Actor> person) {
        Matcher parts =
                (secret.startsWith(KmipFile.PREFIX) ? Credential.KMIP_SECRET : Credential.SECRET).matcher(secret);
        if (!parts.matches() || !slots.contents().containsKey(Long.valueOf(parts.group(1)))) {
            throw invalid();
        }
        TokenDescription token = slots.token(Long.parseLong(parts.group(1))).orElseThrow(ClientLogins::invalid);
        String name = parts.group(2);
        byte[] digest = Credential.digestOf(secret);
        Supplier<Optional<Grant>> watched = registry.watch(token.id(), rows -> Grant.find(rows, name, digest));
        Grant grant = watched.get().orElseThrow(ClientLogins::invalid);

        Holder holder = new Holder(Role.USER, person.map(Actor::login).orElse(RequesterId.clientLogin(name)));
        Caller caller = new Caller(
                service.account(),
                service.caller().pid(),
                person.map(Actor::program)
                        .orElse("credential " + grant.credential().info().id()),
                Caller.Privilege.CLIENT);
        AuditEvent.Builder event = AuditEvent.of(AuditAction.LOGIN)
                .actor(caller.actor().as(holder.name()))
                .token(token.id());
        if (grant.hasExpired(clock)) {
            throw expired(grant, event);
        }
        if (!grant.credential()
                .info()
                .presenter()
                .map(service.account()::equals)
                .orElse(true)) {
            throw refusal(
                    event,
                    "the credential is for a service under another account",
                    ": if the service has moved, run `ferrohsm client reissue` as root");
        }
        audit.append(event.detail("role", Role.USER.name()).build());

        Application application = new Application(caller, service.quota().forClient(holder.name()), "", random);
        Supplier<Session> open =
                () -> sessions.open(application, token.slot(), Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        Session first = open.get();
        CredentialLogins.login(
                first.access(),
                holder,
                first.access().mark(holder),
                token,
                secret,
                grant.credential().wrappedKey());
        return new ClientLogin(watched, first, open, audit, clock.millis());
    }

    /** For a credential that was valid when its login began. */
    private HsmException ended(ClientLogin login) {
        AuditEvent.Builder event = AuditEvent.of(AuditAction.LOGIN)
                .actor(login.application().caller().actor().as(login.name()))
                .token(login.token());
        return login.storedGrant().map(grant -> expired(grant, event)).orElseGet(ClientLogins::invalid);
    }

    private HsmException expired(Grant grant, AuditEvent.Builder event) {
        Optional<String> early = grant.expiredEarly(clock);
        return refusal(
                event,
                early.orElse("the credential has expired"),
                grant.credential().info().namedAfterExpiry(grant.client().name())
                        + (early.isPresent() ? "" : ": create a new one with `ferrohsm client`"));
    }

    private HsmException refusal(AuditEvent.Builder event, String why, String more) {
        audit.refusals()
                .record(event.failed(Fault.PIN_INCORRECT).detail("reason", why).build());
        return Fault.PIN_INCORRECT.because(why + more);
    }

    private static HsmException invalid() {
        return Fault.PIN_INCORRECT.because(
                "the credential is unknown, revoked or expired: create one with `ferrohsm client token`, or `client kmip` for KMIP");
    }
}
