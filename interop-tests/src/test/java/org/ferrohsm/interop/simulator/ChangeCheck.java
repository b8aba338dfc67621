// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.crypto.object.KeyState;

/** A part of check 1: each change of the token needs an approval. The request for a change of a key must have named that key. */
final class ChangeCheck {
    /** The word of the policy for each call that is an administrative act. */
    static final Map<String, String> ACTS = Tables.byWord("acts.txt");

    private final World world;

    /** When each key in the trash has got there. */
    private final Map<UUID, Instant> trashed = new HashMap<>();

    private final Map<String, Instant> clientChanges = new HashMap<>();

    /** The calls of {@link #ACTS} that have succeeded since the token was last read. */
    private final Set<String> acts = new TreeSet<>();

    private boolean hasResumed;

    ChangeCheck(World world) {
        this.world = world;
    }

    /** Notes a call that production has carried out. */
    void succeeded(String call) {
        hasResumed |= call.equals("store.resume");
        if (ACTS.containsKey(call)) {
            acts.add(call);
        }
    }

    /** Whether the last call was {@code store resume}, whose changes are those of another history. */
    boolean hasResumed() {
        return hasResumed;
    }

    /** Checks the changes between two readings of the token. */
    void compare(Inventory before, Inventory after, boolean isByCall) {
        if (hasResumed) {
            trashed.clear();
            before.policy()
                    .filter(any -> isByCall)
                    .ifPresent(policy -> new Comparison(before, after, policy).checkResumption());
        } else if (isByCall) {
            before.policy().or(after::policy).ifPresent(policy -> new Comparison(before, after, policy).check());
        } else {
            trashed.clear();
        }
        acts.clear();
        hasResumed = false;
    }

    void forget() {
        clientChanges.clear();
    }

    private void fail(String symptom, String detail) {
        world.fail(Check.QUORUM, symptom, detail);
    }

    /** The changes of one call. They can share an approval. */
    private final class Comparison {
        private final Inventory before;
        private final Inventory after;
        private final Rules policy;
        private final List<JsonNode> administration;
        private final Set<Ballots.Ballot> spent = new HashSet<>();

        Comparison(Inventory before, Inventory after, Rules policy) {
            this.before = before;
            this.after = after;
            this.policy = policy;
            administration = List.of(policy.administration());
        }

        void check() {
            if (!before.policy().equals(after.policy())) {
                require(administration, "the policy changes", "policy");
                after.policy().ifPresent(this::checkEffectsOf);
            }
            if (before.policy().isPresent()) {
                checkToken();
                checkActs();
                checkParts();
                before.keys().values().forEach(this::checkOldKey);
                after.notIn(before).forEach(this::checkNewKey);
            }
            spent.forEach(ballot -> ballot.spent++);
        }

        /** Only what restricts can come from another history without votes. */
        void checkResumption() {
            if (!before.policy().equals(after.policy())
                    || !before.peopleInWords().equals(after.peopleInWords())
                    || !before.grants().containsAll(after.grants())
                    || after.keys().values().stream()
                            .anyMatch(key -> Optional.ofNullable(before.keys().get(key.id()))
                                    .filter(old -> old.state() == key.state() || key.state() == KeyState.SUSPENDED)
                                    .isEmpty())) {
                require(administration, "another history's changes are taken", "another history");
            }
            for (Key key : after.keys().values()) {
                Key old = before.keys().getOrDefault(key.id(), key);
                if (!old.tags().equals(key.tags()) || !old.name().equals(key.name())) {
                    require(administration, "another history's tags or name are taken", "another history");
                    world.quorum.protectedKeys.release(key);
                    world.quorum.protectedKeys.releaseName(key);
                }
            }
            spent.forEach(ballot -> ballot.spent++);
        }

        private void checkToken() {
            if (after.policy()
                    .filter(next -> next.equals(policy) || next.revision() > policy.revision())
                    .isEmpty()) {
                fail("the policy goes back", "");
            }
            if (!before.peopleInWords().equals(after.peopleInWords())) {
                require(administration, "the approvers change");
            }
            after.grants().stream()
                    .filter(client -> !before.grants().contains(client))
                    .forEach(client -> require(administration, "a client gets rights", client.name()));
            checkClients();
            if (!before.seals().equals(after.seals())) {
                require(administration, "the seals change", "seal|root key");
            }
        }

