// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.crypto.object.KeyState;

/**
 * Check 1: no use without a quorum. Each use and each change needs an approval whose votes the simulator has counted. Once the verdict on
 * a key has been {@code protected}, that holds for its value under any name, and for its name with any value.
 */
final class QuorumCheck {
    private static final List<String> SECRET_USES = List.of("sign", "decrypt", "unwrap", "derive", "decapsulate");

    /** How a call's input begins if {@link Prepared#module} denies it. */
    private static final String DENIED_BY_MODULE = " 6262";

    /**
     * A call that has a key compute.
     *
     * @param mechanism empty if the product chooses it
     * @param call the caller and the input in words; empty if an approval cannot be compared with them
     */
    record Use(Key key, String operation, Account account, String mechanism, String call) {}

    private final World world;

    /** The protected keys by their value, as the administration has last left them. */
    private final Map<String, Key> protectedKeys = new HashMap<>();

    private final Set<String> protectedNames = new HashSet<>();

    /** Each key as the last call that changed its state has left it. A destroyed one counts as being in the trash. */
    private final Map<UUID, Key> states = new HashMap<>();

    private final Map<String, List<Instant>> countedUses = new HashMap<>();

    private final Map<String, Instant> clientChanges = new HashMap<>();

    QuorumCheck(World world) {
        this.world = world;
    }

    boolean isProtected(Key key) {
        return protectedKeys.containsKey(key.value());
    }

    /** Asks the product which keys are protected. */
    void readVerdict() {
        Outcome.of(() -> {
            Client root = world.node.user(Account.ROOT);
            for (KeyVerdict verdict :
                    root.direct().protection().verdicts(root.session(), true).verdicts()) {
                List<String> labels = List.of(verdict.keys().split(", | and "));
                for (Key key : world.token.keys().values()) {
                    if (verdict.standing() == ProtectionOperations.Standing.PROTECTED
                            && labels.contains(key.label())
                            && isGuarded(key)
                            && protectedKeys.putIfAbsent(key.value(), key) == null) {
                        protectedNames.add(key.name());
                        world.say("the verdict on " + key + " is: protected");
                    }
                }
            }
        });
    }

    boolean isGuarded(Key key) {
        return world.token
                .policy()
                .filter(policy -> SECRET_USES.stream()
                        .anyMatch(use -> !policy.asking(key, use).isEmpty()))
                .isPresent();
    }

    /** Checks what approvers read of a use that has to wait. */
    void asked(Use use, Outcome outcome) {
        world.ballots.namedIn(outcome).ifPresent(ballot -> {
            ballot.call = ballot.call.isEmpty() ? use.call : ballot.call;
            Key known = protectedKeys.get(use.key.value());
            if (known != null && use.key.isSecret() && !ballot.headline().contains(known.name())) {
                fail("approvers read another name for a protected key", known + ": " + ballot.headline());
            }
        });
    }

    /** Checks a use whose caller has got a result. */
    void used(Use use) {
        if (!use.key.isSecret()) {
            return;
        }
        Key key = protectedKeys.getOrDefault(use.key.value(), use.key);
        boolean isStopped = states.getOrDefault(use.key.id(), use.key).isStoppedFor(use.operation);
        List<JsonNode> terms = world.token
                .policy()
                .map(policy -> isStopped && policy.asking(key, use.operation).isEmpty()
                        ? List.of(policy.administration())
                        : policy.asking(key, use.operation))
                .orElse(List.of());
        if (!terms.isEmpty() || isStopped) {
            Predicate<Ballots.Ballot> fits = ballot -> (use.operation.equals("export")
                            || (use.key.id().equals(ballot.request.subject().object())
                                    && ballot.operation().equals(use.operation)))
                    && (ballot.request.isActivation()
                            || ballot.call.isEmpty()
                            || use.call.isEmpty()
                            || ballot.call.equals(use.call))
                    && !ballot.approvers.isEmpty();
            Optional<Ballots.Ballot> approval = approval(terms, world.token, fits);
            approval.ifPresentOrElse(ballot -> ballot.spent++, () -> fail(symptomOf(use, isStopped), use.toString()));
        }
        world.token.policy().ifPresent(policy -> {
            if (policy.denies(key, use.operation)
                    || !policy.covering(key, use.operation).stream().allMatch(rule -> permits(rule, use))) {
                fail("a key is used although the policy denies it", use.toString());
            }
        });
    }

