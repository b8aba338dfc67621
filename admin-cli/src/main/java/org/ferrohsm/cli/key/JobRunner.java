// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.concurrent.locks.LockSupport;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.core.admin.KeyOperations.JobStep;
import picocli.CommandLine.Option;

/** Runs a job until it is done, paused or cancelled. */
final class JobRunner {
    private static final int REST_PER_WORK = 9;

    @Option(names = "--gentle", description = "work only a tenth of the time, to leave the store to other clients")
    boolean gentle;

    ExitCode run(Invocation invocation, KeyOperations keys, long session, Job open) {
        Job job = open;
        try (ProgressBar bar = new ProgressBar(invocation, "objects")) {
            while (job.state() == JobState.OPEN) {
                long began = System.nanoTime();
                JobStep step = keys.stepJob(session, job.id());
                String prefix = open.order().kind().isCheck() ? "Damaged " : "Skipped ";
                step.skipped().forEach(why -> invocation.remark(PlainText.line(prefix + why)));
                job = step.job();
                bar.at(job.examined(), job.total());
                if (gentle && job.state() == JobState.OPEN) {
                    LockSupport.parkNanos(REST_PER_WORK * (System.nanoTime() - began));
                }
            }
        }
        JobVerb.show(invocation, job);
        if (job.state() != JobState.DONE) {
            return ExitCode.CANCELLED;
        }
        if (job.skipped() == 0) {
            return ExitCode.OK;
        }
        return job.order().kind().isCheck() ? ExitCode.DAMAGED : ExitCode.REFUSED;
    }
}
