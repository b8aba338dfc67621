// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.NamedCode;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/** The anchors that a command compares without being told. */
public final class ConfiguredAnchors {
    private ConfiguredAnchors() {}

    /** Those of the command's configuration and, since a daemon can have another, those of {@code audit}. */
    public static AnchorCopies of(Invocation invocation, @Nullable AuditOperations audit) {
        HsmConfig config = invocation.config();
        NamedCode.checkAnchors(config.values());
        Map<String, AnchorPlace> places = new LinkedHashMap<>();
        config.anchorPlaces().forEach(place -> places.put(place.name(), place));
        if (audit != null) {
            audit.anchorPlaces().forEach(place -> places.putIfAbsent(place.name(), place));
        }
        return new AnchorCopies(
                List.copyOf(places.values()),
                config.proxies(),
                config.evidenceFolder().resolve("seen"));
    }

    /** For a command that reads only the anchors that it is given. */
    public static AnchorCopies onlyGiven(Invocation invocation, List<Path> given) {
        return given.isEmpty() ? AnchorCopies.none() : withoutStore(invocation).onlyGiven();
    }

    /** For a command that needs no store, and so also runs where no configuration of one can be read. */
    public static AnchorCopies withoutStore(Invocation invocation) {
        try {
            return of(invocation, null);
        } catch (HsmException e) {
            invocation.remark("No configured anchor was read, and no checkpoint of an earlier run: " + e.getMessage());
            return AnchorCopies.none();
        }
    }
}