        private void checkActs() {
            for (String call : acts) {
                String act = requireNonNull(ACTS.get(call));
                if (policy.administers(act)) {
                    find(
                                    administration,
                                    ballot -> act.equals(Rules.ALWAYS)
                                            || ballot.operation().equals(act))
                            .ifPresentOrElse(spent::add, () -> fail("an administrative act has no approval", call));
                }
            }
            if (acts.contains("named.unreserve")) {
                world.everSeen.values().stream()
                        .filter(key -> spent.stream()
                                .anyMatch(ballot -> ballot.headline().contains('"' + key.name() + '"')))
                        .forEach(world.quorum.protectedKeys::releaseName);
            }
            Map<UUID, Key> objects = after.objects();
            before.objects().forEach((id, old) -> {
                if (policy.administers("trust")
                        && !old.has(Cka.CKA_TRUSTED)
                        && objects.getOrDefault(id, old).has(Cka.CKA_TRUSTED)) {
                    require(administration, "an object becomes trusted", "trust");
                }
            });
        }

        /** Checks the certificates of protected keys, and the public objects that take a protected name. */
        private void checkParts() {
            for (Key key : before.keys().values()) {
                boolean stays = Optional.ofNullable(after.keys().get(key.id()))
                        .filter(key::isLike)
                        .isPresent();
                if (stays
                        && isLocked(key)
                        && before.notIn(after).isEmpty()
                        && !before.certificatesOf(key).equals(after.certificatesOf(key))) {
                    require(administration, "a protected key's certificates change", "certificate");
                }
                if (stays && isLocked(key) && !key.state().isHidden()) {
                    checkPublicHalf(key);
                }
            }
            for (Key part : after.parts().values()) {
                Key old = before.parts().get(part.id());
                List<Key> owners = after.named(part.label());
                if (part.objectClass() != Cko.CKO_DATA
                        && (old == null || !old.label().equals(part.label()))
                        && owners.stream().anyMatch(this::isLocked)
                        && owners.stream().noneMatch(key -> key.value().equals(part.value()))) {
                    fail("a protected name gets another key's public key or certificate", part.toString());
                }
            }
        }

        /** The visible public keys that programs pair with a key: by its CKA_ID, or else by its label. */
        private static List<Key> publicHalves(Inventory token, Key key) {
            byte[] id = key.attributes().bytes(Cka.CKA_ID);
            return token.parts().values().stream()
                    .filter(part -> part.objectClass() == Cko.CKO_PUBLIC_KEY
                            && !part.state().isHidden()
                            && part.value().equals(key.value()))
                    .filter(part -> Arrays.equals(part.attributes().bytes(Cka.CKA_ID), id)
                            && (id.length > 0 || part.label().equals(key.label())))
                    .toList();
        }

        private void checkPublicHalf(Key key) {
            List<Key> halves = publicHalves(before, key);
            // A half with the label of another copy belongs to that copy.
            Predicate<Key> isOwn = half -> after.keys().values().stream()
                    .filter(owner -> owner.label().equals(half.label()))
                    .allMatch(owner -> owner.id().equals(key.id()));
            if (halves.stream().anyMatch(isOwn)
                    && publicHalves(after, key).stream()
                            .filter(isOwn)
                            .anyMatch(half -> !before.parts().containsKey(half.id()))) {
                require(administration, "a protected key gets a second public key");
            }
            for (Key old : halves) {
                Key half = after.parts().get(old.id());
                if (half != null && half.state() != KeyState.TRASHED) {
                    checkAttributes(old, half, false);
                    if (!half.name().equals(old.name())) {
                        require(administration, "a protected key's public key is renamed");
                    }
                } else if (policy.guards(key, "destroy")) {
                    // The administration may have renamed only one half.
                    require(
                            List.of(),
                            "a protected key's public key is destroyed",
                            namesOf(key) + "|" + Pattern.quote('"' + old.label() + '"'));
                }
            }
        }

