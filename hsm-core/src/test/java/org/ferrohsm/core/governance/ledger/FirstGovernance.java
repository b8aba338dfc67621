// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;

/**
 * A governed token as version 1 of its book left it: {@link GovernedToken#POLICY}, a key {@code release} with a request that is
 * approved and one that waits, and a key {@code limited} of which one use is counted.
 */
final class FirstGovernance {
    private static final String LOG = "audit-41c9afef-b3a9-c27a-1221-5ea1cd8d6267.key";
    private static final Instant THEN = Instant.parse("2026-12-18T19:00:00Z");

    private FirstGovernance() {}

    private static InputStream resource(String name) {
        return Objects.requireNonNull(FirstGovernance.class.getResourceAsStream("governance-1/" + name));
    }

    static void unpack(Path folder) throws IOException {
        Path home = Files.createDirectories(folder.resolve(".config/ferrohsm"));
        for (String key : List.of("seal.key", LOG)) {
            Files.copy(resource(key), home.resolve(key), StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(home.resolve(key), PosixFilePermissions.fromString("rw-------"));
        }
        try (InputStream store = new GZIPInputStream(resource("store.db.gz"))) {
            Files.copy(store, folder.resolve("store.db"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The store in a folder, at a time when its requests are still good. */
    static HsmFixture open(Path folder) {
        return new HsmFixture(folder, Map.of(), Clock.fixed(THEN, ZoneOffset.UTC), System::nanoTime);
    }

    /** The request that is approved. */
    static UUID approved() throws IOException {
        return UUID.fromString(new String(resource("request").readAllBytes(), StandardCharsets.US_ASCII));
    }
}
