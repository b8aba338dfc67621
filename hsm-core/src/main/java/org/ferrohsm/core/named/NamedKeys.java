// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Effect;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.ObjectApproval;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.ObjectRow;

/**
 * The single entry point for changing a named key. It plans the change, adds the effects that the invariants demand,
 * gets the approval, and commits.
 */
public record NamedKeys(
        Gate gate,
        Governance governance,
        KeyStates states,
        ObjectService objects,
        KeyService keys,
        Successors successors,
        ValueIndex index,
        NameGuard guard,
        KmipNames kmipNames,
        Clock clock,
        SecureRandom random) {
    public static final int LONGEST_REASON = 200;

    private static final int MAX_ATTEMPTS = 8;

    /**
     * The result of a change that has been made. {@code name} is the key's name afterwards, and {@code subject} is the
     * id of the version that the change was mainly about.
     */
    public record Applied(Plan plan, String name, Optional<UUID> subject) {}

    /** Returns the error for a change whose key was changed by somebody else after the change was planned. */
    public static HsmException conflict() {
        return Reason.KEY_CHANGED.because("somebody else has just changed the key: check it and try again");
    }

    public static boolean isConflict(HsmException failure) {
        return failure.reason().equals(Optional.of(Reason.KEY_CHANGED));
    }

    /**
     * Runs a change, and repeats it a limited number of times if it loses a race with another change. Use it only for
     * changes that mean the same whatever the other change has done.
     */
    public static <T> T retrying(Supplier<T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.get();
            } catch (HsmException e) {
                if (attempt == MAX_ATTEMPTS || !isConflict(e)) {
                    throw e;
                }
            }
        }
    }

    /** Returns what a user's change would do now, without making it. */
    public Plan plan(Session session, NamedChange change) {
        try (Draft draft = new Draft(this, session, Authority.USER, keyOf(session, change), change.reason(), true)) {
            return complete(draft, Change.of(change));
        }
    }

    /**
     * Makes a user's change. If {@code digest} is not empty, the change is refused unless its plan still has that
     * digest.
     */
    public Applied apply(Session session, NamedChange change, String digest) {
        return apply(session, change, digest, true);
    }

    /**
     * Makes a user's change as one of many imports. Unlike {@link #apply}, it does not wait until a backup place has a
     * key with a new name, so the caller must wait for all keys at the end.
     */
    public Applied applyInBulk(Session session, NamedChange change) {
        return apply(session, change, "", false);
    }

    /**
     * Gives a key its certificate. In the same transaction, it stores the issuers that the token lacks, with their
     * subjects as labels.
     */
    public Applied importChain(Session session, NamedChange change) {
        if (change.kind() != NamedChange.Kind.CERTIFY) {
            throw Fault.ARGUMENTS_BAD.because("the change must give a key its certificate");
        }
        Change naming = new Change(draft -> {
            draft.namesIssuers = true;
            Change.of(change).plan(draft);
        });
        return retrying(
                () -> apply(session, Authority.USER, keyOf(session, change), naming, change.reason(), "", true));
    }

    private Applied apply(Session session, NamedChange change, String digest, boolean waits) {
        Supplier<Applied> once = () -> apply(
                session, Authority.USER, keyOf(session, change), Change.of(change), change.reason(), digest, waits);
        boolean harmless = switch (change.kind()) {
            case GENERATE, CREATE, KEEP, CERTIFY, STORE_CERTIFICATE -> true;
            default -> change.transition().equals(Optional.of(Transition.SUSPEND));
        };
        return harmless && digest.isEmpty() ? retrying(once) : once.get();
    }

    /** Changes a key, provided that it has not changed since the snapshot {@code key} was read. */
    public Applied apply(Session session, Authority authority, NamedKey key, Change change) {
        return apply(session, authority, key, change, "", "", true);
    }

    /** Makes a change for a client of the service, and puts {@code reason} into its audit records. */
    public Applied applyForClient(Session session, Authority authority, NamedKey key, Change change, String reason) {
        requireShort(reason);
        return apply(session, authority, key, change, reason, "", true);
    }

    static void requireShort(String reason) {
        if (reason.length() > LONGEST_REASON) {
            throw Fault.ARGUMENTS_BAD.because("the reason can have at most " + LONGEST_REASON + " characters");
        }
    }

    private Applied apply(
            Session session,
            Authority authority,
            NamedKey key,
            Change change,
            String reason,
            String digest,
            boolean waits) {
        Draft draft = new Draft(this, session, authority, key, reason, false);
        try (draft) {
            Plan plan = complete(draft, change);
            if (!digest.isEmpty() && !digest.equals(plan.digest())) {
                throw conflict();
            }
            draft.change.finish(plan.text());
            if (plan.effects().stream()
                    .anyMatch(effect ->
                            effect.action() != Action.PRESENT || !effect.parts().isEmpty())) {
                boolean isApproved = commit(draft, plan.text());
                if (waits || draft.change.isStaged()) {
                    AddedKeys.complete(this, session, List.of(draft.change), isApproved);
                } else {
                    draft.change.complete();
                }
            }
            if (waits) {
                // Also wait until a key that was already present is saved. A user who is told that the token has the
                // key will delete its file.
                draft.steps(Action.PRESENT)
                        .forEach(step -> session.access()
                                .saving()
                                .requireSaved(List.of(step.object().id()), () -> false));
            }
            return new Applied(
                    plan,
                    draft.steps(Action.RENAME).stream()
                            .map(step -> step.detail)
                            .findFirst()
                            .orElse(key.name()),
                    draft.subject);
        } catch (HsmException e) {
            // Record the use of the unwrapping key as failed, unless the change waits for votes or has lost a race. In
            // those two cases the change is repeated with the same approval.
            draft.use
                    .filter(lease -> e.request() == null && !isConflict(e))
                    .ifPresent(lease -> lease.failed(e.fault()));
            throw e;
        }
    }

    /** Plans a job's change without committing it. The job commits it together with its own progress. */
    public KeyChange prepare(Session session, NamedKey key, Change change, String reason) {
        return prepare(session, Authority.JOB, key, change, reason);
    }

    /** Plans a change that the caller commits in a transaction of its own. */
    public KeyChange prepare(Session session, Authority authority, NamedKey key, Change change, String reason) {
        Draft draft = new Draft(this, session, authority, key, reason, false);
        try {
            draft.change.finish(complete(draft, change).text());
            return draft.change;
        } catch (RuntimeException e) {
            draft.close();
            throw e;
        }
    }

    /**
     * Returns the number that a name's next version will get. A protected name also remembers the numbers of keys that
     * are gone.
     */
    public long nextNumber(Session session, String name) {
        return Numbers.next(
                NamedKey.read(session.access(), name), guard.ask(session.access(), reserved -> reserved.of(name)));
    }

    /** Returns the other stored keys that have this key's value, including those in the key archive and the trash. */
    public List<HsmObject> copiesOf(Session session, HsmObject key) {
        return index.withValuesOf(session.access(), List.of(key)).get(0).stream()
                .filter(other -> !other.id().equals(key.id()))
                .toList();
    }

    /** Throws if a job must skip this transition of a key. It does not read the key's other versions. */
    public void requireDue(Session session, HsmObject key, Transition transition) {
        try (Draft draft = new Draft(this, session, Authority.JOB, NamedKey.read(session.access(), ""), "", true)) {
            Moves.check(draft, key, transition);
            PublishedKeys.showOrRefuse(draft, key, Moves.actionOf(transition));
        }
    }

    /**
     * Plans the repair of an object's index columns. The returned change becomes responsible for closing the object.
     */
    public KeyChange reindex(Session session, HsmObject object, ObjectRow repaired, String reason) {
        KeyChange change = new KeyChange(this, session, reason);
        change.reindex(object, repaired);
        return change;
    }

    static Plan complete(Draft draft, Change change) {
        change.plan(draft);
        Labels.stepBack(draft);
        Numbers.keepHighest(draft);
        Copies.showOrRefuse(draft);
        Parts.follow(draft);
        ReturningNames.yieldTaken(draft);
        NameConflicts.clearName(draft);
        RemoteChanges.requireRights(draft);
        NameAdmission.check(draft);
        ArrivingKeys.admit(draft);
        Copies.showStaying(draft);
        CleanKeys.admit(draft);
        PublishedKeys.showOrRefuse(draft);
        draft.change.dependOn(draft.rows.answers());

        draft.certificates = CertificateChanges.of(draft);
        if (!draft.certificates.isEmpty()) {
            draft.terms.with(draft.certificates.values());
        }
        String text = EffectText.of(draft);
        byte[] digest = CallBytes.digest(Binding.of("ferrohsm key plan")
                .with(Approvals.digest(draft))
                .with(text.getBytes(StandardCharsets.UTF_8))
                .bytes());
        return new Plan(
                draft.steps.stream().map(step -> effect(draft, step)).toList(),
                text,
                HexFormat.of().formatHex(digest));
    }

    private static Effect effect(Draft draft, Step step) {
        Optional<HsmObject> object = Optional.ofNullable(step.object);
        return new Effect(
                step.action,
                step.name(),
                step.number,
                object.map(HsmObject::id),
                object.map(each -> Version.labelOf(draft.change.after(each))).orElse(step.name()),
                step.parts.stream().map(HsmObject::id).toList());
    }

    /**
     * Gets the approval that the change needs, and commits it. Returns whether an approval was spent on a new key that
     * must still be saved to a backup place.
     */
    private boolean commit(Draft draft, String text) {
        AddedKeys.requirePlace(draft.session, List.of(draft.change));
        Governance.Work work = draft.change.work();
        Optional<GovernedAction> action = Approvals.needed(draft, text);
        // Ask the policy whether votes are needed only if the answer matters: a key is added, and new keys wait for a
        // backup place.
        boolean needsVotes = draft.change.addsKey()
                && draft.session.access().saving().waits()
                && (action.filter(needed -> new GovernedUse(governance, needed).needsVotes())
                                .isPresent()
                        || (draft.use.orElse(null) instanceof GovernedUse use && use.needsVotes()));
        if (needsVotes && draft.change.isStaged()) {
            draft.session.access().saving().requireAnswer();
        }
        if (action.isPresent() && draft.use.isPresent()) {
            // Check that the change is approved before spending the approval to use the unwrapping key, so that neither
            // is spent while the other is missing.
            governance.require(action.get(), Approvals.digest(draft));
            draft.use.get().used();
        }
        if (!draft.certificates.isEmpty()) {
            commitCertificates(draft, action.orElseThrow(), work);
        } else if (action.isPresent()) {
            governance.perform(action.get(), Approvals.digest(draft), work);
        } else if (draft.use.orElse(null) instanceof GovernedUse governed) {
            governed.used(work);
        } else {
            draft.use.ifPresent(Lease::used);
            governance.performUngoverned(tx -> {
                if (draft.policy.isEmpty()
                        && governance
                                .activePolicy(tx, draft.session.access().token())
                                .isPresent()) {
                    throw conflict();
                }
                return work.run(tx);
            });
        }
        return needsVotes;
    }

    /**
     * Commits a change that affects protected certificates. If it only stores a certificate whose signing has just been
     * approved, those votes can cover it. Anything more needs its own approval.
     */
    private void commitCertificates(Draft draft, GovernedAction action, Governance.Work work) {
        boolean isStored = draft.steps.size() == 1
                && draft.certificates
                        .onlyNew()
                        .filter(content -> governance.signedCertificates().store(action, content, work))
                        .isPresent();
        if (!isStored) {
            new ObjectApproval(governance, action, Approvals.digest(draft)).perform(work);
        }
    }

    private NamedKey keyOf(Session session, NamedChange change) {
        TokenAccess access = session.access();
        requireShort(change.reason());
        RemoteChanges.requireKind(session, change);
        Optional<HsmObject> object = change.target().object().map(id -> stored(session, id));
        boolean isAboutCertificate = change.kind() == NamedChange.Kind.STORE_CERTIFICATE;
        // Like PKCS#11, Java's key store can store certificates and remove public objects without a login.
        if (!isAboutCertificate && !(change.kind() == NamedChange.Kind.DESTROY && object.isPresent())) {
            requireUser(session);
        }
        if (object.isPresent()) {
            return NamedKey.of(access, object.get());
        }
        return change.material().isPresent() || isAboutCertificate
                ? NamedKey.read(access, change.target().label())
                : NamedKey.find(access, change.target().label());
    }

    /** Returns the stored key or certificate with this id, and throws if the session cannot see one. */
    public static HsmObject stored(Session session, UUID id) {
        HsmObject object = session.access().load(id);
        if (object == null
                || (object.isPrivate() && !session.access().seesPrivate())
                || !session.access().confinement().sees(object)
                || !(object.holdsSecret() || NamedKey.isPart(object))) {
            throw Fault.KEY_HANDLE_INVALID.because("the token has no key or certificate with the id " + id);
        }
        return object;
    }

    public static void requireUser(Session session) {
        if (session.access().role() != Role.USER) {
            throw Fault.USER_NOT_LOGGED_IN.because("log in as a user to manage keys");
        }
        if (!session.readWrite()) {
            throw Fault.SESSION_READ_ONLY.because("managing keys needs a read-write session");
        }
    }

    /**
     * Returns whether changes are blocked because the store has a second history, as after a reverted snapshot or a
     * failover, that nobody has settled yet (ADR 109).
     */
    public boolean areChangesHeld() {
        return !gate().hold().isNone();
    }
}
