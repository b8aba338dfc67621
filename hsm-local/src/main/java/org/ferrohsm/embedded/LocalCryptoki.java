// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.Interrupts;
import org.jspecify.annotations.Nullable;

/** An application of the core in this process. */
public final class LocalCryptoki implements Cryptoki {
    private static final String SQL = "java.sql";

    private final HsmConfig config;
    private final String applicationName;
    private @Nullable LocalApplication application;

    /** {@code applicationName}: as audit records name who acted. */
    public LocalCryptoki(HsmConfig config, String applicationName) {
        this.config = config;
        this.applicationName = applicationName;
    }

    /** The same for any configuration: a token folder of the drop-in has a store for each token. */
    public static Cryptoki of(HsmConfig config, String applicationName) {
        return config.values().dropIn().filter(DropInStore::hasSubfolders).isPresent()
                ? new FolderCryptoki(config, applicationName)
                : new LocalCryptoki(config, applicationName);
    }

    @Override
    public List<TokenInSlot> tokens() {
        LocalApplication current = application();
        List<TokenInSlot> found = new ArrayList<>();
        for (long slot : current.runtime().slots().slotIds(true)) {
            TokenInfo info = tokenInfo(slot);
            if (info.initialized()) {
                found.add(new TokenInSlot(slot, info.label(), info.serial()));
            }
        }
        return found;
    }

    @Override
    public TokenInfo tokenInfo(long slot) {
        LocalApplication current = application();
        return current.runtime().slots().tokenInfo(current.core(), slot);
    }

    @Override
    public long[] mechanisms(long slot) {
        return application().runtime().slots().mechanisms(slot);
    }

    @Override
    public Administration administration() {
        LocalApplication current = application();
        return new LocalAdministration(current.runtime(), current.core()).operations();
    }

    @Override
    public Session open(long slot) {
        return application().open(slot);
    }

    @Override
    public boolean outlivesApplication() {
        return false;
    }

    @Override
    public synchronized void close() {
        LocalApplication last = application;
        application = null;
        if (last != null) {
            Interrupts.deferred(() -> {
                last.close();
                return true;
            });
        }
    }

    private synchronized LocalApplication application() {
        LocalApplication current = application;
        if (current == null) {
            requireSql();
            current = new LocalApplication(openRuntime(), applicationName);
            application = current;
        }
        return current;
    }

    private HsmRuntime openRuntime() {
        return Interrupts.deferred(() -> {
            try {
                return SharedRuntimes.open(config);
            } catch (RuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw Fault.FUNCTION_CANCELED.because("interrupted while opening the store", e);
                }
                throw e;
            }
        });
    }

    /** The JDK's own tools start without the module that the store needs, where the failure would be an Error. */
    private static void requireSql() {
        if (ModuleLayer.boot().findModule(SQL).isEmpty()) {
            throw Fault.GENERAL_ERROR.because(
                    "this JVM runs without the module java.sql: give it --add-modules=java.sql,"
                            + " or -J--add-modules=java.sql if it is keytool or jarsigner");
        }
    }
}
