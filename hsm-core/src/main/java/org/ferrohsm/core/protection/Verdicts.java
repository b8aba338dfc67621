// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.admin.ProtectionOperations.Standing;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.protection.KeySurvey.Keys;
import org.ferrohsm.core.protection.Protection.TokenFacts;

/** Puts the failures of the machine, the token and each group of keys together, for one reader. */
final class Verdicts {
    private final PolicyDocument policy;
    private final Deployment deployment;
    private final Audience audience;
    private final PeopleFailures people;

    /** What applies to every key. */
    private final List<Failure> common = new ArrayList<>();

    /** What is found for some keys. */
    private record Result(Set<Failure> failures, boolean guardsUse) {
        Standing standing() {
            if (failures.stream().anyMatch(failure -> failure.condition() != Condition.CHECKED)) {
                return Standing.NOT_PROTECTED;
            }
            if (!failures.isEmpty()) {
                return Standing.NOT_CHECKED;
            }
            return guardsUse ? Standing.PROTECTED : Standing.KEPT;
        }
    }

    Verdicts(TokenFacts token, Deployment deployment, Audience audience) {
        this.policy = token.active().policy();
        this.deployment = deployment;
        this.audience = audience;
        people = new PeopleFailures(token);
        Set<String> presenters = token.clients().stream()
                .flatMap(client -> client.credentials().stream())
                .filter(credential -> credential.expires() > deployment.now().toEpochMilli())
                .flatMap(credential -> credential.presenter().stream())
                .collect(Collectors.toSet());
        common.addAll(deployment.failures(token.active().people(), presenters));
        PolicyFailures.of(token.profile()).ifPresent(common::add);
        common.addAll(PolicyFailures.of(policy));
        common.addAll(people.ofToken());
    }

    /** Without a {@code survey}, no key has been read. */
    Report report(Optional<KeySurvey> survey) {
        Map<KeyTraits, Keys> groups = survey.map(KeySurvey::groups).orElse(Map.of());
        Map<Result, Keys> results = new LinkedHashMap<>();
        groups.forEach((traits, keys) -> results.merge(result(traits), keys, Keys::and));
        List<KeyVerdict> verdicts = new ArrayList<>();
        results.forEach((result, keys) -> verdicts.add(verdict(inWords(keys), result)));
        if (survey.isEmpty()) {
            verdicts.add(unread("keys", "no key can be read without a login"));
        } else if (!survey.get().isComplete()) {
            verdicts.add(
                    unread(groups.isEmpty() ? "keys" : "other keys", "there are too many keys to read them all now"));
        } else if (groups.isEmpty() && !ofRules().isEmpty()) {
            verdicts.add(verdict(selected("future keys"), new Result(ofRules(), true)));
        }
        return new Report(
                verdicts,
                !deployment.isRehearsal(),
                deployment.isRehearsal(),
                unverifiable(groups.keySet())
                        + survey.flatMap(this::freeKeys)
                                .map(Report.NEXT_REMARK::concat)
                                .orElse(""));
    }

    private Optional<String> freeKeys(KeySurvey survey) {
        Set<String> names = survey.free();
        String keys = inWords(new Keys(names.size(), List.copyOf(names)));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("No rule guards " + keys + (survey.hasAllFree() ? "" : ", and perhaps others")
                        + (names.size() == 1 && survey.hasAllFree()
                                ? ": it signs or decrypts"
                                : ": they sign or decrypt")
                        + " WITHOUT approval");
    }

    private Result result(KeyTraits traits) {
        Set<Failure> failures = new LinkedHashSet<>(common);
        failures.addAll(people.of(traits.rules()));
        failures.addAll(traits.failures());
        return new Result(failures, !PolicyFailures.guardedUses(traits.rules()).isEmpty());
    }

    /** What is wrong whichever keys the rules select. */
    private Set<Failure> ofRules() {
        Set<Failure> failures = new LinkedHashSet<>(common);
        for (MatchingRules rules : MatchingRules.underQuorum(policy)) {
            failures.addAll(people.of(rules));
            failures.addAll(PolicyFailures.of(rules, Set.of()));
        }
        return failures;
    }

    private KeyVerdict unread(String keys, String why) {
        Set<Failure> failures = ofRules();
        failures.add(Condition.CHECKED.fails(why));
        return verdict(selected(keys), new Result(failures, true));
    }

    private KeyVerdict verdict(String keys, Result result) {
        return new KeyVerdict(
                keys,
                result.standing(),
                result.failures.stream()
                        .sorted(Comparator.comparing(Failure::condition))
                        .map(audience::read)
                        .distinct()
                        .toList());
    }

    private String inWords(Keys keys) {
        List<String> labels = keys.labels().stream()
                .filter(audience.seesKey())
                .map(Verdicts::shown)
                .toList();
        return labels.isEmpty()
                ? keys.count() + (keys.count() == 1 ? " key" : " keys")
                : Failure.some(labels, keys.count());
    }

    /** For example {@code keys with the tag or label release}. */
    private String selected(String keys) {
        List<MatchingRules> selections = MatchingRules.underQuorum(policy);
        Set<String> names = selections.stream()
                .flatMap(rules -> Stream.concat(rules.tags(), rules.labels()))
                .map(Verdicts::shown)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return keys
                + (names.isEmpty() || !audience.seesPolicy()
                        ? " under a quorum"
                        : " with the tag or label " + Failure.some(names));
    }

    /** Whoever creates a key chooses its label, which must not pass for a verdict. */
    private static String shown(String label) {
        return label.matches("[\\w./@*-]{1,64}") ? label : KeyWording.quoted(label);
    }

    private String unverifiable(Set<KeyTraits> keys) {
        List<String> all = new ArrayList<>();
        all.add("who can become root or the daemon's user, or has copies of the store, a seal or the verification key");
        all.add("how other nodes are set up");
        if (policy.quorums().containsValue(true)) {
            all.add("whether the service shows the true request to those who vote with passkeys");
        }
        all.add("whether GitHub or GitLab limits who starts a CI job");
        all.add("whether programs pin the public key");
        if (keys.stream().anyMatch(KeyTraits::isHeld)) {
            all.add("what a KMIP client does with a key that it has fetched");
        }
        if (keys.stream().anyMatch(KeyTraits::isShared)) {
            all.add("the co-signers' own rules, and where a key was before it was shared");
        }
        return String.join("; ", all) + "; or whether approvers compare the data with --file";
    }
}
