// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.service.KeyReview;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;

/**
 * Checks that protected keys are clean. A key is clean if its token's profile is not {@code compat} and
 * {@code doctor --keys} has no objection to it. Only a clean key can come under a
 * protecting rule (docs/spec/policy.md).
 */
public final class CleanKeys {
    private static final int PAGE = 1000;
    private static final int MOST_SHOWN = 4;

    /**
     * A token with at most this many objects is scanned in full when a new name is checked, because no index finds
     * every spelling of a name.
     */
    private static final int FEW_OBJECTS = 200;

    private static final String COMPAT =
            "the profile compat lets a program read or copy a key without asking the policy:"
                    + " use a token with the profile default or strict";

    private final NameInspection inspection;
    private final Session session;
    private final TokenAccess access;
    private final Planned planned;
    private final Rows rows;

    /** The policy in force before the change, if any. The keys under its rules have been checked already. */
    private final Optional<PolicyDocument> earlier;

    /** The position of the newest row that the scan has read. Rows after it were added since. */
    private long last;

    private CleanKeys(NameInspection inspection, Session session, Optional<PolicyDocument> earlier) {
        this.inspection = inspection;
        this.session = session;
        this.access = session.access();
        this.planned = inspection.planned();
        this.rows = Rows.after(access, planned);
        this.earlier = earlier;
    }

    /**
     * Returns the objections to each key that the policy in force protects. The map
     * is keyed by the key's name, or by its id if it has no name, and a clean key has an empty list. This needs a
     * user's login, and reads every object.
     */
    public static Map<String, List<String>> objections(NameGuard guard, Session user) {
        return NameInspection.inForce(guard, user.access())
                .map(inspection -> {
                    CleanKeys check = new CleanKeys(inspection, user, Optional.empty());
                    return check.inspectAll(check.keys(check::isProtected));
                })
                .orElse(Map.of());
    }

    /**
     * Returns the objections to the protected key with this name. Unlike {@link #objections(NameGuard, Session)}, its
     * cost does not grow with the token, so in a large token it can miss an unusual spelling of the name.
     */
    public static List<String> objections(NameGuard guard, Session user, String name) {
        return NameInspection.inForce(guard, user.access())
                .map(inspection -> {
                    CleanKeys check = new CleanKeys(inspection, user, Optional.empty());
                    List<HsmObject> versions = NamedKey.read(check.rows, name).versions().stream()
                            .map(Version::key)
                            .filter(check::isProtected)
                            .toList();
                    return check.inspectNearby(versions, other -> false).getOrDefault(name, List.of());
                })
                .orElse(List.of());
    }

    /**
     * Refuses a new policy, together with the key changes that come with it, if a key that is not clean would come
     * under one of its rules.
     *
     * @return a test of whether the keys are still clean, which the transaction must run before it changes a key
     */
    public static Predicate<StoreReader> admit(
            NameGuard guard, Session user, PolicyDocument policy, List<KeyChange> changes) {
        if (!policy.protectsNames()) {
            return tx -> true;
        }
        TokenAccess access = user.access();
        Profile profile = access.rules().profile();
        // The keys under an outdated policy have never been checked. With the profile compat none can be clean,
        // but a migrated token must be able to replace its policy.
        Optional<PolicyDocument> checked =
                guard.policy(access.token()).filter(inForce -> !inForce.isOutdated() || profile == Profile.COMPAT);
        if (checked.filter(PolicyDocument::protectsNames).isEmpty()) {
            requireProfile(policy, profile);
        }
        CleanKeys check =
                new CleanKeys(new NameInspection(guard, access, policy, Planned.of(changes), false), user, checked);
        return check.admitAll(check.keys(check::arrives));
    }

