// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.store.entry.EntryCodec;
import org.jspecify.annotations.Nullable;

/** A job as it is stored. {@code cursor} is the position of the last object that it has examined, and {@code next} the object after it. */
record JobRow(Job job, long cursor, @Nullable UUID next) {
    static final EntryCodec<List<JobRow>> CODEC =
            RowFields.codec(1, JobRow::encode, fields -> RowFields.list(fields, 2, JobRow::of));

    boolean isFinished() {
        return job.state() == JobState.DONE || job.state() == JobState.CANCELLED;
    }

    JobRow in(JobState state) {
        return advanced(state, cursor, next, 0, 0, 0);
    }

    /** Keys that the job has changed are no longer due, so it can safely begin again. */
    JobRow rewound() {
        return advanced(job.state(), 0, null, -job.examined(), 0, -job.skipped());
    }

    JobRow advanced(
            JobState state, long position, @Nullable UUID following, long examined, long changed, long skipped) {
        long seen = job.examined() + examined;
        // Objects come and go while a job runs.
        long total = state == JobState.DONE ? seen : Math.max(seen, job.total());
        return new JobRow(
                new Job(
                        job.id(),
                        job.order(),
                        state,
                        job.started(),
                        seen,
                        total,
                        job.changed() + changed,
                        job.skipped() + skipped),
                position,
                following);
    }

    private static RecordFields encode(List<JobRow> rows) {
        RecordFields fields = RowFields.begin();
        RowFields.putList(fields, 2, rows, JobRow::fields);
        return fields;
    }

    private RecordFields fields() {
        RecordFields fields = new RecordFields();
        fields.put(1, job.id());
        fields.put(2, job.order().kind().name());
        fields.put(3, job.order().labels());
        job.order().olderThan().ifPresent(age -> fields.put(4, age.longValue()));
        fields.put(5, job.state().name());
        fields.put(6, job.started());
        fields.put(7, job.examined());
        fields.put(8, job.total());
        fields.put(9, job.changed());
        fields.put(10, job.skipped());
        fields.put(11, cursor);
        if (next != null) {
            fields.put(12, next);
        }
        return fields;
    }

    private static JobRow of(RecordFields fields) {
        JobOrder order = new JobOrder(
                JobKind.valueOf(fields.text(2)), fields.text(3), Optional.ofNullable(fields.optionalNumber(4)));
        return new JobRow(
                new Job(
                        fields.number(1),
                        order,
                        JobState.valueOf(fields.text(5)),
                        fields.number(6),
                        fields.number(7),
                        fields.number(8),
                        fields.number(9),
                        fields.number(10)),
                fields.number(11),
                fields.optionalUuid(12));
    }
}
