// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Batch;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.openpgp.Amendment;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.service.Admission;
import org.ferrohsm.core.service.BatchSigning;
import org.ferrohsm.core.service.OpenPgpEntry;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** Gets the approval for a change to an OpenPGP certificate, makes its signatures and stores the result (ADR 91). */
record OpenPgpWriter(BatchSigning signing, OpenPgpStore store) {
    /** Who must approve besides the rules for signing, if the policy protects one of the certificate's keys. */
    enum Kind {
        /** A first certificate, or one that was signed elsewhere: the administration, unless signers vote on it. */
        ARRIVAL,
        /** The same for a newer form of the stored certificate. It may revoke the key, so the key's state does not matter. */
        UPDATE(KeyState.RETIRED, KeyState.SUSPENDED, KeyState.COMPROMISED),
        /** {@code --replace}: the administration. */
        REPLACEMENT,
        /** Any other signature by the primary key: the administration. */
        AMENDMENT,
        /** The same for one that keeps earlier signatures valid, or leads users on. A retired key can make it too. */
        UPKEEP(KeyState.RETIRED),
        /** The same for the revocation of a key. */
        REVOCATION(KeyState.RETIRED, KeyState.SUSPENDED, KeyState.COMPROMISED);

        @SuppressWarnings("ImmutableEnumChecker") // it cannot be changed
        private final Set<KeyState> despite;

        Kind(KeyState... despite) {
            this.despite = Set.of(despite);
        }
    }

    /**
     * One change.
     *
     * @param description what approvers read
     * @param content what they agree to
     * @param before reads the stored certificates that it depends on
     * @param signers the keys that sign, by their public halves. The request is for the first
     * @param signatures how many the first makes
     * @param concerned the keys of the certificates that it changes or that vouch for it
     * @param result makes the signatures
     * @param effect stores the result
     */
    record Proposal(
            Kind kind,
            String description,
            byte[] content,
            Function<StoreReader, byte[]> before,
            Map<OpenPgpKey, HsmObject> signers,
            int signatures,
            List<OpenPgpKey> concerned,
            Function<Amendment.Signer, OpenPgpCertificate> result,
            BiConsumer<StoreWriter, OpenPgpCertificate> effect) {}

    /** {@code planned} is what the proposal's {@code before} gave when it was planned. {@code warning} is only for approvers. */
    OpenPgpCertificate write(Proposal proposal, byte[] planned, String warning) {
        Session session = store.session();
        List<HsmObject> signers = List.copyOf(proposal.signers.values());
        HsmObject key = signers.get(0);
        Map<HsmObject, KeyState> members = new LinkedHashMap<>();
        Stream.concat(signers.stream(), proposal.concerned.stream().flatMap(each -> store.objects(each).stream()))
                .forEach(each -> members.put(each, store.state(each)));
        Optional<PolicyDocument> policy = Optional.ofNullable(
                        signing.governance().activePolicy(session.access().token()))
                .map(ActivePolicy::policy);
        KeyState state = store.state(key);
        boolean isOutOfUse = proposal.kind.despite.contains(state);
        Batch batch = new Batch(
                proposal.description + warning + (isOutOfUse ? "; the key that signs this is " + state : ""),
                Digests.of(OpenPgpEntry.PURPOSE, new byte[0]),
                Digests.of(OpenPgpEntry.PURPOSE, SignFiles.pack(List.of(proposal.content, planned))),
                new byte[0],
                Collections.nCopies(proposal.signatures, Map.of("format", CertifyOpenPgp.RESULT)),
                policy.filter(each -> (isOutOfUse && proposal.kind != Kind.UPDATE)
                                || isAdministered(each, proposal, members.keySet()))
                        .isPresent());
        return signing.signTogether(
                session,
                signers,
                isOutOfUse ? Admission.GOVERNED_OUT_OF_USE : Admission.GOVERNED,
                each -> method(each).call(),
                batch,
                signer -> proposal.result.apply((member, digest) -> {
                    HsmObject object = Objects.requireNonNull(proposal.signers.get(member));
                    return signer.apply(object, method(object).input(digest));
                }),
                (tx, certificate) -> {
                    Optional<Long> version = signing.governance()
                            .activePolicy(tx, session.access().token())
                            .map(active -> active.policy().version());
                    if (!Arrays.equals(planned, proposal.before.apply(tx))
                            || !version.equals(policy.map(PolicyDocument::version))) {
                        throw Reason.KEY_CHANGED.because(
                                "somebody else has just changed the key's OpenPGP certificate, or the policy: check it and try again");
                    }
                    proposal.effect.accept(tx, certificate);
                    members.forEach((member, itsState) -> store.watch(tx, member, itsState));
                    return List.of(signing.gate()
                            .event(session, AuditAction.OBJECT_CHANGE)
                            .object(key.id(), key.version())
                            .key(GovernedAction.details(key))
                            .detail("change", ShownText.cut(proposal.description, 2000))
                            .detail("openpgp", certificate.key().fingerprint()));
                });
    }

    private boolean isAdministered(PolicyDocument policy, Proposal proposal, Set<HsmObject> members) {
        Kind kind = proposal.kind == Kind.UPDATE ? Kind.ARRIVAL : proposal.kind;
        Map.Entry<OpenPgpKey, HsmObject> first =
                proposal.signers.entrySet().iterator().next();
        HsmObject key = first.getValue();
        // Users go on trusting a primary key after its protected subkey has been destroyed.
        boolean hasSubkeys = kind != Kind.ARRIVAL && policy.protectsNames() && store.hasSubkeys(first.getKey());
        if (!hasSubkeys && members.stream().map(GovernedAction::facts).noneMatch(policy::protects)) {
            return false;
        }
        boolean isVoted = policy.asksEachTime(GovernedOperation.SIGN, GovernedAction.facts(key));
        return policy.administered().contains(GovernedOperation.CERTIFICATE) && !(kind == Kind.ARRIVAL && isVoted);
    }

    static Method method(HsmObject key) {
        return Method.forOpenPgp(KeyType.of(key.attributes()));
    }

    /** No bytes stand for no certificate. */
    static byte[] bytes(Optional<OpenPgpCertificate> certificate) {
        return certificate.map(OpenPgpCertificate::encoded).orElse(new byte[0]);
    }
}
