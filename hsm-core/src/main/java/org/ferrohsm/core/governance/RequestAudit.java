// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.Locale;
import java.util.Objects;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.crypto.object.HsmObject;

/** Builds the audit records of requests. */
final class RequestAudit {
    private RequestAudit() {}

    static AuditEvent.Builder opened(GovernedAction governedAction, RequestRecord record) {
        Request request = record.request();
        Subject subject = request.subject();
        AuditEvent.Builder event = about(governedAction.event(AuditAction.APPROVAL_REQUEST), record)
                .detail("operation", subject.operation().toString())
                .detail("requester", subject.requester().text())
                .detail("quorum", request.quorum().parts().get(0).toString());
        request.quorum().parts().stream().skip(1).forEach(part -> event.detail("administration", part.toString()));
        HsmObject key = governedAction.key();
        if (key != null && !key.holdsSecret()) {
            event.detail("class", Cko.name(key.objectClass()));
        }
        if (request.purpose() != null) {
            event.detail("purpose", request.purpose());
        }
        if (FileList.isSubjectOf(request)) {
            event.detail("input", "files");
        }
        if (request.isActivation()) {
            event.detail("activation", request.uses());
        }
        DataChecksum.in(request.description()).ifPresent(checksum -> event.detail(SignedData.CHECKSUM, checksum));
        RequestWording.origin(request).ifPresent(job -> {
            event.detail("origin", job.full()).detail("job", job.summary());
            job.get(JobOrigin.Part.URL).ifPresent(url -> event.detail("url", url));
        });
        return event;
    }

    /** Builds the audit record of a vote. {@code next} is the request's record after the vote. */
    static AuditEvent.Builder voted(RequestRecord next, Vote vote, Approver approver) {
        AuditAction action = switch (vote.verdict()) {
            case APPROVE -> AuditAction.APPROVAL_APPROVE;
            case DENY -> AuditAction.APPROVAL_DENY;
            case REVOKE -> AuditAction.APPROVAL_REVOKE;
        };
        AuditEvent.Builder event = about(AuditEvent.of(action).actor(approver.name()), next)
                .detail("person", approver.person())
                .detail("state", next.state().name().toLowerCase(Locale.ROOT));
        if (approver.hasPasskey()) {
            event.detail("signed-with", "passkey");
            Objects.requireNonNull(vote.assertion()).noteSyncing(approver.key(), event);
        }
        if (!vote.comment().isEmpty()) {
            event.detail("comment", vote.comment());
        }
        return event;
    }

    /** Adds the fields that every audit record about a request has. */
    static AuditEvent.Builder about(AuditEvent.Builder event, RequestRecord record) {
        Request request = record.request();
        if (request.subject().object() != null && request.subject().objectVersion() != null) {
            event.object(request.subject().object(), request.subject().objectVersion())
                    .label(request.label());
        }
        return event.requestHash(request.subject().hash())
                .approvalHash(request.digest())
                .detail("request", request.id().toString());
    }
}
