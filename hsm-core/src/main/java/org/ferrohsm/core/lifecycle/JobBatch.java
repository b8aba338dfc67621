// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.TimeCorrection;
import org.ferrohsm.core.governance.policy.LifecycleRule;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.KeyChange;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.RowCheck;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreException;
import org.jspecify.annotations.Nullable;

/** The changes of one step of a job. */
final class JobBatch implements AutoCloseable {
    private static final int MAX_OBJECTS = 256;

    /** An RSA key can take seconds to generate. */
    private static final int MAX_ROTATIONS = 8;

    /** A change reads all versions of its name, so a job takes at most about this many steps for one name. */
    private static final int STEPS_PER_NAME = 4;

    private final Lifecycle lifecycle;
    private final Session session;
    private final Job job;
    private final JobKind kind;
    private final Optional<ActivePolicy> policy;
    private final List<KeyChange> changes = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    /** The keys that are due for a transition, by name. A name's versions share one change, so that it is read once. */
    private final Map<Object, List<HsmObject>> due = new LinkedHashMap<>();

    private int changed;

    JobBatch(Lifecycle lifecycle, Session session, Job job, Optional<ActivePolicy> policy) {
        this.lifecycle = lifecycle;
        this.session = session;
        this.job = job;
        this.kind = job.order().kind();
        this.policy = policy;
    }

    /** Plans the changes, and returns the job as it will be after them. */
    JobRow plan(JobRow row) {
        TokenAccess access = session.access();
        List<ObjectPosition> page =
                access.store().read(tx -> tx.findObjects(access.token(), Map.of(), row.cursor(), MAX_OBJECTS + 1));
        if (hasMoved(row.next(), page)) {
            return row.rewound();
        }
        int examined = 0;
        while (examined < Math.min(page.size(), MAX_OBJECTS)
                && (kind != JobKind.ROTATE || changes.size() < MAX_ROTATIONS)
                && examine(page.get(examined).id())) {
            examined++;
        }
        due.values().forEach(this::addTransition);
        // Repairs must be committed before the token can be checked as a whole.
        boolean done = examined == page.size() && (!kind.isCheck() || changes.isEmpty());
        if (done && kind.isCheck() && job.skipped() + skipped.size() == 0) {
            try {
                lifecycle.rows().checkComplete(access);
            } catch (HsmException e) {
                skip("token", e);
            }
        }
        return row.advanced(
                done ? JobState.DONE : JobState.OPEN,
                examined == 0 ? row.cursor() : page.get(examined - 1).position(),
                examined < page.size() ? page.get(examined).id() : null,
                examined,
                changed,
                skipped.size());
    }

    /** A copied or restored store gives its objects new positions, which makes the cursor meaningless. */
    private boolean hasMoved(@Nullable UUID next, List<ObjectPosition> page) {
        TokenAccess access = session.access();
        return next != null
                && (page.isEmpty() || !page.get(0).id().equals(next))
                && access.store()
                        .read(tx -> tx.objectVersion(access.token(), next))
                        .isPresent();
    }

    /** Returns false if the object must wait for the next step, because this one already changes a part of it. */
    private boolean examine(UUID id) {
        String name = "object " + id;
        try {
            if (kind.isCheck()) {
                lifecycle.rows().check(session.access(), id).ifPresent(this::addRepair);
                return true;
            }
            HsmObject key = session.access().load(id);
            if (key == null || !isDue(key)) {
                return true;
            }
            name = KeyWording.quoted(key);
            requirePolicy(key);
            if (kind == JobKind.ROTATE) {
                return addRotation(key);
            }
            lifecycle.named().requireDue(session, key, transition());
            due.computeIfAbsent(NamedKey.nameOf(key).isEmpty() ? id : NamedKey.nameOf(key), same -> new ArrayList<>())
                    .add(key);
        } catch (HsmException e) {
            skip(name, e);
        }
        return true;
    }

    private Transition transition() {
        return Transition.valueOf(kind.name());
    }

    private void addTransition(List<HsmObject> keys) {
        try {
            NamedKey key = NamedKey.of(session.access(), keys.get(0));
            List<HsmObject> more = withLaterVersions(key, keys);
            try {
                prepareTransition(key, more);
            } catch (HsmException e) {
                if (more.size() == keys.size()) {
                    throw e;
                }
                prepareTransition(key, keys);
            }
        } catch (HsmException e) {
            keys.forEach(key -> skip(KeyWording.quoted(key), e));
        }
    }

    private void prepareTransition(NamedKey key, List<HsmObject> keys) {
        Change move = Change.move(keys.stream().map(HsmObject::id).toList(), transition());
        changes.add(lifecycle.named().prepare(session, key, move, reason()));
        changed += keys.size();
    }

    private List<HsmObject> withLaterVersions(NamedKey key, List<HsmObject> keys) {
        int most = key.versions().size() / STEPS_PER_NAME;
        if (most <= MAX_OBJECTS) {
            return keys;
        }
        Set<UUID> ids = keys.stream().map(HsmObject::id).collect(Collectors.toSet());
        Stream<HsmObject> later = key.objects().stream()
                .dropWhile(object -> !ids.contains(object.id()))
                .filter(object -> !ids.contains(object.id()) && object.holdsSecret() && mayMove(object));
        return Stream.concat(keys.stream(), later).limit(most).toList();
    }

