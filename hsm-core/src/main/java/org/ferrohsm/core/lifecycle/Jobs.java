// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.core.admin.KeyOperations.JobStep;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.named.AddedKeys;
import org.ferrohsm.core.named.KeyChange;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The jobs of a token. Keys can only be opened after a login, so a client drives a job step by step. A step commits only if the
 * job is still where the step began: any client can take over, and two that run at once do nothing twice.
 */
public final class Jobs {
    private static final int MAX_JOBS = 32;

    private final Lifecycle lifecycle;
    private final Session session;
    private final TokenAccess access;
    private final PrivateRows sealer;
    private final StoreEntry<List<JobRow>> entry;

    Jobs(Lifecycle lifecycle, Session session) {
        this.lifecycle = lifecycle;
        this.session = session;
        this.access = session.access();
        this.sealer = new PrivateRows(access.keys(), lifecycle.named().random());
        this.entry = EntryKind.JOBS
                .in(access.token(), sealer.keys().initialisation().number())
                .as(JobRow.CODEC);
    }

    public List<Job> list() {
        return access.store().read(this::rows).stream().map(JobRow::job).toList();
    }

    public Job start(JobOrder order) {
        check(order, lifecycle.policy(session));
        return access.store().write(tx -> {
            List<JobRow> rows = rows(tx);
            for (JobRow row : rows) {
                if (!row.isFinished() && row.job().order().equals(order)) {
                    return row.job();
                }
            }
            long id = rows.isEmpty() ? 1 : rows.get(rows.size() - 1).job().id() + 1;
            if (rows.size() == MAX_JOBS) {
                rows.remove(rows.stream()
                        .filter(JobRow::isFinished)
                        .findFirst()
                        .orElseThrow(() -> Fault.OPERATION_ACTIVE.because(
                                "the token has " + MAX_JOBS + " unfinished jobs: resume or cancel some")));
            }
            Job job = new Job(
                    id,
                    order,
                    JobState.OPEN,
                    lifecycle.named().clock().millis(),
                    0,
                    tx.countObjects(access.token()),
                    0,
                    0);
            rows.add(new JobRow(job, 0, null));
            save(tx, rows);
            record(tx, job);
            return job;
        });
    }

    private static void check(JobOrder order, Optional<ActivePolicy> policy) {
        if (order.kind().isCheck()) {
            if (!order.labels().equals("*") || order.olderThan().isPresent()) {
                throw Fault.ARGUMENTS_BAD.because("this job checks all objects: leave out --labels and --older-than");
            }
            return;
        }
        if (order.labels().isEmpty()
                || order.labels().length() > NamedKeys.LONGEST_REASON
                || order.olderThan().orElse(0L) < 0) {
            throw Fault.ARGUMENTS_BAD.because("a job needs a label pattern of 1 to " + NamedKeys.LONGEST_REASON
                    + " characters, and its age cannot be negative");
        }
        if (policy.isPresent() && order.olderThan().isPresent()) {
            throw Fault.FUNCTION_REJECTED.because(
                    "the token has a policy, so only its lifecycle rules say when keys are due: start a job without --older-than");
        }
        if (policy.isEmpty() && order.olderThan().isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the token has no policy that says when keys are due: add --older-than");
        }
    }

    public Job set(long id, JobState state) {
        if (state == JobState.DONE) {
            throw Fault.ARGUMENTS_BAD.because("a job can only be paused, resumed or cancelled");
        }
        return access.store().write(tx -> {
            JobRow row = row(tx, id);
            if (row.job().state() == state) {
                return row.job();
            }
            if (row.isFinished()) {
                throw Fault.ACTION_PROHIBITED.because(
                        "job " + id + " is " + Lifecycle.name(row.job().state()) + ": start a new one");
            }
            return replace(tx, row, row.in(state));
        });
    }

    public JobStep step(long id) {
        JobRow before = access.store().read(tx -> row(tx, id));
        if (before.job().state() != JobState.OPEN) {
            return new JobStep(before.job(), List.of());
        }
        Optional<ActivePolicy> policy = lifecycle.policy(session);
        check(before.job().order(), policy);
        try (JobBatch batch = new JobBatch(lifecycle, session, before.job(), policy)) {
            JobRow after = batch.plan(before);
            AddedKeys.requirePlace(session, batch.changes());
            List<KeyChange> made = new ArrayList<>();
            JobStep step = access.store().write(tx -> {
                made.clear();
                JobRow present = row(tx, id);
                if (!present.equals(before)
                        || !version(policy)
                                .equals(version(lifecycle.named().governance().activePolicy(tx, access.token())))
                        || !batch.changes().stream().allMatch(change -> change.isCurrent(tx))) {
                    return new JobStep(present.job(), List.of());
                }
                List<AuditEvent> events = new ArrayList<>();
                for (KeyChange change : batch.changes()) {
                    change.write(tx).forEach(event -> events.add(event.build()));
                }
                if (!events.isEmpty()) {
                    lifecycle.audit().append(tx, events);
                }
                made.addAll(batch.changes());
                return new JobStep(replace(tx, before, after), batch.skipped());
            });
            try {
                AddedKeys.complete(lifecycle.named(), session, made);
            } catch (HsmException e) {
                // The keys have not been rotated, so the job must come back to them.
                access.store().write(tx -> row(tx, id).equals(after) ? replace(tx, after, before) : before.job());
                throw e;
            }
            return step;
        }
    }

    private static Optional<Long> version(Optional<ActivePolicy> policy) {
        return policy.map(activePolicy -> activePolicy.policy().version());
    }

    private Job replace(StoreWriter tx, JobRow before, JobRow after) {
        List<JobRow> rows = rows(tx);
        rows.set(rows.indexOf(before), after);
        save(tx, rows);
        if (before.job().state() != after.job().state()) {
            record(tx, after.job());
        }
        return after.job();
    }

    private void record(StoreWriter tx, Job job) {
        AuditEvent.Builder event = lifecycle
                .named()
                .gate()
                .event(session, AuditAction.KEY_JOB)
                .detail("job", job.id())
                .detail("kind", Lifecycle.name(job.order().kind()))
                .detail("labels", job.order().labels())
                .detail("state", Lifecycle.name(job.state()))
                .detail("changed", job.changed())
                .detail("skipped", job.skipped());
        job.order()
                .olderThan()
                .ifPresent(
                        age -> event.detail("older-than", Duration.ofMillis(age).toString()));
        lifecycle.audit().append(tx, event.build());
    }

    private JobRow row(StoreReader tx, long id) {
        return rows(tx).stream()
                .filter(row -> row.job().id() == id)
                .findFirst()
                .orElseThrow(() -> Fault.OBJECT_HANDLE_INVALID.because(
                        "the token has no job " + id + "; `ferrohsm job list` shows its jobs"));
    }

    private List<JobRow> rows(StoreReader tx) {
        return new ArrayList<>(entry.get(tx, sealer).orElse(List.of()));
    }

    private void save(StoreWriter tx, List<JobRow> rows) {
        entry.put(tx, sealer, rows);
    }
}
