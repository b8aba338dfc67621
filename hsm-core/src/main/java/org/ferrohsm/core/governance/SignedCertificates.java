// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Remembers the certificates that this process has just signed with an approval. The request to sign has shown the
 * certificate's content, so the same votes can also count for storing it (ADR 84). If an entry is lost, storing the
 * certificate only needs a second request.
 */
public final class SignedCertificates {
    private static final int MAX_KEPT = 1024;

    private record Signer(UUID token, RequesterId requester) {}

    private record Signed(RequestRecord approval, long time) {}

    private final Governance governance;
    private final Clock clock;
    private final Map<Signer, Signed> last = new ConcurrentHashMap<>();

    SignedCertificates(Governance governance, Clock clock) {
        this.governance = governance;
        this.clock = clock;
    }

    /**
     * Returns the description for a request to sign these bytes. It is empty unless they are a TBSCertificate, and the
     * policy demands approval for storing certificates.
     */
    Optional<String> describe(GovernedAction signing, byte[] der) {
        ActivePolicy active = governance.activePolicy(signing.token());
        HsmObject key = signing.key();
        if (active == null
                || !active.policy().administered().contains(GovernedOperation.CERTIFICATE)
                || key == null
                || key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            return Optional.empty();
        }
        return CertificateWording.unsigned(der)
                .map(certificate -> "sign with " + KeyWording.version(key) + " " + certificate
                        + "; if the token has that key, this may become its certificate");
    }

    void remember(GovernedAction signing, RequestRecord approval) {
        if (last.size() >= MAX_KEPT) {
            last.clear();
        }
        last.put(signer(signing), new Signed(approval, clock.millis()));
    }

    /**
     * Stores a certificate if the votes for signing it are also enough for storing it, and returns whether it did.
     *
     * @param content the certificate's TBSCertificate
     */
    public boolean store(GovernedAction storing, byte[] content, Governance.Work work) {
        Signed signed = last.get(signer(storing));
        if (signed == null
                || Math.abs(clock.millis() - signed.time)
                        > signed.approval.request().useWithin()
                || !shows(signed.approval.request(), content)) {
            return false;
        }
        boolean isStored = governance.store().write(tx -> {
            if (governance
                    .activePolicy(tx, storing.token())
                    .filter(active -> isEnough(signed.approval, active, storing))
                    .isEmpty()) {
                return false;
            }
            List<AuditEvent> events = work.run(tx).stream()
                    .map(event -> event.detail(
                                    "signed-with-request",
                                    signed.approval.request().id().toString())
                            .build())
                    .toList();
            governance.audit().append(tx, events);
            return true;
        });
        if (isStored) {
            last.remove(signer(storing), signed);
        }
        return isStored;
    }

    private static boolean shows(Request request, byte[] content) {
        return Arrays.equals(request.subject().data(), CallBytes.digest(content))
                && CertificateWording.unsigned(content)
                        .filter(Objects.toString(request.description(), "")::contains)
                        .isPresent();
    }

    /**
     * Whether the votes for the signature also meet the quorum for storing the certificate. They are counted again
     * because the signing key's quorum may be weaker, and passkeys do not count for the administration.
     */
    private boolean isEnough(RequestRecord approval, ActivePolicy active, GovernedAction storing) {
        if (!Arrays.equals(approval.request().policyHash(), active.hash())
                || !(governance.decide(active, storing) instanceof Decision.NeedsApproval needs)
                || !needs.limits().isEmpty()) {
            return false;
        }
        Quorum quorum = needs.terms().quorum();
        return quorum.isMetBy(People.groupsByPerson(approval.votes().values().stream()
                        .flatMap(vote -> governance
                                .requestStore()
                                .voteCounter()
                                .keyFileApproval(approval.request(), vote, quorum, active.people())
                                .stream())
                        .toList())
                .values());
    }

    private static Signer signer(GovernedAction action) {
        return new Signer(action.token(), action.requester().id());
    }
}
