// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CheckReport;
import org.ferrohsm.core.admin.ServiceOperations.CheckResult;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.mechanism.family.SelfTests;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreException;

/** Checks the algorithms, a token's objects and governance, and the audit log. */
public final class SelfCheck {
    private static final int PAGE = 500;
    private static final int PAGES_PER_RUN = 200;

    private final SelfTests selfTests;
    private final StateRoot stateRoot;
    private final Registry registry;
    private final Checkpoints checkpoints;
    private final Clock clock;
    private final Map<UUID, CheckReport> reports = new ConcurrentHashMap<>();

    /** Where the next run continues in a long log. It does not move past damage. */
    private long nextRecord;

    public SelfCheck(
            SelfTests selfTests, StateRoot stateRoot, Registry registry, Checkpoints checkpoints, Clock clock) {
        this.selfTests = selfTests;
        this.stateRoot = stateRoot;
        this.registry = registry;
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    public CheckReport report(ClientCall caller, boolean fresh) {
        caller.require(Right.MONITOR);
        long maxAge = (fresh ? TimeUnit.MINUTES : TimeUnit.HOURS).toMillis(1);
        return recent(caller.token(), maxAge).orElseGet(() -> {
            RunningCall.slow();
            synchronized (this) {
                return recent(caller.token(), maxAge)
                        .orElseGet(() ->
                                run(caller.token(), caller.session().access().store()));
            }
        });
    }

    private Optional<CheckReport> recent(UUID token, long maxAge) {
        return Optional.ofNullable(reports.get(token)).filter(last -> Math.abs(clock.millis() - last.time()) < maxAge);
    }

    private CheckReport run(UUID token, Transactions store) {
        List<CheckResult> results = List.of(
                new CheckResult(
                        "algorithms",
                        selfTests.all().stream()
                                .flatMap(test -> test.problem().stream())
                                .findFirst()),
                check("objects", () -> store.read(tx -> stateRoot.verify(tx, token))),
                check(
                        "governance",
                        () -> registry.read(token, rows -> {
                            rows.state().verify(rows.tx());
                            return Optional.empty();
                        })),
                check("audit-log", () -> checkLog(store)));
        CheckReport report = new CheckReport(clock.millis(), results);
        reports.put(token, report);
        return report;
    }

    private static CheckResult check(String name, Runnable work) {
        try {
            work.run();
            return new CheckResult(name, Optional.empty());
        } catch (HsmException e) {
            // The store's own messages can name files.
            return new CheckResult(
                    name,
                    Optional.of(
                            e.getCause() instanceof StoreException
                                    ? "the store cannot be read or written: run `ferrohsm doctor`"
                                    : String.valueOf(e.getMessage())));
        }
    }

    /** Making a checkpoint checks the newest records against the log's head. The older ones are checked against each other. */
    private void checkLog(Transactions store) {
        checkpoints.make();
        for (int page = 0; page < PAGES_PER_RUN; page++) {
            List<AuditRow> rows = store.read(tx -> tx.audit(nextRecord, PAGE));
            for (int i = 1; i < rows.size(); i++) {
                AuditRow before = rows.get(i - 1);
                if (!Arrays.equals(RecordViews.decode(rows.get(i)).previous(), TreeHash.leaf(before.record()))) {
                    throw Fault.DEVICE_ERROR.because("the audit log's chain breaks after record " + before.seq()
                            + ": run `ferrohsm audit verify`");
                }
            }
            if (rows.size() < PAGE) {
                nextRecord = 0;
                return;
            }
            nextRecord = rows.get(PAGE - 1).seq();
        }
    }
}
