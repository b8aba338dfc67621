// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.StoredClients;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.LockedParts;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;
import org.ferrohsm.crypto.primitive.Binding;
import org.jspecify.annotations.Nullable;

/**
 * The working state of a change while it is planned: its effects, and the rows that will be written to carry them out.
 */
final class Draft implements AutoCloseable {
    final NamedKeys named;
    final Session session;
    final Authority authority;
    final NamedKey key;
    final KeyChange change;
    final Rows rows;
    final PartLookup parts;
    final Optional<ActivePolicy> policy;

    /** Whether the change is only a preview, which generates no key and writes no audit record. */
    final boolean isPreview;

    /**
     * The time at which the states that this change sets begin, in milliseconds. It is later than the last change of
     * state of any version, even if the clock has been set back.
     */
    final long time;

    final List<Step> steps = new ArrayList<>();

    /** The objects for which the policy's rules for {@code destroy} must be met. */
    final List<HsmObject> disposed = new ArrayList<>();

    /** The data that an approval is bound to besides the steps, such as the kind of key that is added. */
    final Binding terms = Binding.of("ferrohsm key change");

    /** Extra attributes for a new version that only the token can set, such as those of {@link VersionSettings}. */
    AttributeSet settings = AttributeSet.EMPTY;

    /**
     * The id that the new version must get, if the caller has chosen it in advance. A KMIP client's key without a Name
     * has its id in its label.
     */
    Optional<UUID> newId = Optional.empty();

    /**
     * Whether a client has explicitly requested the changes of state, as opposed to their following from a rotation.
     */
    boolean isMove;

    /**
     * Whether the administration must approve, because a key gets a protected name or a protected key changes in a way
     * that the approval of a rotation or a destruction does not cover.
     */
    boolean needsAdministration;

    /** Whether the added version is an older one that comes back, and so replaces no version. */
    boolean addsOlder;

    /**
     * Whether the change recovers lost keys. The {@link Step#detail} of each addition is then its whole clause in the
     * description.
     */
    boolean recovers;

    /**
     * The text for approvers about the tags and origin of a key that is renamed to a protected name. It is appended to
     * the clause for the rename.
     */
    String remark = "";

    /** Further remarks for approvers, which follow the effects, such as that a new key is a copy of a protected one. */
    final Set<String> remarks = new LinkedHashSet<>();

    /** The version that a new version replaces as the current one. */
    Optional<HsmObject> replaced = Optional.empty();

    /** The lease for the use of another key on which this change depends, namely the unwrapping key. */
    Optional<Lease> use = Optional.empty();

    /** The version that the change is mainly about. */
    Optional<UUID> subject = Optional.empty();

    /** The certificate that the change gives to a key, followed by its issuers. */
    List<X509Certificate> chain = List.of();

    /** Whether the issuers that this change stores get their subjects as labels. */
    boolean namesIssuers;

    /** The effects on protected certificates. This is set only after the rest of the change has been planned. */
    CertificateChanges certificates = new CertificateChanges();

    Draft(NamedKeys named, Session session, Authority authority, NamedKey key, String reason, boolean isPreview) {
        this.named = named;
        this.session = session;
        this.authority = authority;
        this.key = key;
        this.isPreview = isPreview;
        this.change = new KeyChange(named, session, reason);
        this.rows = new Rows(session.access());
        this.parts = new PartLookup(rows);
        this.policy = Optional.ofNullable(
                named.governance().activePolicy(session.access().token()));
        this.time = key.versions().stream()
                .mapToLong(
                        version -> KeyStatus.ofValue(version.key().attributes()).since() + 1)
                .reduce(named.clock().millis(), Math::max);
        change.dependOn(key.answers());
    }

    /** Reads another named key, and makes the commit fail if that key changes in the meantime. */
    NamedKey read(String name) {
        NamedKey other = NamedKey.read(session.access(), name);
        change.dependOn(other.answers());
        return other;
    }

    Step add(Action action, NamedKey of, HsmObject object, String detail) {
        Step step = Step.of(action, of, object, detail);
        steps.add(step);
        return step;
    }

    List<Step> steps(Action... actions) {
        Set<Action> wanted = Set.of(actions);
        return steps.stream().filter(step -> wanted.contains(step.action)).toList();
    }

    boolean has(Action... actions) {
        return !steps(actions).isEmpty();
    }

    /**
     * Returns whether the administration decides on every change of this key, and this change can have its approval.
     * Flags such as CKA_MODIFIABLE and CKA_DESTROYABLE then do not prevent the change.
     */
    boolean isAdministered(HsmObject key) {
        return (authority == Authority.USER || authority == Authority.CHANGE)
                && policy.filter(active -> LockedParts.isLocked(session, active, key))
                        .isPresent();
    }

    /** Returns whether the change destroys a version, or moves it to another name. */
    boolean removes(Version version) {
        return removes(version, key);
    }

    boolean removes(Version version, NamedKey from) {
        return change.deletes(version.key())
                || !VersionId.family(change.after(version.key())).equals(from.name());
    }

    GovernedAction action(
            AuditAction action, GovernedOperation operation, @Nullable HsmObject object, @Nullable String description) {
        return GovernedAction.onKey(
                session.access().token(), Gate.requester(session), action, operation, object, description);
    }

    /**
     * Returns the requester that the policy sees when this client fetches a key, regardless of who makes the change.
     */
    RequesterId requesterOf(String client) {
        return StoredClients.requester(named.governance(), session.access().token(), client);
    }

    /**
     * Writes the audit record of a refusal, and returns the exception for the caller to throw. It writes none for a
     * preview, or for a job, which reports the keys that it skips by itself.
     */
    HsmException refuse(AuditAction action, HsmObject object, HsmException refusal) {
        return isPreview || authority == Authority.JOB
                ? refusal
                : named.gate().refuse(session, action, object, 0, refusal);
    }

    @Override
    public void close() {
        change.close();
    }
}
