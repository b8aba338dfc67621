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

/** A change while it is planned: its effects, and the rows that will carry them out. */
final class Draft implements AutoCloseable {
    final NamedKeys named;
    final Session session;
    final Authority authority;
    final NamedKey key;
    final KeyChange change;
    final Rows rows;
    final PartLookup parts;
    final Optional<ActivePolicy> policy;

    /** A preview generates nothing and records nothing. */
    final boolean isPreview;

    /** When the states that this change gives begin. It is later than all that the key has, even if the clock has been set back. */
    final long time;

    final List<Step> steps = new ArrayList<>();

    /** The objects whose rules for {@code destroy} must be met. */
    final List<HsmObject> disposed = new ArrayList<>();

    /** What approvers agree to besides the steps, such as the kind of key that is added. */
    final Binding terms = Binding.of("ferrohsm key change");

    /** The attributes that only the token sets, such as those of {@link VersionSettings}, for a new version. */
    AttributeSet settings = AttributeSet.EMPTY;

    /** The id of the new version, if its label needs that beforehand. */
    Optional<UUID> newId = Optional.empty();

    /** Whether the states that change were asked for, and do not just follow from a rotation. */
    boolean isMove;

    /** Whether a key takes a protected name, or a protected key changes, in a way that the approval of a rotation or a destruction does not cover. */
    boolean needsAdministration;

    /** Whether the version that is added is an older one that comes back, and so replaces nothing. */
    boolean addsOlder;

    /** Whether it brings lost keys back. The detail of each addition is then its whole clause. */
    boolean recovers;

    /** What approvers must know of a key that is renamed to a protected name. */
    String remark = "";

    /** What approvers must know beyond the effects, such as the copies of a key. */
    final Set<String> remarks = new LinkedHashSet<>();

    /** The version whose place a new one takes. */
    Optional<HsmObject> replaced = Optional.empty();

    /** The use of another key that this change comes of. */
    Optional<Lease> use = Optional.empty();

    /** The version that the change is mainly about. */
    Optional<UUID> subject = Optional.empty();

    /** The certificate that a key is given, and its issuers. */
    List<X509Certificate> chain = List.of();

    /** Whether issuers that are stored with it get their subjects as labels. */
    boolean namesIssuers;

    /** Known once the change is complete. */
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

    /** Reads another key that the change depends on. */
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

    /** Whether the policy's administration decides on every change of a key. Its flags then do not bind the administration. */
    boolean isAdministered(HsmObject key) {
        return (authority == Authority.USER || authority == Authority.CHANGE)
                && policy.filter(active -> LockedParts.isLocked(session, active, key))
                        .isPresent();
    }

    /** Whether a version is destroyed, or leaves the key. */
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

    /** The requester whom the policy sees when this client fetches a key, whoever makes the change. */
    RequesterId requesterOf(String client) {
        return StoredClients.requester(named.governance(), session.access().token(), client);
    }

    /** Records a refusal, and returns it to be thrown. A job reports what it skips itself. */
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
