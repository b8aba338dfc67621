// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.LifecycleRule;
import org.ferrohsm.core.named.Reservations.Reservation;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/** Plans the recovery of lost keys, with their public keys and certificates, under one name. */
final class Returns {
    private final KeyRecovery recovery;
    private final Draft draft;
    private final NamedKey key;
    private final Set<List<String>> kmipNames;
    private final Set<Long> numbers = new HashSet<>();

    /**
     * Creates the planner for the name of {@code draft}. The planners of all names in one recovery share
     * {@code kmipNames}, so that no two recovered keys get the same KMIP Name.
     */
    Returns(KeyRecovery recovery, Draft draft, Set<List<String>> kmipNames) {
        this.recovery = recovery;
        this.draft = draft;
        this.key = draft.key;
        this.kmipNames = kmipNames;
    }

    /**
     * Returns why a lost key cannot be recovered under a name, or empty if it can. {@code more} has the tags that the
     * name would add to the key.
     */
    static Optional<HsmException> obstacle(
            NamedKey name, LostKey lost, Optional<ActivePolicy> policy, Set<String> more) {
        AttributeSet tagged = Restrictions.withTags(lost.key().attributes(), more);
        if (LifecycleRule.of(policy.map(ActivePolicy::policy), tagged).forbidsRecovery()) {
            return Optional.of(Reason.POLICY_DENIED.because("the policy makes its erasure final"));
        }
        return lost.obstacle()
                .or(name::damage)
                .or(() -> name.numbered(lost.number()).isEmpty() ? Optional.empty() : Optional.of(taken()));
    }

    private static HsmException taken() {
        return Reason.LABEL_TAKEN.because(
                "another key has its name and number: recover it by its id, and give it another name with --label");
    }

    /**
     * Adds the recovery of these versions to the draft.
     *
     * @param lost the versions, lowest number first
     * @param source finds objects as if the token also had those of the source
     */
    void plan(List<LostKey> lost, Rows source) {
        Numbers.requireNoVersionLabel(draft, key.name());
        Optional<Reservation> reserved = NameAdmission.admit(draft, key, false, AttributeSet.EMPTY);
        Set<String> tags = NameAdmission.tagsOf(draft, reserved);
        LostKey newest = lost.get(lost.size() - 1);
        draft.addsOlder = !becomesCurrent(newest, reserved);
        for (LostKey each : lost) {
            obstacle(key, each, draft.policy, tags)
                    .or(() -> numbers.add(each.number()) ? Optional.empty() : Optional.of(taken()))
                    .ifPresent(obstacle -> {
                        throw draft.refuse(
                                AuditAction.OBJECT_CREATE,
                                each.key(),
                                obstacle.withPrefix("cannot recover " + each.title() + ": "));
                    });
            add(each, placed(each, tags, each.number() == newest.number() && !draft.addsOlder), source);
        }
        if (!draft.change.deleted().isEmpty()) {
            throw Reason.LABEL_TAKEN.because("another certificate has the label and the CKA_ID of " + newest.title()
                    + ": remove it with `ferrohsm cert destroy`, or use --label");
        }
    }

    /**
     * Returns whether a recovered key becomes the current version. It must not displace a key that was created after
     * it.
     */
    private boolean becomesCurrent(LostKey lost, Optional<Reservation> reserved) {
        long created = Identities.created(lost.key().id()).orElse(0L);
        return key.name().isEmpty()
                || (!Version.isReplaced(lost.key().attributes())
                        && lost.number() + 1 >= Numbers.next(key, reserved)
                        && key.claimants().stream()
                                .allMatch(
                                        other -> Identities.created(other.id()).orElse(0L) <= created));
    }

    private AttributeSet placed(LostKey lost, Set<String> tags, boolean isCurrent) {
        AttributeSet last = Restrictions.withTags(lost.key().attributes(), tags);
        if (isCurrent && lost.name().equals(key.name())) {
            return last;
        }
        AttributeSet.Builder placed = last.without(VersionId.FAMILY).toBuilder();
        return isCurrent
                ? placed.put(Cka.CKA_LABEL, AttributeValue.of(key.name())).build()
                : placed.put(Cka.CKA_LABEL, AttributeValue.of(Labels.ofOlder(draft, lost.number())))
                        .put(VersionId.FAMILY, AttributeValue.of(key.name()))
                        .build();
    }

