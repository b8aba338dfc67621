// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.AuthorityOperations.AuthorityStatus;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.token.Slots;

/** What anybody may know of the CAs: their newest lists, and when those expire. It reads nothing while a token is unchanged. */
public final class AuthorityDirectory {
    /** A CA may have valid certificates that were never recorded, so its list is not forgotten at once. */
    private static final Duration WATCHED_AFTER_EXPIRY = Duration.ofDays(30);

    private final Registry registry;
    private final Slots slots;
    private final Clock clock;
    private final Map<UUID, Supplier<Optional<List<Authority>>>> byToken = new ConcurrentHashMap<>();

    private record Authority(AuthorityStatus status, Optional<byte[]> list) {
        BigInteger number() {
            return new BigInteger(status.list().orElseThrow().number());
        }
    }

    public AuthorityDirectory(Registry registry, Slots slots, Clock clock) {
        this.registry = registry;
        this.slots = slots;
        this.clock = clock;
    }

    public List<AuthorityStatus> inUse(UUID token) {
        long now = clock.millis();
        return all(token).stream()
                .map(Authority::status)
                .filter(ca -> ca.validUntil() > now
                        || ca.list()
                                .filter(list -> list.nextUpdate() + WATCHED_AFTER_EXPIRY.toMillis() > now)
                                .isPresent())
                .toList();
    }

    /** Any token can import an old list of a key, so the highest number counts. A damaged token matters if no other has one. */
    public Optional<byte[]> published(String id) {
        List<Authority> found = new ArrayList<>();
        HsmException damage = null;
        for (UUID token :
                slots.contents().values().stream().flatMap(Optional::stream).toList()) {
            try {
                all(token).stream()
                        .filter(ca -> ca.status.id().equals(id) && ca.list.isPresent())
                        .forEach(found::add);
            } catch (HsmException e) {
                damage = e;
            }
        }
        if (found.isEmpty() && damage != null) {
            throw damage;
        }
        return found.stream().max(Comparator.comparing(Authority::number)).flatMap(Authority::list);
    }

    /** When and why a CA of any token has revoked a certificate, in words. A damaged token is passed over, and stops no other. */
    public Optional<String> revocationOf(X509Certificate certificate) {
        for (UUID token :
                slots.contents().values().stream().flatMap(Optional::stream).toList()) {
            try {
                Optional<String> found = registry.read(
                        token,
                        rows -> rows.all(CaRows.SUMMARY).stream()
                                .map(row -> new CaRows(
                                        rows, AuthorityRow.decode(row).id()))
                                .flatMap(ca -> revocationOf(certificate, ca).stream())
                                .findFirst());
                if (found.isPresent()) {
                    return found;
                }
            } catch (HsmException e) {
                // `doctor` reports that token.
            }
        }
        return Optional.empty();
    }

    private static Optional<String> revocationOf(X509Certificate certificate, CaRows ca) {
        BigInteger serial = certificate.getSerialNumber();
        return ca.issued(serial)
                .flatMap(row ->
                        row.isFromList() ? ca.issuer().map(ListIssuer::canonicalName) : Optional.of(row.issuer()))
                .filter(IssuedRow.canonical(certificate.getIssuerX500Principal())::equals)
                .flatMap(issuer -> ca.revocation(serial))
                .map(revoked -> "at " + Instant.ofEpochMilli(revoked.time()) + " (" + revoked.reason() + ")");
    }

    private List<Authority> all(UUID token) {
        return byToken.computeIfAbsent(token, id -> registry.watch(id, AuthorityDirectory::read))
                .get()
                .orElse(List.of());
    }

    private static Optional<List<Authority>> read(Registry.Rows rows) {
        return Optional.of(rows.all(CaRows.SUMMARY).stream()
                .map(AuthorityRow::decode)
                .map(row -> new Authority(row.status(), rows.get(CaRows.LIST + row.id())))
                .toList());
    }
}
