// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.DropInStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code backup restore}. */
@Command(
        name = "restore",
        description = {
            "restores a backup or a place to an empty store; needs one of the seals that the store had then, or --secret",
            "A place is restored up to its last change. A new audit log begins. The old one, up to the backup, is"
                    + " written to a file and can still be verified."
        })
public final class BackupRestore extends Verb {
    @Mixin
    PlaceOptions source = new PlaceOptions();

    @Option(
            names = "--trial",
            description = "make a copy to rehearse with, which never sends anything to webhooks, anchors or backup.to")
    boolean trial;

    BackupRestore(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        source.place(config);
        config.values().dropIn().ifPresent(DropInStore::requirePlaceToRestore);
        DaemonAccount.SHIPPED.refuseStoreOfRoot(config);
        DaemonAccount.SHIPPED
                .adviceOnStore(config)
                .ifPresent(advice -> invocation.remark("Restoring to this account's own store. " + advice));
        StoreRestore restore = new StoreRestore(config, source.source, source.selection(), trial);
        try (ProgressBar bar = new ProgressBar(invocation, "bytes")) {
            restore.run(invocation.secrets(), PlaceOptions.scratch(config), bar);
        }
        config.values()
                .dropIn()
                .ifPresent(store -> invocation.remark(
                        "Programs see the token if directories.tokendir is " + store.tokenFolder() + "."));
        invocation.output().statement(restore.lines(), restore.fields());
        return ExitCode.OK;
    }
}
