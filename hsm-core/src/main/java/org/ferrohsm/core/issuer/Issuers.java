// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.net.URL;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.Callers;
import org.ferrohsm.core.access.Claim;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.IdentityClaims;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.ledger.GovernanceTime.Mark;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.IssuerKeys;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.UnsavedKeys;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreWriter;

/** Creates and changes issuers. Keys are generated before the transaction, which would otherwise hold up the store. */
public final class Issuers {
    private static final int MAX_ISSUERS = 32;
    private static final int LONGEST_SECRET = 1024;
    private static final Pattern URL =
            Pattern.compile("(https://[^/?#@]+|http://(localhost|127\\.0\\.0\\.1)(:[0-9]+)?)(/[^?#]*)?");

    private final Registry registry;
    private final IssuerDirectory directory;
    private final IdentityClaims claims;
    private final IssuerKeys keys;
    private final SecureRandom random;

    public Issuers(
            Registry registry, IssuerDirectory directory, IdentityClaims claims, IssuerKeys keys, SecureRandom random) {
        this.registry = registry;
        this.directory = directory;
        this.claims = claims;
        this.keys = keys;
        this.random = random;
    }

    public void create(Session session, IssuerSettings settings) {
        Function<Registry.Rows, Registry.Change> creation = prepare(session, settings);
        changeAndSave(session, () -> change(session, rows -> Optional.of(creation.apply(rows))));
    }

