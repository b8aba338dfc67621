// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.CertificateWording;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.named.ProtectedCertificates.Holder;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.ObjectApproval;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one change does to the certificates and certificate chains of protected keys. The administration must
 * approve these effects (ADR 84).
 */
final class CertificateChanges {
    /**
     * The change to one stored certificate. {@code before} is null if the certificate is new, and {@code after} is null
     * if it is destroyed.
     */
    private record Edit(
            @Nullable HsmObject before, @Nullable HsmObject after, Holder holder) {
        HsmObject certificate() {
            return Objects.requireNonNull(after == null ? before : after);
        }
    }

    private final List<Edit> edits = new ArrayList<>();

    /** The key's new certificate followed by its issuers, or empty if the change gives the key no certificate. */
    private final List<X509Certificate> chain = new ArrayList<>();

    /**
     * Returns the approval that a PKCS#11 call needs because it stores, changes or destroys a protected certificate, or
     * empty if it needs none.
     */
    static Optional<ObjectApproval> approval(
            NameGuard guard, Session session, AuditAction action, @Nullable HsmObject before, List<HsmObject> after) {
        UUID token = session.access().token();
        ActivePolicy active = guard.governance().activePolicy(token);
        if (active == null || !ProtectedCertificates.areAdministered(active.policy())) {
            return Optional.empty();
        }
        ProtectedCertificates lookup =
                new ProtectedCertificates(session.access(), guard.index(), active.policy(), after);
        CertificateChanges changes = new CertificateChanges();
        after.forEach(object -> changes.add(lookup, before, object));
        if (after.isEmpty()) {
            changes.add(lookup, before, null);
        }
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        GovernedAction governed =
                changes.action(session, action, GovernedOperation.CERTIFICATE, changes.storedKey(after));
        if (after.isEmpty()
                && !(guard.governance()
                                        .decide(
                                                active,
                                                changes.action(session, action, GovernedOperation.DESTROY, before))
                                instanceof Decision.Allow allow
                        && allow.limits().isEmpty())) {
            // The rules for "destroy" restrict this certificate. DESTROY with the audit action OBJECT_CHANGE makes one
            // request need both those rules and the administration.
            governed = changes.action(session, AuditAction.OBJECT_CHANGE, GovernedOperation.DESTROY, before);
        }
        return Optional.of(new ObjectApproval(guard.governance(), governed, CallBytes.digest(changes.bytes())));
    }

    private GovernedAction action(
            Session session, AuditAction action, GovernedOperation operation, @Nullable HsmObject object) {
        return GovernedAction.onKey(
                session.access().token(), Gate.requester(session), action, operation, object, text());
    }

    /**
     * Collects the certificate changes of a change by name. The result is empty for {@link Authority#JOB} and
     * {@link Authority#CHANGE}, because these only move certificates together with their keys.
     */
    static CertificateChanges of(Draft draft) {
        CertificateChanges changes = new CertificateChanges();
        if (draft.authority == Authority.JOB
                || draft.authority == Authority.CHANGE
                || draft.policy
                        .filter(active -> ProtectedCertificates.areAdministered(active.policy()))
                        .isEmpty()) {
            return changes;
        }
        KeyChange change = draft.change;
        List<HsmObject> arriving = Stream.concat(
                        change.inserted().stream(),
                        change.updated().stream().map(object -> object.seenAs(change.after(object))))
                .toList();
        ProtectedCertificates lookup = new ProtectedCertificates(
                draft.session.access(), draft.named.index(), draft.policy.get().policy(), arriving);
        Set<UUID> following = following(draft, lookup);
        change.inserted().forEach(object -> changes.add(lookup, null, object));
        change.updated().stream()
                .filter(object -> !following.contains(object.id()))
                .forEach(object -> changes.add(lookup, object, object.seenAs(change.after(object))));
        change.deleted().stream()
                .filter(object -> !following.contains(object.id()))
                .forEach(object -> changes.add(lookup, object, null));
        if (!changes.isEmpty()) {
            changes.chain.addAll(draft.chain);
        }
        return changes;
    }

    /**
     * Returns the ids of the objects whose change needs no approval as a certificate change. They either just follow
     * their key, whose own rules decide, or are relabelled to free the name for its new key.
     */
    private static Set<UUID> following(Draft draft, ProtectedCertificates lookup) {
        Set<UUID> certified = draft.steps(Action.CERTIFY, Action.UNCERTIFY).stream()
                .flatMap(step -> step.parts.stream())
                .map(HsmObject::id)
                .collect(Collectors.toSet());
        Stream<HsmObject> parts = draft.steps.stream()
                .filter(step -> step.action == Action.RELABEL
                        || step.action == Action.RENAME
                        || (step.object != null && lookup.protects(step.object)))
                .flatMap(step -> step.parts.stream());
        Stream<HsmObject> aside = draft.steps(Action.RELABEL).stream()
                .filter(step -> draft.has(Action.ADD) || draft.needsAdministration)
                .map(Step::object);
        return Stream.concat(parts, aside)
                .map(HsmObject::id)
                .filter(id -> !certified.contains(id))
                .collect(Collectors.toSet());
    }

