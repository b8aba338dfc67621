// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A verb: runs once and tells how it ended. */
public abstract class Verb implements Callable<Integer> {
    protected final Invocation invocation;

    @Spec
    @Nullable
    CommandSpec spec;

    protected Verb(Invocation invocation) {
        this.invocation = invocation;
    }

    /** Does it. */
    protected abstract ExitCode run();

    /**
     * Whether the verb can stop a key or take a right away. It then warns if no place of {@code backup.to} has its change. A verb
     * whose name does not say so overrides this.
     */
    protected boolean mayTakeRights() {
        return spec != null && UnsavedStop.isStop(spec.name());
    }

    @Override
    public final Integer call() {
        invocation.approvals().allowRerun(() -> spec != null && Rerun.isPossible(spec));
        OptionSpec out = spec == null ? null : spec.findOption("--out");
        if (out != null && out.getValue() instanceof Path file) {
            if (out.paramLabel().equals("FOLDER")) {
                NewFile.requireOnDisk(file);
            }
            invocation.writesResultTo(file);
        }
        invocation.unsaved().expect(mayTakeRights());
        while (true) {
            try {
                ExitCode exit = run();
                invocation
                        .unsaved()
                        .warning()
                        .filter(text -> exit == ExitCode.OK)
                        .ifPresent(text -> invocation.remark("Warning: " + text + "."));
                return exit.code();
            } catch (Rerun e) {
                invocation.remark("The daemon is back. Logging in again.");
            }
        }
    }
}