    /**
     * Refuses a change by name if it would bring a key that is not clean under a protecting rule. It skips changes with
     * {@link Authority#CHANGE}, because {@code ferrohsm apply} checks all changes of its file together.
     */
    static void admit(Draft draft) {
        draft.policy
                .map(ActivePolicy::policy)
                .filter(policy -> policy.protectsNames() && draft.authority != Authority.CHANGE)
                .map(policy -> admit(draft.named.guard(), draft.session, policy, Planned.of(List.of(draft.change))))
                .ifPresent(draft.change::dependOn);
    }

    /**
     * Refuses a change of keys if a key would become protected by the current policy although it is not clean.
     *
     * <p>If the change gives such a key other tags, this method reads every object of the token. Otherwise it normally
     * reads only the objects with related labels and CKA_IDs.
     *
     * @return a test of whether the keys are still clean, for the transaction to run
     */
    static Predicate<StoreReader> admit(NameGuard guard, Session session, PolicyDocument policy, Planned planned) {
        if (!policy.protectsNames()) {
            return tx -> true;
        }
        CleanKeys check = of(guard, session, policy, planned);
        List<HsmObject> keys =
                planned.later().values().stream().filter(check::arrives).toList();
        if (keys.stream().anyMatch(check::isRetagged)) {
            return check.admitAll(check.keys(check::arrives));
        }
        TokenAccess access = session.access();
        check.require(check.inspectNearby(
                keys,
                name -> access.store().read(tx -> guard.unusualLabels(access).has(tx, name))));
        return tx -> true;
    }

    /**
     * Returns a check for a transaction, which throws {@link NamedKeys#conflict} unless the test that {@code admit} has
     * returned still passes.
     */
    public static Consumer<StoreReader> requiring(Predicate<StoreReader> stillClean) {
        return tx -> {
            if (!stillClean.test(tx)) {
                throw NamedKeys.conflict();
            }
        };
    }

    /** Refuses the profile {@code compat} if the policy demands clean keys, because no key is clean in that profile. */
    static void requireProfile(PolicyDocument policy, Profile profile) {
        if (policy.protectsNames() && profile == Profile.COMPAT) {
            throw Fault.ACTION_PROHIBITED.because("the policy protects keys with approvals, but " + COMPAT);
        }
    }

    private static CleanKeys of(NameGuard guard, Session session, PolicyDocument policy, Planned planned) {
        TokenAccess access = session.access();
        return new CleanKeys(
                new NameInspection(guard, access, policy, planned, false), session, guard.policy(access.token()));
    }

    private boolean isProtected(HsmObject key) {
        return key.holdsSecret()
                && !Version.isHidden(key)
                && inspection.policy().protects(GovernedAction.facts(key));
    }

    /**
     * Returns whether a key newly comes under a rule that demands clean keys. A key in the key archive or the trash
     * cannot be used, so it is checked only when it comes back.
     */
    private boolean arrives(HsmObject key) {
        return isProtected(key)
                && !earlierRules(key).containsAll(inspection.policy().rulesNeedingClean(GovernedAction.facts(key)));
    }

    private Set<String> earlierRules(HsmObject key) {
        return planned.before(key)
                .filter(stored -> !Version.isHidden(stored))
                .flatMap(stored -> earlier.map(policy -> policy.rulesNeedingClean(GovernedAction.facts(stored))))
                .orElse(Set.of());
    }

    private boolean isRetagged(HsmObject key) {
        return planned.before(key)
                .filter(stored -> !PolicyTags.of(stored.attributes()).equals(PolicyTags.of(key.attributes())))
                .isPresent();
    }

    private List<HsmObject> keys(Predicate<HsmObject> wanted) {
        List<HsmObject> keys = new ArrayList<>();
        last = forEachObject(object -> {
            if (wanted.test(object)) {
                keys.add(object);
            }
        });
        return keys;
    }

