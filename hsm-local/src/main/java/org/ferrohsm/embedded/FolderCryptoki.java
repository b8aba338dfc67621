// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.local.FolderAdministration;
import org.ferrohsm.core.boot.FolderApplication;
import org.ferrohsm.core.boot.FolderApplication.Part;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Interrupts;
import org.jspecify.annotations.Nullable;

/** An application of the tokens in a token folder of the drop-in for SoftHSM2, in this process. */
final class FolderCryptoki implements Cryptoki {
    private final HsmConfig config;
    private final String applicationName;
    private @Nullable FolderApplication folder;
    private @Nullable Part freeSlot;

    FolderCryptoki(HsmConfig config, String applicationName) {
        this.config = config;
        this.applicationName = applicationName;
    }

    @Override
    public List<TokenInSlot> tokens() {
        return tokens(failure -> config.failures().failed("listing a token", failure));
    }

    @Override
    public List<TokenInSlot> tokens(Consumer<HsmException> skipped) {
        List<TokenInSlot> found = new ArrayList<>();
        List<Long> slots = folder().slots();
        for (long slot : slots.subList(0, slots.size() - 1)) {
            try {
                TokenInfo info = tokenInfo(slot);
                found.add(new TokenInSlot(slot, info.label(), info.serial()));
            } catch (HsmException e) {
                // A token that does not open, or has just been deleted, must not hide the others.
                skipped.accept(e);
            }
        }
        return found;
    }

    @Override
    public TokenInfo tokenInfo(long slot) {
        Part store = folder().at(slot);
        return store.runtime().slots().tokenInfo(store.application(), store.slot());
    }

    @Override
    public long[] mechanisms(long slot) {
        Part store = folder().at(slot);
        return store.runtime().slots().mechanisms(store.slot());
    }

    @Override
    public Administration administration() {
        return new FolderAdministration(folder()).operations();
    }

    @Override
    public Session open(long slot) {
        Part store = folder().at(slot);
        return new LocalApplication(store.runtime(), store.application()).open(store.slot());
    }

    @Override
    public boolean outlivesApplication() {
        return false;
    }

    @Override
    public void close() {
        FolderApplication last;
        Part free;
        synchronized (this) {
            last = folder;
            free = freeSlot;
            folder = null;
            freeSlot = null;
        }
        Interrupts.deferred(() -> {
            if (last != null) {
                last.close();
            }
            if (free != null) {
                free.runtime().close();
            }
            return true;
        });
    }

    private synchronized FolderApplication folder() {
        if (folder == null) {
            folder = new FolderApplication(
                    config, this::freeSlot, runtime -> runtime.newApplication(applicationName), true);
        }
        return folder;
    }

    private synchronized Part freeSlot() {
        if (freeSlot == null) {
            HsmRuntime runtime = HsmRuntime.open(HsmConfig.ofFreeSlot());
            freeSlot = new Part(runtime, runtime.newApplication(applicationName), 0);
        }
        return freeSlot;
    }
}
