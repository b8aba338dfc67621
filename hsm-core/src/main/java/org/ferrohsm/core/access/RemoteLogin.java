// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.access.ClientLogin.Grant;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.token.CredentialLogins;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.LoginMark;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenDescription;
import org.jspecify.annotations.Nullable;

/** One credential of a remote client. It looks at the client's row again whenever the store has changed. */
final class RemoteLogin implements RemoteClient {
    /** What the token says at a revision of the store. {@code grant} is null once the credential has been revoked. */
    private record Seen(long revision, @Nullable Grant grant, Terms terms) {}

    private static final Terms NOTHING = new Terms(RequesterId.NOBODY, Set.of());

    private final RemoteLogins parts;
    private final TokenDescription token;
    private final String name;
    private final String login;
    private final String secret;
    private final String credentialId;
    private final String address;
    private final String generation;
    private final Supplier<Optional<Grant>> watched;
    private volatile Seen seen;

    RemoteLogin(RemoteLogins parts, TokenDescription token, String name, String secret, String address) {
        byte[] digest = Credential.digestOf(secret);
        this.parts = parts;
        this.token = token;
        this.name = name;
        this.login = RequesterId.clientLogin(name);
        this.secret = secret;
        this.credentialId = Credential.idOf(digest);
        this.address = address;
        byte[] mark = parts.store().read(tx -> LoginMark.of(tx, token.id(), new Holder(Role.USER, login)));
        this.generation = token.initialisation().number() + "/" + HexFormat.of().formatHex(mark);
        this.watched = parts.registry().watch(token.id(), rows -> Grant.find(rows, name, digest));
        this.seen = read(watched, parts.store().revision());
    }

    /** Throws the objection, if there is one. */
    void admit() {
        Seen now = now();
        HsmException objection = objection(now);
        if (objection == null) {
            return;
        }
        if (now.grant != null) {
            // Each try comes from another port, and only identical refusals are counted as repeats.
            String host = address.replaceFirst("^([^:]+|\\[.+]):[0-9]+$", "$1");
            parts.audit()
                    .refusals()
                    .record(event(caller("").actor(), host)
                            .failed(objection.fault())
                            .detail("reason", String.valueOf(objection.getMessage()))
                            .build());
        }
        throw objection;
    }

    @Override
    public UUID token() {
        return token.id();
    }

    @Override
    public long slot() {
        return token.slot();
    }

    @Override
    public String login() {
        return login;
    }

    @Override
    public String credentialId() {
        return credentialId;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String generation() {
        return generation;
    }

    @Override
    public void recordRenewal(String program, String earlierCredentialId) {
        parts.audit()
                .append(event(caller(program).actor(), address)
                        .detail("role", Role.USER.name())
                        .detail("replaces", earlierCredentialId)
                        .build());
    }

    @Override
    public long expires() {
        Grant grant = now().grant;
        return grant == null ? 0 : grant.credential().expires();
    }

    @Override
    public @Nullable HsmException objection() {
        return objection(now());
    }

    @Override
    public List<String> patterns() {
        Grant grant = now().grant;
        return grant == null ? List.of() : grant.client().keys();
    }

    @Override
    public boolean sees(String label) {
        return Glob.matchesAny(patterns(), label);
    }

    @Override
    public Terms terms() {
        return valid(Fault.USER_NOT_LOGGED_IN).terms;
    }

    @Override
    public void logIn(Session session) {
        TokenAccess access = session.access();
        Holder holder = new Holder(Role.USER, login);
        byte[] mark = access.mark(holder);
        Grant grant = Objects.requireNonNull(valid(Fault.PIN_INCORRECT).grant);
        parts.audit()
                .append(event(access.actor(), address)
                        .detail("role", Role.USER.name())
                        .build());
        // Initialising the token again ends the credential, so the initialisation is still the one at which it was
        // accepted.
        CredentialLogins.login(
                access, holder, mark, token, secret, grant.credential().wrappedKey());
    }

    static HsmException lacksRight(String client) {
        return Fault.ACTION_PROHIBITED.because("the client " + client
                + " does not have the right remote: the SO grants it with `ferrohsm client add --replace`");
    }

    private AuditEvent.Builder event(Actor actor, String from) {
        return AuditEvent.of(AuditAction.LOGIN)
                .actor(actor)
                .token(token.id())
                .detail("address", from)
                .detail("credential", credentialId);
    }

    private Seen valid(Fault otherwise) {
        Seen now = now();
        HsmException objection = objection(now);
        if (objection != null) {
            throw otherwise.because(String.valueOf(objection.getMessage()));
        }
        return now;
    }

    private @Nullable HsmException objection(Seen now) {
        if (now.grant == null) {
            return Fault.PIN_INCORRECT.because(ended("has been revoked or replaced"));
        }
        if (now.grant.hasExpired(parts.clock())) {
            Instant expiry = Instant.ofEpochMilli(now.grant.credential().expires());
            return Fault.PIN_LOCKED.because(now.grant
                    .expiredEarly(parts.clock())
                    .orElseGet(() -> ended("expired at " + expiry.truncatedTo(ChronoUnit.SECONDS))));
        }
        return now.terms.rights().contains(Right.REMOTE) ? null : lacksRight(name);
    }

    private String ended(String how) {
        return "the credential " + credentialId + " of the client " + name + " " + how
                + ": create a new file with `ferrohsm client remote`";
    }

    private Seen now() {
        long revision = parts.store().revision();
        Seen last = seen;
        if (last.revision == revision) {
            return last;
        }
        Seen next = read(watched, revision);
        seen = next;
        return next;
    }

    private static Seen read(Supplier<Optional<Grant>> watched, long revision) {
        return watched.get()
                .map(grant -> new Seen(
                        revision,
                        grant,
                        new Terms(grant.requester(), Set.copyOf(grant.client().rights()))))
                .orElseGet(() -> new Seen(revision, null, NOTHING));
    }
}
