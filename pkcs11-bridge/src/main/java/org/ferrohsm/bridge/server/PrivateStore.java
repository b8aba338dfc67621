// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.util.function.Consumer;
import org.ferrohsm.bridge.handler.Applications;
import org.ferrohsm.bridge.handler.Introduction;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.seal.RememberedPins;
import org.jspecify.annotations.Nullable;

/**
 * The store of a private daemon. A command leaves it closed unless a program is using it, because people copy, move and
 * overwrite its file between two commands, and that is only safe while SQLite does not have it open (ADR 63).
 */
final class PrivateStore implements ApplicationListener {
    private final HsmHost host;
    private final @Nullable FolderApplications folders;
    private volatile @Nullable RememberedPins pins;
    private @Nullable Runnable atFirstProgram;
    private int users;
    private int commands;
    private boolean working;

    PrivateStore(HsmHost host) {
        this(host, null);
    }

    /** With {@code folders}, the store only stands for the free slot of the drop-in's token folders. */
    PrivateStore(HsmHost host, @Nullable FolderApplications folders) {
        this.host = host;
        this.folders = folders;
    }

    @Override
    public Applications around(Applications applications) {
        return folders == null ? applications : folders.around(applications);
    }

    /** The PINs stay there while the store is closed. */
    void rememberPinsIn(RememberedPins memory) {
        pins = memory;
        host.whenOpen(runtime -> runtime.sessions().rememberPinsIn(memory));
    }

    synchronized void atFirstProgram(Runnable action) {
        atFirstProgram = action;
    }

    @Override
    public synchronized String begins(Introduction who) {
        host.reopen();
        users++;
        if (who.isCommand()) {
            commands++;
            // Only here may a client choose this name: the user owns the store, and could write any record.
            return "cli " + who.application();
        }
        if (atFirstProgram != null) {
            atFirstProgram.run();
            atFirstProgram = null;
        }
        return who.program();
    }

    @Override
    public synchronized void ended(Introduction who) {
        if (who.isCommand()) {
            awaitOwnWork();
            commands--;
        }
        users--;
        if (who.isCommand() && users == 0) {
            host.closeStore();
        }
    }

    /**
     * Runs a short piece of the daemon's own work, from one thread at a time. Returns false instead if a command is running or has
     * closed the store, which must not stay open for such work.
     */
    boolean use(Consumer<HsmRuntime> work) {
        synchronized (this) {
            if (commands > 0 || host.isSealed()) {
                return false;
            }
            working = true;
        }
        try {
            work.accept(host.runtime());
            return true;
        } finally {
            synchronized (this) {
                working = false;
                notifyAll();
            }
        }
    }

    private synchronized void awaitOwnWork() {
        boolean interrupted = false;
        while (working) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether the daemon must stay. It stays for a command, which has no session while it asks for a PIN, and could not start the
     * daemon again. Nor could a program of SoftHSM2 that has dropped its privileges.
     */
    synchronized boolean isNeeded() {
        return commands > 0 || (users > 0 && (folders != null || host.runtime().hasSessions()));
    }

    /** Wipes the remembered PINs that are too old and, if the store is open, those that are no longer valid. */
    void reviewPins() {
        RememberedPins memory = pins;
        if (memory != null) {
            memory.retain((token, wrapped) -> true);
            host.ifOpen(runtime -> runtime.sessions().reviewRememberedPins());
        }
    }
}
