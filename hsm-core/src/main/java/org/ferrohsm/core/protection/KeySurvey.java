// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.CleanKeys;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;

/** The keys under a token's quorum at one moment, grouped by their traits. No index finds keys by tag, so they have to be read. */
final class KeySurvey {
    /** How many keys a routine survey reads, and how many it examines, besides those whose labels the policy lists. */
    private static final int MOST_READ = 1000;

    private static final int MOST_EXAMINED = 100;
    private static final int MOST_LABELS = 3;

    /** Some keys: how many, and the first labels. */
    record Keys(long count, List<String> labels) {
        Keys and(Keys others) {
            return new Keys(
                    count + others.count,
                    Stream.concat(labels.stream(), others.labels.stream())
                            .limit(MOST_LABELS)
                            .toList());
        }
    }

    private final Map<KeyTraits, Keys> groups = new LinkedHashMap<>();
    private final Set<String> free = new LinkedHashSet<>();
    private final boolean hasAllFree;
    private final byte[] stamp;
    private final byte[] policyHash;
    private final boolean isComplete;

    /** Needs a login. {@code stamp} is that of the token's objects, from before any is read. */
    KeySurvey(NamedKeys named, Session session, ActivePolicy active, byte[] stamp, boolean allKeys) {
        this.stamp = stamp;
        this.policyHash = active.hash();
        Reader reader = new Reader(named, session, active.policy(), allKeys);
        reader.readListed();
        hasAllFree = reader.read(Cko.CKO_PRIVATE_KEY) && reader.read(Cko.CKO_SECRET_KEY);
        isComplete = hasAllFree || reader.listsAll();
    }

    /** Whether neither an object nor the policy has changed since. */
    boolean isCurrent(byte[] objects, ActivePolicy active) {
        return Arrays.equals(stamp, objects) && Arrays.equals(policyHash, active.hash());
    }

    boolean isComplete() {
        return isComplete;
    }

    /** The names of the keys that sign or decrypt, also by way of a shared secret, and that no quorum guards. */
    Set<String> free() {
        return free;
    }

    boolean hasAllFree() {
        return hasAllFree;
    }

    Map<KeyTraits, Keys> groups() {
        return groups;
    }

    private final class Reader {
        private final NamedKeys named;
        private final Session session;
        private final TokenAccess access;
        private final PolicyDocument policy;
        private final List<MatchingRules> selections;
        private final Set<UUID> listed = new HashSet<>();

        /** Those to all keys, if all are read anyway. */
        private final Optional<Map<String, List<String>>> objections;

        private long toRead;
        private long toExamine;

        Reader(NamedKeys named, Session session, PolicyDocument policy, boolean allKeys) {
            this.named = named;
            this.session = session;
            this.policy = policy;
            access = session.access();
            selections = MatchingRules.underQuorum(policy);
            objections = allKeys ? Optional.of(CleanKeys.objections(named.guard(), session)) : Optional.empty();
            toRead = allKeys ? Long.MAX_VALUE : MOST_READ;
            toExamine = allKeys ? Long.MAX_VALUE : MOST_EXAMINED;
        }

        boolean listsAll() {
            return selections.stream()
                    .allMatch(rules -> rules.labels().findAny().isPresent()
                            && rules.labels().noneMatch(label -> label.contains("*")));
        }

        void readListed() {
            for (String label : selections.stream()
                    .flatMap(MatchingRules::labels)
                    .distinct()
                    .toList()) {
                NamedKey key = NamedKey.read(access, label);
                key.damage().ifPresent(damage -> {
                    throw damage;
                });
                for (Version version : key.versions()) {
                    listed.add(version.id());
                    examine(version.key());
                }
            }
        }

        /** Returns whether it got to the end. */
        boolean read(long objectClass) {
            Template wanted = Template.builder().put(Cka.CKA_CLASS, objectClass).build();
            Map<IndexColumn, byte[]> columns = BlindIndex.columns(access.keys(), wanted::get);
            for (List<ObjectPosition> page = page(columns, 0);
                    !page.isEmpty();
                    page = page(columns, page.get(page.size() - 1).position())) {
                for (ObjectPosition row : page) {
                    if (toRead-- <= 0 || toExamine <= 0) {
                        return false;
                    }
                    HsmObject key = listed.contains(row.id()) ? null : access.load(row.id());
                    if (key != null && examine(key)) {
                        toExamine--;
                    }
                }
            }
            return true;
        }

        private List<ObjectPosition> page(Map<IndexColumn, byte[]> columns, long after) {
            return access.store().read(tx -> tx.findObjects(access.token(), columns, after, MOST_READ));
        }

        private boolean isClean(HsmObject key) {
            String name = NamedKey.nameOf(key);
            // Every key of a compat token has an objection, which the condition on the profile says better.
            return access.rules().profile() == Profile.COMPAT
                    || objections
                            .map(all ->
                                    all.getOrDefault(name.isEmpty() ? key.id().toString() : name, List.of()))
                            .orElseGet(() -> name.isEmpty()
                                    ? named.guard().inspect(session, key)
                                    : CleanKeys.objections(named.guard(), session, name))
                            .isEmpty();
        }

        private boolean examine(HsmObject key) {
            Optional<KeyTraits> traits = KeyTraits.of(named, session, policy, key, this::isClean);
            traits.ifPresent(each -> groups.merge(each, new Keys(1, List.of(Version.labelOf(key))), Keys::and));
            if (traits.isEmpty() && worksAlone(key)) {
                free.add(NamedKey.nameOf(key).isEmpty() ? key.id().toString() : NamedKey.nameOf(key));
            }
            return traits.isPresent();
        }

        /** Whether a key can be used and no rule with approvals selects it. A retired version has no verdict, but can have such a rule. */
        private boolean worksAlone(HsmObject key) {
            KeyFacts facts = GovernedAction.facts(key);
            return !Version.isHidden(key)
                    && MatchingRules.of(policy, facts).underQuorum().isEmpty()
                    && policy.openUses(facts)
                            .anyMatch(use -> key.attributes().flag(use.use().orElseThrow()));
        }
    }
}