    private void add(ProtectedCertificates lookup, @Nullable HsmObject before, @Nullable HsmObject after) {
        List<HsmObject> certificates = Stream.concat(Stream.ofNullable(before), Stream.ofNullable(after))
                .filter(object -> object.objectClass() == Cko.CKO_CERTIFICATE)
                .toList();
        if (before != null && after != null && differences(before, after).isEmpty()) {
            return;
        }
        certificates.stream()
                .flatMap(certificate -> lookup.holderOf(certificate).stream())
                .findFirst()
                .ifPresent(holder -> edits.add(new Edit(before, after, holder)));
    }

    /**
     * Returns the types of the attributes that differ. CKA_TRUSTED is left out, because the SO decides which
     * certificates are trusted.
     */
    private static List<Long> differences(HsmObject before, HsmObject after) {
        return Stream.of(before, after)
                .flatMap(object -> object.attributes().asMap().keySet().stream())
                .filter(type -> type != Cka.CKA_TRUSTED
                        && !Objects.equals(
                                before.attributes().get(type),
                                after.attributes().get(type)))
                .distinct()
                .sorted()
                .toList();
    }

    boolean isEmpty() {
        return edits.isEmpty();
    }

    /**
     * Returns the protected key that the request names, or null if that key is among {@code inserted}. A new key cannot
     * be named, because it has another id in each attempt.
     */
    @Nullable
    HsmObject storedKey(List<HsmObject> inserted) {
        HsmObject key = edits.get(0).holder.key();
        return inserted.stream().anyMatch(each -> each.id().equals(key.id())) ? null : key;
    }

    /** Returns the data that the approval of a PKCS#11 call is bound to: each old object, and its new attributes. */
    byte[] bytes() {
        Binding all = Binding.of("ferrohsm certificate changes");
        for (Edit edit : edits) {
            Template.Builder after = Template.builder();
            if (edit.after != null) {
                edit.after.attributes().without(Cka.CKA_UNIQUE_ID).asMap().forEach(after::put);
            }
            all.with(edit.before == null ? new byte[0] : CallBytes.key(edit.before))
                    .with(CallBytes.template(after.build()));
        }
        return all.bytes();
    }

    /**
     * Returns the data that the approval of a change by name is bound to. It has only the certificates' values, because
     * the change's steps already say where they go.
     */
    byte[] values() {
        Binding all = Binding.of("ferrohsm certificates");
        edits.forEach(edit -> all.with(edit.after != null).with(Chains.value(edit.certificate())));
        return all.bytes();
    }

    String text() {
        Stream<String> issuers = chain.stream()
                .skip(1)
                .map(issuer -> "its chain has " + CertificateWording.brief(Chains.encode(issuer)));
        return Stream.concat(edits.stream().map(CertificateChanges::clause), issuers)
                .collect(Collectors.joining("; "));
    }

    private static String clause(Edit edit) {
        String whose = (edit.holder.isOwn() ? "for " : "in the chain of ") + KeyWording.version(edit.holder.key());
        byte[] value = Chains.value(edit.certificate());
        if (edit.after == null) {
            return "remove, " + whose + ", " + CertificateWording.full(value);
        }
        AttributeSet after = edit.after.attributes();
        if (edit.before == null) {
            return "store, " + whose + " and with the label " + KeyWording.quoted(edit.after) + ", "
                    + CertificateWording.full(value);
        }
        return "change, " + whose + ", " + CertificateWording.full(value) + ": it gets "
                + differences(edit.before, edit.after).stream()
                        .map(type -> attribute(type, after))
                        .collect(Collectors.joining(" and "));
    }

    private static String attribute(long type, AttributeSet after) {
        if (type == Cka.CKA_LABEL) {
            return "the label " + ShownText.quoted(new String(after.bytes(type), StandardCharsets.UTF_8));
        }
        if (type == Cka.CKA_ID) {
            return "the CKA_ID " + ShownText.quoted(HexFormat.of().formatHex(after.bytes(type)));
        }
        return type == Chains.ISSUERS ? "other issuers" : "another " + Cka.name(type);
    }

    /**
     * Returns the TBSCertificate of the key's new certificate, if the change stores no other protected certificate and
     * the signatures in the certificate chain verify. Otherwise returns empty.
     */
    Optional<byte[]> onlyNew() {
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        X509Certificate own = chain.get(0);
        PublicKeyBits bits = PublicKeyBits.of(own.getPublicKey().getEncoded());
        boolean isAlone = edits.stream().allMatch(edit -> bits.matches(PublicKeyBits.of(edit.certificate())))
                && edits.stream().filter(edit -> edit.before == null).count() == 1;
        boolean verifies = chain.size() == 1
                ? Chains.hasSigned(own, own)
                : IntStream.range(1, chain.size()).allMatch(i -> Chains.hasSigned(chain.get(i), chain.get(i - 1)));
        try {
            return isAlone && verifies ? Optional.of(own.getTBSCertificate()) : Optional.empty();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate keeps its encoding", e);
        }
    }
}
