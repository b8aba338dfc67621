// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.anchor.Anchors;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.maintenance.LogAccess;
import org.ferrohsm.core.maintenance.StoredLog;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.store.api.AuditRow;

/** The audit log of the store that this process has open. */
record LocalAudit(LocalAdministration hsm) implements AuditOperations {
    private static final int PAGE_ROWS = 1000;
    private static final int PAGE_BYTES = 1 << 20;

    @Override
    public Summary summary() {
        LogAccess log = log();
        try (AuditSource source = log.open(0, false)) {
            return new Summary(
                    Optional.ofNullable(source.claimedLog()),
                    log.first(),
                    log.last().stream().boxed().findFirst(),
                    Optional.ofNullable(source.checkpoint()),
                    log.keyFile().map(Path::toString));
        }
    }

    @Override
    public Page read(long seq, boolean withStates) {
        LogAccess log = log();
        try (AuditSource source = log.open(seq, withStates)) {
            if (log.first() > seq) {
                throw Fault.FUNCTION_FAILED.because("record " + seq + " has just been archived: try again");
            }
            List<Row> rows = new ArrayList<>();
            long bytes = 0;
            while (rows.size() < PAGE_ROWS && bytes < PAGE_BYTES) {
                AuditRow row = source.next();
                if (row == null) {
                    return new Page(rows, Optional.of(tail(source.end())));
                }
                rows.add(new Row(row.seq(), row.record(), row.mac()));
                bytes += row.record().length;
            }
            return new Page(rows, Optional.empty());
        }
    }

    @Override
    public EventPage events(EventFilter filter, long cursor, long limit, boolean newestFirst) {
        HsmRuntime runtime = hsm.asOfficer("read the audit log");
        RunningCall.slow();
        return runtime.events().search(filter, cursor, limit, newestFirst);
    }

    @Override
    public long firstSince(long millis) {
        HsmRuntime runtime = hsm.asOfficer("read the audit log");
        RunningCall.slow();
        return runtime.events().firstSince(millis);
    }

    private static Tail tail(AuditSource.End end) {
        List<TokenState> states = new ArrayList<>();
        if (end.stateRoots() != null) {
            end.stateRoots().forEach((token, root) -> states.add(new TokenState(token, root)));
        }
        return new Tail(Optional.ofNullable(end.head()), states);
    }

    private LogAccess log() {
        HsmRuntime runtime = hsm.asOfficer("read the audit log");
        return new StoredLog(
                runtime.store().raw(), runtime.tokenStates(), runtime.config().auditKeyFolder());
    }

    @Override
    public SignedCheckpoint checkpoint() {
        Checkpoints checkpoints = hsm.asOfficer("sign a checkpoint").checkpoints();
        return new SignedCheckpoint(
                checkpoints.make().format(),
                checkpoints.publicKeys().stream().map(NoteKey::text).toList());
    }

    @Override
    public void tally() {
        HsmRuntime runtime = hsm.asOfficer("tally the audit log");
        RunningCall.slow();
        SignedNote checkpoint = runtime.checkpoints().tally();
        if (!runtime.config().anchors().isBlank()) {
            runtime.anchoring().deliver(checkpoint);
        }
    }

    @Override
    public String recordEvidence(byte[] digest, long since, long until) {
        HsmRuntime runtime = hsm.asOfficer("collect evidence");
        if (digest.length != TreeHash.LENGTH || since < 0 || until <= since) {
            throw Fault.ARGUMENTS_BAD.because("evidence needs a SHA-256, and a period that ends after it begins");
        }
        return runtime.checkpoints()
                .appendProven(AuditEvent.of(AuditAction.EVIDENCE)
                        .actor(hsm.application().caller().actor())
                        .requestHash(digest)
                        .detail("since", since)
                        .detail("until", until)
                        .build())
                .format();
    }

    @Override
    public List<AnchorStatus> anchor() {
        HsmRuntime runtime = hsm.asOfficer("anchor the audit log");
        if (runtime.config().anchors().isBlank()) {
            return List.of();
        }
        return runtime.anchoring().deliver(runtime.checkpoints().make()).stream()
                .map(one -> new AnchorStatus(
                        one.name(),
                        one.keptSize(),
                        one.pending(),
                        one.dropped(),
                        one.awaySince(),
                        Optional.ofNullable(one.problem())))
                .toList();
    }

    @Override
    public List<AnchorPlace> anchorPlaces() {
        return hsm.asOfficer("read the audit log").config().anchorPlaces().stream()
                .map(Anchors::withoutPassword)
                .toList();
    }

    @Override
    public EndedSegment endSegment() {
        Pruning.Segment segment = pruning().endSegment();
        return new EndedSegment(segment.end(), segment.checkpoint(), segment.head());
    }

    @Override
    public void prune(String name, long first, long end, byte[] lastLeaf) {
        pruning()
                .delete(
                        new Pruning.Archive(name, first, end, lastLeaf),
                        (about, change) -> hsm.runtime()
                                .pruningApprovals()
                                .record(Gate.requester(hsm.application()), about, change));
        hsm.runtime().store().raw().reclaimSpace();
    }

    @Override
    public List<String> closeAnchors() {
        return asOwner().pruning().closeAnchors();
    }

    @Override
    public List<EndedRequest> endedRequests(Optional<RequestId> after) {
        return asOwner().governance().endedRequests().page(after);
    }

    @Override
    public void removeRequests(List<RequestId> requests) {
        asOwner().governance().endedRequests().remove(requests);
    }

    /** For what follows a prune, which has had its approval. */
    private HsmRuntime asOwner() {
        hsm.application().caller().requireOwner("prune the audit log");
        RunningCall.slow();
        return hsm.runtime();
    }

    /** Both steps ask for the approval, so that no archive is written in vain. The second spends it. */
    private Pruning pruning() {
        hsm.application().caller().requireOwner("prune the audit log");
        hsm.runtime().pruningApprovals().require(Gate.requester(hsm.application()));
        return hsm.runtime().pruning();
    }
}
