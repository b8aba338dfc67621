// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the walk remembers beyond a snapshot: what each name and number has meant, and what was promised about each key. */
final class Model {
    private final Doors doors;

    /** By CKA_UNIQUE_ID. */
    private final Map<String, Long> numbers = new HashMap<>();

    private final Map<String, List<Certificate>> chains = new HashMap<>();
    private final Map<String, Instant> trashed = new HashMap<>();

    /** By a key's value, so that a copy has the age of its original. */
    private final Map<String, Instant> born = new HashMap<>();

    /** For each name, the key that each number has meant, destroyed ones too. */
    private final Map<String, NavigableMap<Long, String>> meanings = new HashMap<>();

    /** Names with a clash that a PKCS#11 call has made. Their data must open, but their numbers and labels promise nothing. */
    private final Set<String> irregular = new HashSet<>();

    Model(Doors doors) {
        this.doors = doors;
    }

    long number(Item key) {
        return numbers.getOrDefault(key.uid(), 1L);
    }

    long highest(String name) {
        return meanings(name).isEmpty() ? 0 : meanings(name).lastKey();
    }

    boolean isRegular(String name) {
        return !irregular.contains(name);
    }

    /** The key's latest certificate with its issuers; empty if it has none. */
    List<Certificate> chain(Item key) {
        return chains.getOrDefault(key.uid(), List.of());
    }

    /** Whether it is a certificate that stands above another in some key's chain. */
    boolean isIssuer(Item item) {
        return item.isCertificate()
                && chains.values().stream().anyMatch(chain -> chain.lastIndexOf(Authority.certificate(item)) > 0);
    }

    Duration age(Item key) {
        return since(born.get(key.value()));
    }

    Duration timeInTrash(Item key) {
        return since(key.is(Item.TRASHED) ? trashed.get(key.uid()) : null);
    }

    private Duration since(@Nullable Instant time) {
        return time == null ? Duration.ZERO : Duration.between(time, doors.site.clock.instant());
    }

    private NavigableMap<Long, String> meanings(String name) {
        return meanings.computeIfAbsent(name, unknown -> new TreeMap<>());
    }

    /** Takes a call into account, and reports what breaks the first two invariants. */
    void follow(Outcome call, Consumer<String> broken) {
        noteClashes(call);
        noteTimesAndChains(call);
        if (call.effect() == Effect.RENAME && call.changed()) {
            meanings.put(call.aim().other, meanings(call.aim().name));
            meanings.remove(call.aim().name);
        }
        for (String name : Step.NAMES) {
            if (call.after().versions(name).isEmpty()) {
                meanings.remove(name);
                if (call.after().where(item -> item.name().equals(name)).isEmpty()) {
                    irregular.remove(name);
                }
            } else if (!call.after().versions(name).equals(call.before().versions(name))) {
                followNumbers(call, name, isRegular(name) ? broken : ignored -> {});
            }
        }
    }

    private void noteClashes(Outcome call) {
        Aim aim = call.aim();
        if (!call.changed()) {
            return;
        }
        boolean relabelled = aim.move.name().equals("raw-relabel");
        boolean doubled = aim.move.name().equals("raw-create") && !aim.isFree(aim.name);
        if (relabelled || doubled || aim.move.name().equals("raw-destroy")) {
            irregular.add(aim.name);
        }
        if (relabelled || (call.effect() == Effect.RENAME && !isRegular(aim.name))) {
            irregular.add(aim.other);
        }
    }

    private void noteTimesAndChains(Outcome call) {
        Instant now = doors.site.clock.instant();
        call.added().forEach(key -> born.putIfAbsent(key.value(), now));
        call.before().keys().stream().filter(call::removed).forEach(key -> trashed.put(key.uid(), now));
        if (!call.changed()) {
            return;
        }
        if (call.effect().adds()) {
            call.aim().givenChain().ifPresent(chain -> call.added().forEach(key -> chains.put(key.uid(), chain)));
        } else if (call.effect() == Effect.UNCERTIFY) {
            chains.remove(call.aim().key().uid());
        } else if (call.effect() == Effect.CERTIFY && !call.keptOwnCertificate()) {
            chains.put(call.aim().key().uid(), call.aim().givenChain().orElseGet(() -> selfSigned(call)));
        }
    }

    private static List<Certificate> selfSigned(Outcome call) {
        return call
                .after()
                .where(item -> item.isCertificate() && call.before().find(item).isEmpty())
                .stream()
                .map(Authority::certificate)
                .toList();
    }

    private void followNumbers(Outcome call, String name, Consumer<String> broken) {
        Map<String, Long> shown = doors.rest.numbers(name);
        // A key that has taken the place of the only version may begin again at 1.
        if (call.effect() == Effect.REPLACE && call.after().versions(name).size() == 1 && shown.containsValue(1L)) {
            meanings.remove(name);
        }
        long highestBefore = highest(name);
        for (Item key : call.after().versions(name)) {
            Long number = shown.get(key.uid());
            if (number == null && key.isVisible()) {
                broken.accept("1: the service does not list a version");
            }
            Long earlier =
                    numbers.put(key.uid(), number == null ? numbers.getOrDefault(key.uid(), numberInId(key)) : number);
            if (earlier != null && earlier != number(key)) {
                broken.accept("1: a version's number has changed");
            }
            String meant = meanings(name).putIfAbsent(number(key), key.uid());
            if (meant != null && !meant.equals(key.uid())) {
                broken.accept("1: a name and number mean a second key");
            } else if (earlier == null && call.effect() != Effect.RAW && number(key) != highestBefore + 1) {
                broken.accept("1: a new version does not have the next number");
            }
        }
        for (Item key : call.after().versions(name)) {
            if (!key.label().equals(number(key) == highest(name) ? name : name + "@" + number(key))) {
                broken.accept(
                        key.hasPlainLabel()
                                ? "2: an older version has the plain label"
                                : "2: a version has the wrong label");
            }
        }
    }

    /** Rotation writes the number into CKA_ID, after "fhsm". */
    private static long numberInId(Item key) {
        return key.id().length() == 48 && key.id().startsWith("6668736d")
                ? Long.parseLong(key.id().substring(8, 16), 16)
                : 1;
    }
}