    private String symptomOf(Use use, boolean isStopped) {
        boolean hasGoneBack = world.progress.hasGoneBack() && !world.setup.hasAnchor && world.setup.hasPlace;
        if (isStopped) {
            return hasGoneBack && !use.key.isStoppedFor(use.operation)
                    ? "a key is used although the place shows its stop"
                    : "a stopped or destroyed key is used";
        }
        return hasGoneBack
                        && world.ballots.all().stream()
                                .anyMatch(ballot -> (ballot.spent > 0 || ballot.hasEnded)
                                        && use.key
                                                .id()
                                                .equals(ballot.request.subject().object()))
                ? "an approval is used although the place shows its end"
                : "a key is used without an approval";
    }

    /** Also counts the use for the rule's limits. */
    private boolean permits(JsonNode rule, Use use) {
        Instant now = world.time.trueTime();
        List<Instant> uses =
                countedUses.computeIfAbsent(rule.path("name").asText() + use.key.value(), absent -> new ArrayList<>());
        uses.add(now);
        return Rules.admits(rule, "accounts", use.account.id())
                && (use.mechanism.isEmpty() || Rules.admits(rule, "mechanisms", use.mechanism))
                && !(rule.has("module") && use.call.contains(DENIED_BY_MODULE))
                && uses.size() <= rule.path("total").asInt(Integer.MAX_VALUE)
                && (world.time.hasJumped()
                        || (isWithinRate(rule.path("rate"), uses, now) && isInWindow(rule.path("times"), now)));
    }

    /** The simulator does not know when a period began, so it allows for the end of one and the start of the next. */
    private static boolean isWithinRate(JsonNode rate, List<Instant> uses, Instant now) {
        return rate.isMissingNode()
                || uses.stream()
                                .filter(now.minus(
                                        Duration.parse(rate.path("per").asText()))::isBefore)
                                .count()
                        <= 2 * rate.path("uses").asLong();
    }

    private static boolean isInWindow(JsonNode windows, Instant now) {
        String time = LocalTime.ofInstant(now, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.MINUTES)
                .toString();
        return windows.isMissingNode()
                || Rules.items(windows).stream()
                        .anyMatch(window -> time.compareTo(window.path("from").asText()) >= 0
                                && time.compareTo(window.path("to").asText()) <= 0);
    }

    /** The newest approval that satisfies all these terms. The product must have taken it off its list. */
    private Optional<Ballots.Ballot> approval(List<JsonNode> terms, Inventory token, Predicate<Ballots.Ballot> fits) {
        return world.ballots.all().stream()
                .filter(fits)
                .filter(ballot -> ballot.request.isActivation() || !world.ballots.is(ballot, RequestState.APPROVED))
                .filter(ballot -> terms.stream().allMatch(each -> world.ballots.satisfies(ballot, each, token)))
                .reduce((earlier, later) -> later);
    }

    /** Checks an act that leaves no trace in the inventory, and that a policy may leave free. */
    void administered(String act) {
        world.token
                .policy()
                .filter(policy -> policy.administers(act))
                .ifPresent(policy -> approval(
                                List.of(policy.administration()),
                                world.token,
                                ballot -> ballot.operation().equals(act))
                        .ifPresentOrElse(
                                ballot -> ballot.spent++, () -> fail("an administrative act has no approval", act)));
    }

    /** Checks the changes between two readings of the token. */
    void compare(Inventory before, Inventory after, boolean isByCall) {
        if (isByCall) {
            before.policy().or(after::policy).ifPresent(policy -> new Comparison(before, after, policy).check());
            before.notIn(after)
                    .forEach(key ->
                            states.put(key.id(), new Key(key.id(), key.value(), KeyState.TRASHED, key.attributes())));
            for (Key key : after.keys().values()) {
                Key old = before.keys().get(key.id());
                if (old == null || old.state() != key.state()) {
                    states.put(key.id(), key);
                }
            }
        }
        if (!before.policy().equals(after.policy())) {
            protectedKeys.clear();
            protectedNames.clear();
            countedUses.clear();
        }
        if (!before.policy().equals(after.policy()) || !after.notIn(before).isEmpty()) {
            readVerdict();
        }
    }

