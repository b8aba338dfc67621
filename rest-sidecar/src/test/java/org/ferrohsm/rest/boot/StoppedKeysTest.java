// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedKeysTest {
    @Test
    void readiness_and_the_metrics_tell_of_a_store_that_records_nothing(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("store.db");
        try (Site site = new Site(folder, Map.of("store", "sqlite:" + file))) {
            Web known = site.client("known", "none", Right.MONITOR);
            Web signer = site.client("signer", "none", Right.SIGN);
            Web fresh = site.client("fresh", "none", Right.MONITOR);
            known.get("status").expect(200);
            signer.get("/metrics").expect(403);
            Path moved = Files.move(file, folder.resolve("moved"));
            site.service.refresh();

            site.with("").get("/health/ready").refused(503, "has stopped the use of keys");
            String all = known.get("/metrics").expect(200).body();
            assertTrue(all.contains("ferrohsm_ready 0.0") && all.contains("ferrohsm_http_requests_total"), all);
            signer.get("/metrics").expect(403);
            // Its login cannot be recorded, so it learns only what is public.
            String unchecked = fresh.get("/metrics").expect(200).body();
            assertEquals(
                    List.of("ferrohsm_ready 0.0"),
                    unchecked.lines().filter(line -> !line.startsWith("#")).toList());
            fresh.get("status").expect(503);
            Files.move(moved, file);
        }
    }
}
