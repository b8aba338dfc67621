// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.StoreOperations.Fact;
import org.ferrohsm.core.admin.StoreOperations.Installation;
import org.ferrohsm.core.admin.StoreOperations.ShownSetting;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.SafeSettings;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.EngineStatus;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreException;

/** Describes the process that has the store open. A client's own settings and jars can be quite different. */
final class LocalInstallation {
    private LocalInstallation() {}

    static Installation of(HsmRuntime runtime) {
        HsmConfig config = runtime.config();
        return new Installation(
                config.node(),
                Objects.requireNonNullElse(HsmRuntime.class.getPackage().getImplementationVersion(), "(not packaged)"),
                Runtime.version() + " (" + System.getProperty("java.vendor") + ") on " + Host.description(),
                Arrays.stream(ConfigKey.values())
                        .map(key -> setting(config, key))
                        .toList(),
                database(runtime),
                runtime.engines().status().stream()
                        .filter(EngineStatus::usable)
                        .map(engine -> new Fact(engine.source().toString(), engine.version()))
                        .toList());
    }

    private static ShownSetting setting(HsmConfig config, ConfigKey key) {
        // A default path cannot be expanded in a process without a home folder, and is withheld anyway.
        String value = config.isSet(key) || key == ConfigKey.NODE ? config.value(key) : key.byDefault();
        return new ShownSetting(key.key(), SafeSettings.shown(key, value), config.isSet(key));
    }

    private static List<Fact> database(HsmRuntime runtime) {
        List<Fact> facts = new ArrayList<>();
        try {
            runtime.store().raw().status().forEach((name, value) -> facts.add(new Fact(name, text(value))));
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
        String url = runtime.config().store();
        if (runtime.config().isStoreRemote()) {
            facts.add(new Fact("verifies", Boolean.toString(!url.matches(".*[?&]sslmode=(?!verify-).*"))));
        }
        if (runtime.config().isTrial()) {
            facts.add(new Fact("trial copy", "true"));
        }
        long beside = anchorsInFolder(runtime.config());
        if (beside > 0) {
            facts.add(new Fact(StoreOperations.ANCHORS_IN_FOLDER, Long.toString(beside)));
        }
        return facts;
    }

    /** A repository that is pushed elsewhere is only a working copy. */
    private static long anchorsInFolder(HsmConfig config) {
        return config.anchorPlaces().stream()
                .filter(place -> !place.path().isEmpty() && place.remote().isEmpty())
                .map(place -> Path.of(place.path()))
                .filter(anchor -> config.storeFile()
                        .filter(store -> isBeside(anchor, store))
                        .isPresent())
                .count();
    }

    /** Links are followed, and another volume that is mounted below the folder is not part of it. */
    private static boolean isBeside(Path anchor, Path store) {
        try {
            return anchor.toRealPath().startsWith(store.toRealPath().resolveSibling(""))
                    && Durable.isSameVolume(anchor, store);
        } catch (IOException | UnsupportedOperationException e) {
            // An anchor that cannot be reached is reported as that.
            return false;
        }
    }

    private static String text(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(Object::toString).collect(Collectors.joining(", "))
                : value.toString();
    }
}