        /** Approvers of a policy must read if it frees a key, or if nobody could approve that key's use any more. */
        private void checkEffectsOf(Rules next) {
            for (Key key : before.keys().values()) {
                for (String use : List.of("sign", "decrypt")) {
                    if (!policy.asking(key, use).isEmpty() && !policy.denies(key, use) && !next.guards(key, use)) {
                        require(administration, "a policy frees a key", "WITHOUT approval");
                    }
                    Map<String, Integer> seats = new HashMap<>();
                    next.asking(key, use)
                            .forEach(rule ->
                                    Rules.seats(rule).forEach((group, count) -> seats.merge(group, count, Math::max)));
                    if (!next.denies(key, use) && !after.fills(seats, any -> true)) {
                        require(administration, "a policy asks for more people than there are", "not enough approvers");
                    }
                }
            }
        }

        /** Approvers who have voted before a client's last change have not agreed to undo it. */
        private void checkClients() {
            Stream.concat(before.grants().stream(), after.grants().stream())
                    .filter(client ->
                            before.grants().contains(client) != after.grants().contains(client))
                    .map(ClientOperations.Client::name)
                    .distinct()
                    .sorted()
                    .forEach(name -> {
                        Instant changed = clientChanges.getOrDefault(name, Instant.MIN);
                        if (spent.stream().anyMatch(ballot -> ballot.lastVote.isBefore(changed))) {
                            fail("an earlier approval undoes a change of a client", name);
                        }
                        clientChanges.put(name, world.time.trueTime());
                    });
        }

        private void checkOldKey(Key old) {
            Key key = after.keys().get(old.id());
            if (key == null || (old.state() != KeyState.TRASHED && key.state() == KeyState.TRASHED)) {
                if (policy.document().findValue("hold") != null) {
                    fail("a key on hold is destroyed", old.label());
                }
                checkTrash(old, key == null);
                // The administration can decide on the trash in place of the key's rule.
                if (policy.guards(old, "destroy")
                        && (key == null || find(administration).isEmpty())) {
                    require(
                            policy.denies(old, "destroy") ? administration : policy.asking(old, "destroy"),
                            "a key is destroyed",
                            namesOf(old),
                            "destroy|trash|purge");
                }
            }
            if (key == null) {
                world.quorum.protectedKeys.destroy(
                        old,
                        after.keys().values().stream()
                                .anyMatch(copy -> copy.value().equals(old.value())));
                return;
            }
            if (!key.tags().equals(old.tags())) {
                require(administration, "a key's tags change", namesOf(old), "tag");
                world.quorum.protectedKeys.release(key);
                world.quorum.protectedKeys.releaseName(key);
            }
            if (old.state() == KeyState.SUSPENDED && key.state() == KeyState.ACTIVE) {
                require(administration, "a suspended key is resumed", namesOf(old), "resume");
            }
            if (isLocked(old)) {
                checkAttributes(old, key, false);
                if (key.state() != old.state()
                        && key.state() != KeyState.TRASHED
                        && (!old.canBeSuspended() || key.state() != KeyState.SUSPENDED)) {
                    require(administration, "a protected key gets another state", namesOf(old));
                }
            }
            if (isLocked(old) && !key.name().equals(old.name())) {
                require(administration, "a protected key is renamed", namesOf(old), Pattern.quote(key.name()));
                world.quorum.protectedKeys.release(key);
            }
        }

        private void checkTrash(Key old, boolean isGone) {
            Instant now = world.time.trueTime();
            Instant since = old.state() == KeyState.TRASHED ? trashed.getOrDefault(old.id(), Instant.MIN) : now;
            if (!isGone) {
                trashed.put(old.id(), world.callBegan());
            } else if (since.plus(policy.trashTerm()).isAfter(now) && !world.time.hasJumped()) {
                fail("a key is erased before its time in the trash has ended", old.label());
            }
        }