    /** A version that is refused is reported when the job reaches it. */
    private boolean mayMove(HsmObject key) {
        try {
            if (!isDue(key)) {
                return false;
            }
            requirePolicy(key);
            lifecycle.named().requireDue(session, key, transition());
            return true;
        } catch (HsmException refused) {
            return false;
        }
    }

    private void requirePolicy(HsmObject key) {
        if (policy.isEmpty() && PolicyTags.has(key.attributes())) {
            throw Fault.FUNCTION_REJECTED.because("the key has policy tags, and no policy is in force");
        }
    }

    private boolean addRotation(HsmObject due) {
        NamedKey key = NamedKey.of(session.access(), due);
        List<Version> claimants = key.claimants();
        if (claimants.isEmpty() || !claimants.get(claimants.size() - 1).id().equals(due.id())) {
            return true;
        }
        KeyChange change = lifecycle.named().prepare(session, key, Change.of(NamedChange.rotate(key.name())), reason());
        if (changes.stream().anyMatch(change::overlaps)) {
            change.close();
            return false;
        }
        changed++;
        return changes.add(change);
    }

    private String reason() {
        return "job " + job.id();
    }

    private void skip(String name, HsmException e) {
        if (e.getCause() instanceof StoreException
                || e.fault() == Fault.USER_NOT_LOGGED_IN
                || e.fault() == Fault.FUNCTION_CANCELED) {
            throw e;
        }
        skipped.add(name + ": " + e.getMessage());
    }

    private void addRepair(RowCheck.Checked row) {
        if (kind == JobKind.REINDEX && row.repaired().isPresent()) {
            changes.add(lifecycle
                    .named()
                    .reindex(session, row.object(), row.repaired().get(), reason()));
            changed++;
            return;
        }
        try (HsmObject object = row.object()) {
            if (row.repaired().isPresent()) {
                throw Fault.DEVICE_ERROR.because("the index of " + KeyWording.quoted(object)
                        + " is wrong; `ferrohsm job start reindex` repairs it");
            }
            // This decrypts the entry that holds the key's state.
            lifecycle.named().states().of(session.access().token(), object);
        }
    }

    private boolean isDue(HsmObject key) {
        if (!key.isKey() || !Glob.matchesAny(List.of(job.order().labels()), VersionId.family(key.attributes()))) {
            return false;
        }
        Optional<Long> term = policy.flatMap(
                        activePolicy -> term(activePolicy.policy().lifecycleOf(key.attributes())))
                .map(Duration::toMillis);
        Optional<Long> age = job.order().olderThan().or(() -> term);
        // A job's own age must not take a key away from a KMIP client.
        if (age.isEmpty() || (KmipKey.is(key.attributes()) && kind != JobKind.PURGE && term.isEmpty())) {
            return false;
        }
        KeyStatus status = lifecycle.named().states().of(session.access().token(), key);
        boolean fits = switch (kind) {
            case ROTATE ->
                status.state() == KeyState.ACTIVE
                        && !key.attributes().contains(VersionId.FAMILY)
                        && StateRules.withDates(
                                        KeyState.ACTIVE,
                                        session.access().rules(),
                                        key.attributes(),
                                        lifecycle.named().clock())
                                != KeyState.PLANNED;
            case ARCHIVE -> status.state() == KeyState.RETIRED;
            case TRASH -> status.state() == KeyState.ARCHIVED;
            case PURGE -> status.state() == KeyState.TRASHED;
            case VERIFY, REINDEX -> false;
        };
        // Measured from the job's start, so that it does not rotate the versions that it has made.
        long since = kind == JobKind.ROTATE ? created(key) : status.since();
        // A version that a wrong clock has dated far ahead would otherwise stay until then.
        boolean isMisdated = kind == JobKind.ROTATE
                && Identities.created(key.id()).orElse(0L)
                        > lifecycle.named().clock().millis() + age.get() + TimeCorrection.SKEW.toMillis();
        return fits
                && (since < job.started() - age.get() || isMisdated)
                && (key.holdsSecret() || (kind == JobKind.PURGE && isAlone(key)));
    }

    /** Whether a public key is in the trash without a private key to take it along. */
    private boolean isAlone(HsmObject publicKey) {
        return new PartLookup(session.access())
                .owners(publicKey).stream().noneMatch(key -> key.ownStatus().state() == KeyState.TRASHED);
    }

    private Optional<Duration> term(LifecycleRule rule) {
        return rule.term(
                switch (kind) {
                    case ROTATE -> LifecycleRule.Term.ROTATE_AFTER;
                    case ARCHIVE -> LifecycleRule.Term.ARCHIVE_AFTER;
                    case TRASH -> LifecycleRule.Term.TRASH_AFTER;
                    case PURGE -> LifecycleRule.Term.PURGE_AFTER;
                    case VERIFY, REINDEX -> throw new IllegalStateException("a check has no term");
                });
    }

    /** A key of unknown age counts as old. */
    private long created(HsmObject key) {
        return KeyAge.created(key.id(), key.attributes(), policy.isPresent()).orElse(0L);
    }

    List<KeyChange> changes() {
        return changes;
    }

    List<String> skipped() {
        return skipped;
    }

    @Override
    public void close() {
        changes.forEach(KeyChange::close);
    }
}
