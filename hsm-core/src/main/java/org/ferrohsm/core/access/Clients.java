// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import static org.ferrohsm.core.access.ClientWording.describe;
import static org.ferrohsm.core.access.ClientWording.inheritance;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.TimeReset;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.CredentialLogins;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenKeys;

/** Adds and removes clients and credentials. Granting access needs approval under a policy; removing and revoking never wait. */
public final class Clients {
    private static final int MAX_CLIENTS = 256;
    static final int MAX_DAYS = 366;

    private static final List<Right> EVIDENCE_RIGHTS = List.of(Right.RELEASE, Right.ENCRYPT);

    /** Audit records must have room for all owners. */
    private static final int LONGEST_REQUESTER = 256;

    private final Registry registry;
    private final IdentityClaims claims;
    private final PinGuard pins;
    private final Clock clock;
    private final SecureRandom random;

    public Clients(Registry registry, IdentityClaims claims, PinGuard pins, Clock clock, SecureRandom random) {
        this.registry = registry;
        this.claims = claims;
        this.pins = pins;
        this.clock = clock;
        this.random = random;
    }

    public List<ClientInfo> list(UUID token) {
        return registry.read(token, rows -> Optional.of(list(rows))).orElse(List.of());
    }

    public static List<ClientInfo> list(Registry.Rows rows) {
        return rows.all(ClientRow.KIND).stream()
                .map(ClientRow::decode)
                .map(row -> new ClientInfo(
                        row.client(),
                        row.credentials().stream().map(Credential::info).toList()))
                .toList();
    }

    public void put(Session session, Client client, boolean replace) {
        requireOfficer(session);
        check(client);
        change(session, rows -> {
            Registry.Change change = put(rows, client, replace);
            // A file can change the policy too, so its plan works this out itself.
            return Optional.of(change.remarking(ClientWording.fetchesByOwners(rows, client)));
        });
    }

    /** The row of a client that has passed {@link #check}. */
    public Registry.Change put(Registry.Rows rows, Client client, boolean replace) {
        if (replace) {
            ClientRow before = require(rows, client.name());
            if (!before.evidence().isEmpty() && !EVIDENCE_RIGHTS.containsAll(client.rights())) {
                throw Fault.ARGUMENTS_BAD.because(
                        "the client " + client.name()
                                + " has evidence, so it can have no other rights than \"release\" and \"encrypt\", or it would not need any: add a second client");
            }
            String what =
                    "change " + describe(client) + inheritance(before.client().rights(), client)
                            + FetchRules.loss(before.client(), Optional.of(client))
                                    .map(loss -> "; " + loss)
                                    .orElse("");
            return replacement(before, client, before.evidence(), what, true)
                    .granting(ClientWording.grants(rows, pins, Optional.of(before), client));
        }
        if (ClientRow.find(rows, client.name()).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the client " + client.name() + " already exists: use --replace to change it");
        }
        if (rows.all(ClientRow.KIND).size() >= MAX_CLIENTS) {
            throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_CLIENTS + " clients");
        }

