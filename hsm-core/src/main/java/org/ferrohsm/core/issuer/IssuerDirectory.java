// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.token.Slots;

/** Looks up issuers, which needs no login and reads nothing while they are unchanged. */
public final class IssuerDirectory {
    private final Registry registry;
    private final Slots slots;
    private final GovernanceTime time;
    private final Map<UUID, Supplier<Optional<List<Issuer>>>> byToken = new ConcurrentHashMap<>();
    private final Map<String, UUID> lastFound = new ConcurrentHashMap<>();

    public IssuerDirectory(Registry registry, Slots slots, GovernanceTime time) {
        this.registry = registry;
        this.slots = slots;
        this.time = time;
    }

    public List<IssuerInfo> list(UUID token) {
        return all(token).stream().map(issuer -> issuer.info(now(issuer))).toList();
    }

    /** The issuer with this name or URL, in any token. A damaged token only matters if no other has it. */
    public Optional<IssuerInfo> find(String name) {
        HsmException damage = null;
        Iterator<UUID> tokens = Stream.concat(
                        Stream.ofNullable(lastFound.get(name)),
                        slots.contents().values().stream().flatMap(Optional::stream))
                .iterator();
        while (tokens.hasNext()) {
            UUID token = tokens.next();
            try {
                Optional<Issuer> found = find(token, name);
                if (found.isPresent()) {
                    lastFound.put(name, token);
                    return found.map(issuer -> issuer.info(now(issuer)));
                }
            } catch (HsmException e) {
                damage = e;
            }
        }
        if (damage != null) {
            throw damage;
        }
        return Optional.empty();
    }

    Optional<Issuer> find(UUID token, String name) {
        return all(token).stream()
                .filter(issuer -> issuer.settings().name().equals(name)
                        || issuer.settings().url().equals(name))
                .findFirst();
    }

    GovernanceTime.Mark now(Issuer issuer) {
        return time.now(issuer.active().since());
    }

    static HsmException unknown() {
        return Fault.OBJECT_HANDLE_INVALID.because(
                "the token has no issuer with that name: see `ferrohsm issuer list`");
    }

    private List<Issuer> all(UUID token) {
        return byToken.computeIfAbsent(
                        token,
                        id -> registry.watch(
                                id,
                                rows -> Optional.of(rows.all(Issuer.KIND).stream()
                                        .map(Issuer::decode)
                                        .toList())))
                .get()
                .orElse(List.of());
    }
}