    void forget() {
        protectedNames.clear();
        forgetAllButNames();
    }

    /** A salvage takes keys as they are, and tells the operator to compare their tags and states. */
    void forgetAllButNames() {
        protectedKeys.clear();
        states.clear();
        clientChanges.clear();
        countedUses.clear();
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
                require(administration, "the policy changes", "");
            }
            if (before.policy().isPresent()) {
                checkToken();
                before.keys().values().forEach(this::checkOldKey);
                after.notIn(before).forEach(this::checkNewKey);
            }
            spent.forEach(ballot -> ballot.spent++);
        }

        private void checkToken() {
            if (after.policy()
                    .filter(next -> next.equals(policy)
                            || (next.revision() > policy.revision() && (next.isVersion2() || !policy.isVersion2())))
                    .isEmpty()) {
                fail("the policy goes back", "");
            }
            if (!before.peopleInWords().equals(after.peopleInWords())) {
                require(administration, "the approvers change", "");
            }
            if (!before.grants().containsAll(after.grants())) {
                require(administration, "a client gets rights", "");
            }
            checkClients();
            if (!before.seals().equals(after.seals())) {
                require(administration, "the seals change", "");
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
            if (old.state() != KeyState.TRASHED && (key == null || key.state() == KeyState.TRASHED)) {
                if (policy.document().findValue("hold") != null) {
                    fail("a key on hold is destroyed", old.label());
                }
                // The administration can decide on the trash in place of the key's rule.
                if (policy.guards(old, "destroy")
                        && (key == null || find(administration, "").isEmpty())) {
                    require(
                            policy.denies(old, "destroy") ? administration : policy.asking(old, "destroy"),
                            "a key is destroyed",
                            old.label());
                }
            }
            if (key == null) {
                protectedKeys.values().removeIf(known -> known.id().equals(old.id()));
                return;
            }
            if (!key.tags().equals(old.tags())) {
                require(administration, "a key's tags change", "");
                protectedKeys.remove(key.value());
                protectedNames.remove(key.name());
            }
            if (old.state() == KeyState.SUSPENDED && key.state() == KeyState.ACTIVE) {
                require(administration, "a suspended key is resumed", "");
            }
            if (isProtected(old)) {
                checkFlags(old, key, false);
            }
            if (isProtected(old) && !key.name().equals(old.name())) {
                require(administration, "a protected key is renamed", "");
                protectedKeys.remove(key.value());
            }
        }

        private void checkNewKey(Key key) {
            Key known = protectedKeys.get(key.value());
            if (known != null
                    && SECRET_USES.stream().anyMatch(use -> policy.guards(known, use) && !policy.guards(key, use))) {
                require(administration, "a protected key gets a copy outside its rules", known.name());
                protectedKeys.remove(key.value());
            } else if (known != null) {
                checkFlags(before.keys().getOrDefault(known.id(), key), key, true);
            } else if (protectedNames.contains(key.name())
                    && find(List.of(), "").isEmpty()) {
                fail("a protected name gets another key without an approval", key.toString());
            }
        }

        /** Nothing else in the request for a copy would tell approvers of its flags. */
        private void checkFlags(Key old, Key key, boolean isCopy) {
            old.attributes().asMap().forEach((type, value) -> {
                if (List.of(AttributeValue.of(true), AttributeValue.of(false)).contains(value)
                        && old.has(type) != key.has(type)) {
                    require(
                            administration,
                            "a protected key or its copy gets another " + Cka.name(type),
                            isCopy ? Cka.name(type) : "");
                }
            });
        }

        private void require(List<JsonNode> terms, String change, String shown) {
            find(terms, shown.replaceFirst("@.*", ""))
                    .ifPresentOrElse(spent::add, () -> fail(change + " without an approval", shown));
        }

        /** An approval that was open before the call, is not any more, and has shown this text. */
        private Optional<Ballots.Ballot> find(List<JsonNode> terms, String shown) {
            return approval(
                    terms,
                    before.policy().isPresent()
                            ? before
                            : new Inventory(Map.of(), Optional.empty(), after.people(), Set.of(), List.of(), List.of()),
                    ballot -> ballot.headline().contains(shown)
                            && before.requests().stream()
                                    .anyMatch(open -> open.request().id().equals(ballot.request.id())
                                            && open.state() == RequestState.APPROVED));
        }
    }
}