    private void add(LostKey lost, AttributeSet attributes, Rows source) {
        HsmObject found = lost.found();
        Optional<String> takenName = ReturningNames.taken(draft, found.seenAs(attributes), kmipNames);
        HsmObject secret = insert(found, lost.version() + 1, attributes, takenName);
        PartLookup parts = new PartLookup(source);
        String revoked = parts.certificate(found)
                .flatMap(Chains::parse)
                .flatMap(recovery.revocations())
                .map(when -> ", and its certificate was REVOKED " + when)
                .orElse("");
        Step step = draft.add(Action.ADD, key, secret, sentence(lost, secret, takenName) + revoked);
        draft.change.alsoWrite(tx -> recovery.carryOver(tx, found));

        parts.publicKey(found)
                .filter(half -> draft.parts.publicKey(secret).isEmpty() && recovery.lacks(half))
                .ifPresent(half -> step.parts.add(publicKey(half, secret)));
        parts.certificate(found)
                .filter(certificate -> Chains.parse(certificate).isPresent()
                        && draft.parts.certificate(secret).isEmpty())
                .ifPresent(certificate -> Certificates.certify(draft, secret, new Chains(source).of(certificate)));
    }

    /**
     * Stores the public key of a recovered private key. Its label, CKA_ID, origin and state are taken from the private
     * key, because the source could have them wrong.
     */
    private HsmObject publicKey(HsmObject half, HsmObject secret) {
        AttributeSet own = secret.attributes();
        AttributeSet.Builder attributes =
                LostKey.untrusted(KeyStatus.revealed(half.attributes())).without(VersionId.FAMILY).toBuilder();
        for (long type :
                List.of(Cka.CKA_LABEL, Cka.CKA_ID, VersionId.FAMILY, Cka.CKA_LOCAL, Cka.CKA_KEY_GEN_MECHANISM)) {
            Optional.ofNullable(own.get(type)).ifPresent(value -> attributes.put(type, value));
        }
        KeyStatus status = KeyStatus.ofValue(own);
        AttributeSet after = status.equals(KeyStatus.ofValue(half.attributes()))
                ? attributes.build()
                : status.appliedTo(attributes.build());
        return insert(half, half.version() + secret.version(), after, ReturningNames.taken(draft, half, kmipNames));
    }

    /**
     * Stores a recovered object. Its row gets a new version, so that no process mistakes it for the old object, which
     * the process may still have open.
     */
    private HsmObject insert(HsmObject found, long version, AttributeSet attributes, Optional<String> takenName) {
        HsmObject object = draft.change.own(found.recovered(
                version, takenName.isPresent() ? draft.named.kmipNames().withoutName(attributes) : attributes));
        UUID token = draft.session.access().token();
        draft.change.dependOn(tx -> tx.objectVersion(token, object.id()).isEmpty());
        draft.change.insert(AuditAction.OBJECT_CREATE, List.of(object)).detail("recovered", 1);
        draft.terms.with(object.id()).with(version).with(recovery.fingerprint(object));
        return object;
    }

    private String sentence(LostKey lost, HsmObject secret, Optional<String> takenName) {
        AttributeSet attributes = secret.attributes();
        List<String> terms = new ArrayList<>(List.of(KeySpec.of(attributes).toString(), "id " + secret.id()));
        terms.add(lost.state().toString());
        terms.add(PolicyTags.has(attributes) ? "tags " + String.join(",", PolicyTags.of(attributes)) : "no tags");
        if (attributes.flag(Cka.CKA_EXTRACTABLE)) {
            terms.add("exportable");
        }
        if (KmipKey.isHeld(attributes)) {
            terms.add("the client " + KmipKey.client(attributes) + " can fetch its value");
        }
        boolean exempts = draft.policy
                .map(ActivePolicy::policy)
                .filter(policy -> !policy.rulesFor(GovernedAction.facts(secret))
                        .containsAll(policy.rulesFor(GovernedAction.facts(lost.key()))))
                .isPresent();
        Optional<String> former = draft.policy
                .flatMap(active ->
                        draft.named.guard().past(draft.session.access(), secret).exempted(active.policy(), secret))
                .map(VersionId::family)
                .filter(name -> !name.equals(lost.name()));
        return "recover " + lost.title() + " (" + String.join(", ", terms) + ")"
                + (Version.labelOf(secret).equals(lost.name()) ? "" : " as " + KeyWording.quoted(secret))
                + former.map(name ->
                                ", which is the key " + KeyWording.quoted(name) + " without the rules for that label")
                        .orElse("")
                + (exempts ? ", which exempts it from a policy rule" : "")
                + takenName
                        .map(name ->
                                ", without the KMIP Name " + KeyWording.quoted(name) + ", which another key has now")
                        .orElse("")
                + ": " + lost.history();
    }
}