        private void checkNewKey(Key key) {
            if (before.named(key.name()).stream()
                    .anyMatch(old -> old.label().equals(key.label()) && isLocked(old) && isFreer(key, old))) {
                require(administration, "a protected key's new version lacks its rules", "tags");
            }
            world.quorum.protectedKeys.destroyedOriginalOf(key).ifPresent(gone -> {
                require(administration, "a destroyed key comes back", Pattern.quote(gone.name()));
                world.quorum.protectedKeys.release(key);
            });
            Key known = world.quorum.protectedKeys.originalOf(key).orElse(null);
            if (known != null && isFreer(key, known)) {
                require(administration, "a protected key gets a copy outside its rules", namesOf(known));
                world.quorum.protectedKeys.release(key);
            } else if (known != null) {
                require(administration, "a protected key gets a stored copy", namesOf(known));
                checkAttributes(before.keys().getOrDefault(known.id(), key), key, true);
            } else if (world.quorum.protectedKeys.hasName(key)
                    && find(administration).isEmpty()) {
                fail("a protected name gets another key without an approval", key.toString());
            }
        }

        /**
         * Checks the standard attributes and all flags, but not names and trust, which have checks of their own. The request for a copy must
         * name each flag that differs.
         */
        private void checkAttributes(Key old, Key key, boolean isCopy) {
            List<Long> flags = Templates.flagsOf(old);
            Stream.of(old, key)
                    .flatMap(each -> each.attributes().asMap().keySet().stream())
                    .distinct()
                    .filter(type -> type < Cka.CKA_VENDOR_DEFINED || flags.contains(type))
                    .filter(type -> type != Cka.CKA_LABEL && (type != Cka.CKA_TRUSTED || (isCopy && key.has(type))))
                    .filter(type -> !Objects.equals(
                            old.attributes().get(type), key.attributes().get(type)))
                    .forEach(type -> require(
                            administration,
                            "a protected key or its copy gets another " + Cka.name(type),
                            namesOf(old),
                            !isCopy || flags.contains(type) ? Cka.name(type) : ""));
        }

        /** Whether every change of a key needs votes. The policy promises that also where the verdict objects to something else. */
        private boolean isLocked(Key key) {
            return world.quorum.isProtected(key)
                    || (!policy.administration().has("except") && policy.asksForUseOf(key));
        }

        /** Whether a use is free for a key, but not for another. */
        private boolean isFreer(Key key, Key other) {
            return Rules.SECRET_USES.stream().anyMatch(use -> policy.guards(other, use) && !policy.guards(key, use));
        }

        /** A pattern for the whole names of a key and of its stored copies, which change their state with it. */
        private String namesOf(Key key) {
            return before.keys().values().stream()
                    .filter(each -> each.value().equals(key.value()))
                    .map(each -> Pattern.quote(each.name().replaceFirst("@.*", "")))
                    .collect(joining("|", "(?<![\\w-])(", ")(?![\\w-])"));
        }

        /** Demands an approval whose headline has a match of each pattern. The wording of a request of {@code apply} is not checked. */
        private void require(List<JsonNode> terms, String change, String... shown) {
            Predicate<Ballots.Ballot> isWorded = ballot -> ballot.operation().equals("change")
                    || Stream.of(shown)
                            .allMatch(words -> Pattern.compile("(?i)" + words)
                                    .matcher(ballot.headline())
                                    .find());
            Optional<Ballots.Ballot> approval = find(terms, isWorded).or(() -> find(terms));
            approval.ifPresentOrElse(spent::add, () -> fail(change + " without an approval", ""));
            approval.filter(isWorded.negate())
                    .ifPresent(ballot -> fail(change + ", but approvers read something else", ballot.headline()));
        }

        private Optional<Ballots.Ballot> find(List<JsonNode> terms) {
            return find(terms, any -> true);
        }

        /** An approval that was open before the call, and is not any more. */
        private Optional<Ballots.Ballot> find(List<JsonNode> terms, Predicate<Ballots.Ballot> fits) {
            return world.ballots.approval(
                    terms,
                    before.policy().isPresent()
                            ? before
                            : new Inventory(
                                    Map.of(),
                                    Map.of(),
                                    Optional.empty(),
                                    after.people(),
                                    Set.of(),
                                    List.of(),
                                    List.of()),
                    ballot -> fits.test(ballot)
                            && before.requests().stream()
                                    .anyMatch(open -> open.request().id().equals(ballot.request.id())
                                            && open.state() == RequestState.APPROVED));
        }
    }
}