    /** Generates a new issuer's keys, and returns what stores it. Names and URLs are unique across tokens. */
    public Function<Registry.Rows, Registry.Change> prepare(Session session, IssuerSettings settings) {
        Clients.requireOfficer(session);
        check(settings);
        IssuerKey first = generate(session, settings);
        IssuerKey second = generate(session, settings);
        return rows -> {
            if (Stream.concat(Stream.of(rows), registry.others(rows).stream())
                    .anyMatch(each -> Issuer.find(each, settings.name()).isPresent())) {
                throw Fault.ARGUMENTS_BAD.because("this store already has an issuer " + settings.name());
            }
            if (rows.all(Issuer.KIND).size() >= MAX_ISSUERS) {
                throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_ISSUERS + " issuers");
            }
            return Issuer.of(settings, first, second, List.of(), rows.state().moment())
                    .stored("create " + describe(settings), true)
                    .orElseThrow()
                    .with(claims.take(
                            rows, identities(settings).stream().map(Callers::of).toList(), "", List.of()))
                    .also(noting(session, first, second));
        };
    }

    /** What a token's issuers claim. */
    public static Stream<Claim> claims(Registry.Rows rows) {
        return rows.all(Issuer.KIND).stream()
                .flatMap(row -> identities(Issuer.decode(row).settings()).stream())
                .map(identity -> Claim.implied(Callers.of(identity), List.of()));
    }

    /** Verifiers fetch the key set by the name, and trust the URL. */
    private static List<Identity> identities(IssuerSettings settings) {
        return List.of(Identity.ofIssuer(settings.name()), Identity.ofIssuer(settings.url()));
    }

    public static List<IssuerInfo> list(Registry.Rows rows) {
        return rows.all(Issuer.KIND).stream()
                .map(row -> Issuer.decode(row).info(rows.state().moment()))
                .toList();
    }

    public void setAudiences(Session session, String name, List<String> audiences) {
        forOfficer(session, name);
        change(session, rows -> Optional.of(withAudiences(rows, name, audiences)));
    }

    public static Registry.Change withAudiences(Registry.Rows rows, String name, List<String> audiences) {
        Issuer issuer = Issuer.find(rows, name).orElseThrow(IssuerDirectory::unknown);
        IssuerSettings old = issuer.settings();
        IssuerSettings settings = new IssuerSettings(
                name, old.url(), old.algorithm(), audiences, old.maxLifetime(), old.rotateAfter(), old.cacheFor());
        check(settings);
        return new Issuer(settings, issuer.active(), issuer.next(), issuer.retired())
                .stored("change " + describe(settings), true)
                .orElseThrow();
    }

    public void importKey(Session session, String name, String kid, byte[] publicKey, long keepFor) {
        update(session, forOfficer(session, name), (issuer, now) -> {
            checkImport(issuer, kid, keepFor, now);
            if (!WebSignature.of(publicKey).equals(Optional.of(issuer.algorithm()))) {
                throw Fault.ARGUMENTS_BAD.because("the key does not fit the issuer's algorithm, " + issuer.algorithm());
            }
            return issuer.with(new IssuerKey(kid, KeyState.RETIRED, publicKey, new byte[0], now, keepFor))
                    .stored(
                            "let an outside key sign for the issuer " + name + " for " + Duration.ofSeconds(keepFor)
                                    + "; kid: " + kid + "; SHA-256: "
                                    + HexFormat.of().formatHex(HostJce.sha256().digest(publicKey)),
                            true);
        });
    }

    public void importSecret(Session session, String name, String kid, byte[] secret, long keepFor) {
        Issuer seen = forOfficer(session, name);
        if (secret.length == 0 || secret.length > LONGEST_SECRET) {
            throw Fault.ARGUMENTS_BAD.because("the secret must have 1 to " + LONGEST_SECRET + " bytes");
        }
        String description = "accept HS256 tokens for the issuer " + name + " for " + Duration.ofSeconds(keepFor)
                + "; kid: " + kid + "; fingerprint: "
                + PrivateRows.fingerprint(session.access().keys(), secret);
        byte[] sealed = keys.seal(session, kid, secret);
        // Its kid is not a thumbprint, so it has no id of its own.
        UUID id = Identities.next(random);
        changeAndSave(
                session,
                () -> update(session, seen, (issuer, now) -> {
                    checkImport(issuer, kid, keepFor, now);
                    return issuer.with(new IssuerKey(kid, KeyState.LEGACY, new byte[0], sealed, now, keepFor))
                            .stored(description, true)
                            .map(change -> change.also(tx -> session.access()
                                    .saving()
                                    .note(tx, session.access().token(), id)));
                }));
    }

    private static void checkImport(Issuer issuer, String kid, long keepFor, Mark now) {
        Names.requireWord(kid);
        Timetable.requireDuration(keepFor);
        if (issuer.info(now).keys().stream().anyMatch(key -> key.kid().equals(kid))) {
            throw Fault.ARGUMENTS_BAD.because("the key set already has the kid " + kid);
        }
        if (issuer.retired().size() >= Timetable.MAX_RETIRED) {
            throw Fault.ARGUMENTS_BAD.because("the key set already has " + Timetable.MAX_RETIRED + " retired keys");
        }
    }

    public void rotate(Session session, String name) {
        Issuer issuer = forOfficer(session, name);
        long wait = Timetable.notice(issuer.settings()) - issuer.next().age(directory.now(issuer));
        if (wait > 0) {
            throw Fault.ACTION_PROHIBITED.because("verifiers may not have the next key yet: wait " + wait
                    + " seconds, or use `ferrohsm issuer revoke` if the active key has leaked");
        }
        changeAndSave(session, () -> {
            session.access().saving().requireUsable(issuer.next().id());
            rotate(session, issuer);
        });
    }

    /** Rotates unless another thread or process has already replaced the active key of {@code seen}. */
    void rotate(Session session, Issuer seen) {
        IssuerKey fresh = generate(session, seen.settings());
        update(
                session,
                seen,
                (issuer, now) -> issuer.active().kid().equals(seen.active().kid())
                        ? issuer.rotated(fresh, now)
                                .stored(
                                        "rotate the issuer " + seen.settings().name() + " to the key "
                                                + issuer.next().kid(),
                                        false)
                                .map(change -> change.also(noting(session, fresh)))
                        : Optional.empty());
    }

    public void revoke(Session session, String name, boolean all) {
        Issuer seen = forOfficer(session, name);
        IssuerKey fresh = generate(session, seen.settings());
        IssuerKey spare = generate(session, seen.settings());
        update(
                session,
                seen,
                (issuer, now) -> all
                        ? Issuer.of(issuer.settings(), spare, fresh, List.of(), now)
                                .stored("revoke all keys of the issuer " + name, false)
                                .map(change -> change.also(noting(session, spare, fresh)))
                        : Issuer.of(
                                        issuer.settings(),
                                        issuer.next(),
                                        fresh,
                                        issuer.retired().stream()
                                                .filter(key -> !key.kid()
                                                        .equals(seen.active().kid()))
                                                .toList(),
                                        now)
                                .stored("revoke the key " + issuer.active().kid() + " of the issuer " + name, false)
                                .map(change -> change.also(noting(session, fresh))));
    }

    public void remove(Session session, String name) {
        forOfficer(session, name);
        change(session, rows -> {
            Issuer issuer = Issuer.find(rows, name).orElseThrow(IssuerDirectory::unknown);
            return Optional.of(new Registry.Change(
                            "remove the issuer " + name + " and destroy its keys", true, Issuer.KIND + name, null)
                    .with(claims.keep(
                            rows,
                            identities(issuer.settings()).stream()
                                    .map(Callers::of)
                                    .toList()))
                    .also(tx -> Stream.of(issuer.active(), issuer.next())
                            .forEach(key -> UnsavedKeys.remove(tx, key.id()))));
        });
    }

    private static void changeAndSave(Session session, Runnable change) {
        session.access().saving().requirePlace();
        change.run();
        session.access().saving().requireAllSaved(session.access().token());
    }

    private static Consumer<StoreWriter> noting(Session session, IssuerKey... fresh) {
        TokenAccess access = session.access();
        return tx -> Stream.of(fresh).forEach(key -> access.saving().note(tx, access.token(), key.id()));
    }

    private Issuer forOfficer(Session session, String name) {
        Clients.requireOfficer(session);
        Names.requireName(name);
        return directory.find(session.access().token(), name).orElseThrow(IssuerDirectory::unknown);
    }

    private void update(Session session, Issuer seen, BiFunction<Issuer, Mark, Optional<Registry.Change>> planner) {
        change(
                session,
                rows -> planner.apply(
                        Issuer.find(rows, seen.settings().name())
                                .filter(issuer -> issuer.algorithm() == seen.algorithm())
                                .orElseThrow(IssuerDirectory::unknown),
                        rows.state().moment()));
    }

    private void change(Session session, Function<Registry.Rows, Optional<Registry.Change>> planner) {
        registry.change(session.access().keys(), Gate.requester(session), AuditAction.ISSUER_CHANGE, planner);
    }

    private IssuerKey generate(Session session, IssuerSettings settings) {
        return IssuerKey.of(keys.generate(session, WebSignature.valueOf(settings.algorithm())));
    }

    /** Refuses settings that an issuer cannot have. */
    public static void check(IssuerSettings settings) {
        Names.requireName(settings.name());
        Names.requireWord(settings.url());
        settings.audiences().forEach(Names::requireWord);
        if (!URL.matcher(settings.url()).matches()) {
            throw Fault.ARGUMENTS_BAD.because("an issuer's URL must begin with https:// and have no query or fragment");
        }
        if (settings.audiences().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("an issuer needs an audience");
        }
        if (Arrays.stream(WebSignature.values()).noneMatch(each -> each.name().equals(settings.algorithm()))) {
            throw Fault.ARGUMENTS_BAD.because("the algorithm must be ES256, EdDSA or RS256");
        }
        Timetable.check(settings);
    }

    private static String describe(IssuerSettings settings) {
        return "the issuer %s; URL: %s; algorithm: %s; audiences: %s; longest lifetime: %s; rotation: %s; caching: %s"
                .formatted(
                        settings.name(),
                        settings.url(),
                        settings.algorithm(),
                        String.join(", ", settings.audiences()),
                        Duration.ofSeconds(settings.maxLifetime()),
                        Duration.ofSeconds(settings.rotateAfter()),
                        Duration.ofSeconds(settings.cacheFor()));
    }

    Hold hold() {
        return registry.hold();
    }
}