    /** Visits every object as it will be after the change, and returns the position of the newest stored row. */
    private long forEachObject(Consumer<HsmObject> visit) {
        long position = 0;
        List<ObjectPosition> page;
        do {
            long from = position;
            page = access.store().read(tx -> tx.findObjects(access.token(), Map.of(), from, PAGE));
            for (ObjectPosition row : page) {
                position = row.position();
                ValueIndex.open(access, row.id()).flatMap(planned::after).ifPresent(visit);
            }
        } while (page.size() == PAGE);
        planned.later().values().stream()
                .filter(object -> planned.before(object).isEmpty())
                .forEach(visit);
        return position;
    }

    private Predicate<StoreReader> admitAll(List<HsmObject> keys) {
        require(inspectAll(keys));
        TokenKeys sealing = access.keys();
        Findings checked = new Findings(keys);
        // The transaction checks again, because reading a large token takes long enough for a program to add an object
        // meanwhile.
        return tx -> rows.answers().entrySet().stream()
                        .allMatch(answer ->
                                Rows.positions(tx, sealing, answer.getKey()).equals(answer.getValue()))
                && tx.findObjects(sealing.token(), Map.of(), last, Integer.MAX_VALUE).stream()
                        .flatMap(row -> tx.object(sealing.token(), row.id()).stream())
                        .noneMatch(row -> {
                            ObjectRows rows = inspection.guard().objectRows();
                            HsmObject added = rows.withoutSecrets(row, sealing);
                            return arrives(added)
                                    || !checked.concernedBy(added).isEmpty()
                                    || keys.stream().anyMatch(key -> ValueIndex.haveSameValue(key, added))
                                    || (added.holdsSecret() && rows.hasValueOf(row, sealing, keys));
                        });
    }

    private Map<String, List<String>> inspectAll(List<HsmObject> keys) {
        Findings findings = new Findings(keys);
        keys.forEach(findings::inspect);
        if (!keys.isEmpty()) {
            forEachObject(findings::inspectNeighbour);
        }
        return findings.result();
    }

    private Map<String, List<String>> inspectNearby(List<HsmObject> keys, Predicate<String> hasUnusualLabel) {
        Findings findings = new Findings(keys);
        for (HsmObject key : keys) {
            findings.inspect(key);
            List<Template> places = new ArrayList<>();
            if (key.attributes().bytes(Cka.CKA_ID).length > 0) {
                places.add(key.pairing());
            }
            NamedKey named = NamedKey.of(rows, key);
            boolean isNewName = !named.name().isEmpty() && !wasChecked(named);
            if (isNewName && (hasFewObjects() || hasUnusualLabel.test(named.name()))) {
                forEachObject(findings::inspectNeighbour);
            } else if (isNewName) {
                places.add(Rows.having(Cka.CKA_LABEL, named.name() + " "));
                int nearby = UnusualLabels.FIRST_VERSIONS;
                LongStream.concat(
                                LongStream.rangeClosed(1, nearby),
                                LongStream.rangeClosed(
                                        Math.max(nearby + 1, named.highest() - nearby), named.highest() + nearby))
                        .forEach(number -> places.add(Rows.having(Cka.CKA_LABEL, named.name() + "@" + number)));
            }
            rows.find(places.toArray(Template[]::new)).forEach(findings::inspectNeighbour);
        }
        return findings.result();
    }

    private boolean hasFewObjects() {
        return access.store()
                        .read(tx -> tx.findObjects(access.token(), Map.of(), 0, FEW_OBJECTS + 1))
                        .size()
                <= FEW_OBJECTS;
    }

    /**
     * Returns whether a version of this name is already under a rule that demands clean keys. The name is then not
     * checked again as a whole, because a problem that has arisen since must not prevent the key's rotation.
     */
    private boolean wasChecked(NamedKey key) {
        return key.versions().stream()
                .map(Version::key)
                .anyMatch(version -> !earlierRules(version).isEmpty()
                        && planned.before(version).map(NamedKey::nameOf).equals(Optional.of(key.name())));
    }

