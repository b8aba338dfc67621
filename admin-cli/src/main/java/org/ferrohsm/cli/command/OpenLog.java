// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Files;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.PagedLog;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;

/**
 * The audit log, open for one run of the command.
 *
 * @param firstSince from a time in milliseconds to a record before which all are older
 * @param stateUnknown why the tokens cannot be compared with the log, null if they can
 * @param rootDamaged whether that reason is damage to the root key
 * @param anchors the configured ones
 */
public record OpenLog(
        AuditService service,
        Events events,
        LongUnaryOperator firstSince,
        @Nullable String stateUnknown,
        boolean rootDamaged,
        Supplier<AnchorCopies> anchors,
        Runnable closer)
        implements AutoCloseable {
    /** Searches the log for events. */
    @FunctionalInterface
    public interface Events {
        EventPage search(EventFilter filter, long cursor, long limit, boolean newestFirst);
    }

    /** Without a daemon only the log is opened, which also works for a store whose tokens are unusable. */
    public static OpenLog of(Invocation invocation) {
        Hsm daemon = invocation.daemon().orElse(null);
        if (daemon != null) {
            return new OpenLog(
                    new AuditService(new PagedLog(daemon.admin().audit())),
                    daemon.admin().audit()::events,
                    millis -> daemon.admin().audit().firstSince(millis),
                    null,
                    false,
                    () -> ConfiguredAnchors.of(invocation, daemon.admin().audit()),
                    daemon::close);
        }
        try {
            requireStore(invocation.config());
            HsmAudit local = HsmAudit.open(invocation.config());
            return new OpenLog(
                    local.service(),
                    local.events()::search,
                    local.events()::firstSince,
                    local.stateUnknown(),
                    local.isRootDamaged(),
                    () -> ConfiguredAnchors.of(invocation, null),
                    local::close);
        } catch (HsmException e) {
            throw Hsm.openFailure(e);
        }
    }

    /** An account that has never had a store has not lost its log, and must not get an empty one. */
    private static void requireStore(HsmConfig config) {
        if (!config.isSet(ConfigKey.STORE)
                && config.storeFile().filter(Files::notExists).isPresent()
                && Files.notExists(config.sealKeyFile())) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    config.store() + " does not exist, and no daemon serves this account: name a store with --store,"
                            + " or ask an officer for `ferrohsm audit export` and read that with --file");
        }
    }

    @Override
    public void close() {
        closer.run();
    }
}