        return new ClientRow(client, List.of(), List.of())
                .stored("add " + describe(client) + inheritance(List.of(), client), true)
                .orElseThrow()
                .granting(ClientWording.grants(rows, pins, Optional.empty(), client))
                .with(claims.disinherit(rows, client.name()));
    }

    /** Stores a client anew, without its credentials if they must not outlast the change. */
    static Registry.Change replacement(
            ClientRow before, Client client, List<EnrolledEvidence> evidence, String what, boolean needsApproval) {
        boolean keep = before.credentials().isEmpty()
                || keepsCredentials(before.client(), !before.evidence().isEmpty(), client, !evidence.isEmpty());
        return new ClientRow(client, keep ? before.credentials() : List.of(), evidence)
                .stored(keep ? what : what + "; its credentials are revoked", needsApproval)
                .orElseThrow();
    }

    /**
     * A former owner still knows the secrets, and could approve what they ask for with them. And the secret of a client that needs
     * evidence lies unprotected on a node's disk, so it must never be good for more.
     */
    public static boolean keepsCredentials(Client before, boolean hadEvidence, Client after, boolean hasEvidence) {
        return after.owners().containsAll(before.owners())
                && (!needsEvidence(before, hadEvidence) || needsEvidence(after, hasEvidence));
    }

    private static boolean needsEvidence(Client client, boolean hasEvidence) {
        return hasEvidence
                || (client.rights().contains(Right.RELEASE)
                        && client.releaseConflict().isEmpty());
    }

    public void remove(Session session, String name) {
        requireOfficer(session);
        change(session, rows -> Optional.of(removal(rows, name)));
    }

    public static Registry.Change removal(Registry.Rows rows, String name) {
        require(rows, name);
        return Registry.Change.removal(
                "remove the client " + name, ClientRow.KIND + name, RequesterId.clientLogin(name));
    }

    /** A new credential, and what stores it. */
    public record Prepared(NewCredential credential, Function<Registry.Rows, Registry.Change> store) {}

    public NewCredential createCredential(
            Session session, String name, boolean certificate, long days, Optional<String> account) {
        return create(session, prepare(session, name, certificate, Optional.empty(), days, account));
    }

    private NewCredential create(Session session, Prepared prepared) {
        change(session, rows -> Optional.of(prepared.store.apply(rows)));
        return prepared.credential;
    }

    /** Makes a credential for the service to keep, without storing it. */
    public Prepared prepareCredential(Session session, String name, Callers callers, long days, String account) {
        if (callers.identity().kind() == Identity.Kind.ISSUER) {
            throw Fault.ARGUMENTS_BAD.because("a credential is for a JWT's subject or a certificate's name");
        }
        return prepare(session, name, true, Optional.of(callers), days, Optional.of(account));
    }

    /** Makes an API token, without storing it. */
    public Prepared prepareApiToken(Session session, String name, long days) {
        return prepare(session, name, false, Optional.empty(), days, Optional.empty());
    }

    /** Makes the credential that the service adds to sign-ins, without storing it. */
    public Prepared prepareForSignIns(Session session, long days, String account) {
        return prepare(session, SignInFile.CLIENT, true, Optional.empty(), days, Optional.of(account));
    }

    public NewCredential createKmipCredential(
            Session session, String name, String fingerprint, long expires, String account) {
        return create(session, prepareForKmip(session, name, fingerprint, expires, account));
    }

    /** Makes the credential for a certificate, without storing it. Its description has no secret and no duration, so an approval fits a repeat. */
    public Prepared prepareForKmip(Session session, String name, String fingerprint, long expires, String account) {
        if (!fingerprint.matches("[0-9a-f]{64}")) {
            throw Fault.ARGUMENTS_BAD.because("a fingerprint has 64 hexadecimal digits in lower case");
        }
        Names.requireWord(account);
        Holder holder = holder(session);
        String secret = Credential.newKmipSecret(session.slot(), name, fingerprint, random);
        Credential credential = credential(
                session, secret, true, expires, Optional.of(CredentialInfo.kmipAccount(fingerprint, account)));
        Instant end = Instant.ofEpochMilli(expires);
        return new Prepared(new NewCredential(credential.info(), secret), rows -> {
            ClientRow row = requireControl(holder, require(rows, name));
            if (!row.client().rights().contains(Right.KMIP)) {
                throw Fault.ACTION_PROHIBITED.because("the client " + name
                        + " does not have the right kmip: give it that with `ferrohsm client add --replace`");
            }
            long now = Math.max(rows.state().now(), clock.millis());
            if (expires <= now && expires > clock.millis()) {
                throw Fault.ARGUMENTS_BAD.because("the certificate counts as expired, because "
                        + TimeReset.warning(rows.state().ahead()));
            }
            if (expires <= now) {
                throw Fault.ARGUMENTS_BAD.because("the certificate expired at " + end + ": replace it for the client "
                        + name + " (its SHA-256 is " + fingerprint + ")");
            }
            requireUnenrolled(rows, fingerprint, rows.state().byClock());
            String what = "create a KMIP credential for the certificate with the SHA-256 " + fingerprint
                    + ", valid until " + end + " through " + account + " for " + describe(row.client());
            Optional<Callers> identity = Optional.of(Callers.of(Identity.ofFingerprint(fingerprint)));
            return new CredentialChange(rows, holder, row, credential, identity).stored(what, now, claims, pins);
        });
    }

    /** The service has one file for a certificate, and revoking one credential must be enough to stop it. */
    private static void requireUnenrolled(Registry.Rows rows, String fingerprint, long now) {
        for (ClientInfo each : list(rows)) {
            for (CredentialInfo other : each.credentials()) {
                if (other.expires() > now && other.kmipCertificate().equals(Optional.of(fingerprint))) {
                    String owner = each.client().name();
                    throw Fault.ACTION_PROHIBITED.because("the certificate is already enrolled for " + owner
                            + ": use another, or first run `ferrohsm client revoke " + owner + " " + other.id() + "`");
                }
            }
        }
    }

    private Credential credential(
            Session session, String secret, boolean certificate, long expires, Optional<String> account) {
        byte[] wrapped = CredentialLogins.wrapFor(session.access(), secret, random);
        return new Credential(Credential.digestOf(secret), certificate, expires, account, wrapped);
    }

    private Prepared prepare(
            Session session,
            String name,
            boolean certificate,
            Optional<Callers> identity,
            long days,
            Optional<String> account) {
        if (days < 1 || days > MAX_DAYS) {
            throw Fault.ARGUMENTS_BAD.because("a credential can be valid for 1 to " + MAX_DAYS + " days");
        }
        account.ifPresent(Names::requireWord);
        if (account.filter(only -> only.startsWith("kmip:")).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("no account begins with kmip:");
        }
        Holder holder = holder(session);
        TokenKeys keys = session.access().keys();
        boolean remote = account.filter(CredentialInfo.REMOTE::equals).isPresent();
        if (remote && certificate) {
            throw Fault.ARGUMENTS_BAD.because("a credential for certificates or JWTs cannot be used over the network");
        }
        String secret = remote
                ? Credential.newRemoteSecret(keys.token(), session.slot(), name, random)
                : Credential.newSecret(session.slot(), name, certificate, random);
        long now = registry.read(keys.token(), rows -> Optional.of(rows.state().now()))
                .orElseGet(clock::millis);
        Credential credential = credential(session, secret, certificate, now + TimeUnit.DAYS.toMillis(days), account);
        return new Prepared(new NewCredential(credential.info(), secret), rows -> {
            ClientRow row = requireControl(holder, require(rows, name));
            if (remote && !row.client().rights().contains(Right.REMOTE)) {
                throw RemoteLogin.lacksRight(name);
            }
            String what = "create " + ClientWording.kind(credential.info()) + " valid for " + days + " days"
                    + account.filter(only -> !remote)
                            .map(only -> " through " + only)
                            .orElse("") + " for " + describe(row.client())
                    + identity.map(each -> "; callers: " + each).orElse("");
            return new CredentialChange(rows, holder, row, credential, identity).stored(what, now, claims, pins);
        });
    }

    public void revokeCredential(Session session, String name, String id) {
        Holder holder = holder(session);
        change(session, rows -> {
            requireControl(holder, require(rows, name));
            return Optional.of(revocation(rows, name, id)
                    .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                            name + " has no credential with that id: see `ferrohsm client list --credentials`")));
        });
    }

    /** Empty if there is no such credential. */
    public static Optional<Registry.Change> revocation(Registry.Rows rows, String name, String id) {
        return ClientRow.find(rows, name).flatMap(row -> {
            List<Credential> rest = row.credentials().stream()
                    .filter(each -> !each.info().id().equals(id))
                    .toList();
            return rest.size() == row.credentials().size()
                    ? Optional.empty()
                    : row.with(rest).stored("revoke the credential " + id + " of the client " + name, false);
        });
    }

    /** Refuses everybody but the SO. */
    public static void requireOfficer(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can change clients and issuers: log in as SO");
        }
    }

    private void change(Session session, Function<Registry.Rows, Optional<Registry.Change>> planner) {
        registry.change(
                session.access().keys(),
                Gate.requester(session),
                AuditAction.CLIENT_CHANGE,
                rows -> planner.apply(rows).map(change -> change.with(claims.recordClients(rows))));
    }

    private static Holder holder(Session session) {
        Holder holder = session.access().holder();
        if (holder == null) {
            throw Fault.USER_NOT_LOGGED_IN.because("log in as SO, or by name as an owner of the client");
        }
        return holder;
    }

    private static ClientRow requireControl(Holder holder, ClientRow row) {
        if (holder.role() != Role.SO && !row.client().owners().contains(holder.name())) {
            throw Fault.ACTION_PROHIBITED.because(
                    "only the SO and the client's owners can manage its credentials: an owner logs in with NAME:PIN");
        }
        return row;
    }

    private static ClientRow require(Registry.Rows rows, String name) {
        return ClientRow.find(rows, name).orElseThrow(() -> unknown(name));
    }

    public static HsmException unknown(String name) {
        return Fault.ARGUMENTS_BAD.because("there is no client " + name + ": see `ferrohsm client list`");
    }

    /** For a client that is meant to release keys. */
    public static void requireNoReleaseConflict(Client client) {
        client.releaseConflict().ifPresent(why -> {
            throw Fault.ARGUMENTS_BAD.because(why);
        });
    }

    /** Refuses names and patterns that a client cannot have. */
    public static void check(Client client) {
        Stream.of(List.of(client.name()), client.owners(), client.issuers())
                .flatMap(List::stream)
                .forEach(Names::requireName);
        Stream.concat(client.keys().stream(), client.subjects().stream()).forEach(Names::requireWord);
        if (client.owners().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("a client needs an owner");
        }
        if (RequesterId.ofClient(client.name(), client.owners()).text().length() > LONGEST_REQUESTER
                || describe(client).length() > 3 * LONGEST_REQUESTER) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the client has too many owners or patterns for approvers to read: use fewer");
        }
    }
}