    private void require(Map<String, List<String>> objections) {
        List<String> all = objections.entrySet().stream()
                .filter(key -> !key.getValue().isEmpty())
                .map(key -> "the key " + KeyWording.quoted(key.getKey())
                        + " cannot come under the policy's protection, because " + detail(key.getValue()))
                .toList();
        if (!all.isEmpty()) {
            throw Reason.POLICY_DENIED.because(some(all, ". Also, "));
        }
    }

    /**
     * Returns the objections as text, or a general message for a client, which must not learn the labels of keys that
     * it cannot see.
     */
    private String detail(List<String> objections) {
        return session.delegation() == null && session.application().caller().remote() == null
                ? some(objections, "; and ")
                : "it is not clean, or another object has its value, label or CKA_ID: ask the token's operator";
    }

    private static String some(List<String> sentences, String separator) {
        return sentences.stream().limit(MOST_SHOWN).collect(Collectors.joining(separator))
                + (sentences.size() > MOST_SHOWN ? " (and " + (sentences.size() - MOST_SHOWN) + " more)" : "");
    }

    /** Collects the objections to a set of keys, by the keys' names. */
    private final class Findings {
        private final Map<String, Set<String>> byName = new TreeMap<>();
        private final Map<ByteBuffer, Set<String>> namesById = new HashMap<>();
        private final Set<String> inspected = new HashSet<>();

        Findings(List<HsmObject> keys) {
            for (HsmObject key : keys) {
                byName.putIfAbsent(title(key), new LinkedHashSet<>());
                if (idOf(key).hasRemaining()) {
                    namesById.computeIfAbsent(idOf(key), id -> new HashSet<>()).add(title(key));
                }
            }
        }

        void inspect(HsmObject key) {
            NamedKey whole = NamedKey.of(rows, key);
            NamedKey named = wasChecked(whole) ? NamedKey.alone(key) : whole;
            if (!inspected.add(title(key)) && !wasChecked(whole)) {
                return;
            }
            Set<String> found = of(title(key));
            if (access.rules().profile() == Profile.COMPAT) {
                found.add(COMPAT);
            }
            found.addAll(Clashes.of(named, new PartLookup(rows)));
            found.addAll(inspection.report(named));
            KeyReview review = new KeyReview(session);
            named.objects().forEach(object -> review.concern(object).ifPresent(each -> found.add(each.sentence())));
        }

        /** Records the objections to an object of another name that programs could mistake for one of the keys. */
        void inspectNeighbour(HsmObject object) {
            Set<String> concerned = concernedBy(object);
            concerned.remove(title(object));
            if (!concerned.isEmpty()) {
                List<String> found = inspection.report(NamedKey.alone(object), object);
                concerned.forEach(name -> of(name).addAll(found));
            }
        }

        /** Returns the names of the checked keys whose name, in any spelling, or whose CKA_ID the object has. */
        Set<String> concernedBy(HsmObject object) {
            Set<String> names = new HashSet<>();
            if (object.holdsSecret() || NamedKey.isPart(object)) {
                Spellings.namesOf(Spellings.of(object)).stream()
                        .filter(byName::containsKey)
                        .forEach(names::add);
                names.addAll(namesById.getOrDefault(idOf(object), Set.of()));
            }
            return names;
        }

        private Set<String> of(String name) {
            return Objects.requireNonNull(byName.get(name));
        }

        Map<String, List<String>> result() {
            Map<String, List<String>> result = new TreeMap<>();
            byName.forEach((name, found) -> result.put(name, List.copyOf(found)));
            return result;
        }
    }

    private static String title(HsmObject key) {
        return NamedKey.nameOf(key).isEmpty() ? key.id().toString() : NamedKey.nameOf(key);
    }

    private static ByteBuffer idOf(HsmObject object) {
        return ByteBuffer.wrap(object.attributes().bytes(Cka.CKA_ID));
    }
}
