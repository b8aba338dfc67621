// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.RestoredFrom;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.seal.RootKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order in which {@code key recover} and {@code backup show} read a place. */
class ChainOrderTest {
    private static final UUID LOG = new UUID(0, 1);
    private static final LogPoint POINT = new LogPoint(1, "01".repeat(32));

    private Place place;

    @BeforeEach
    void begin(@TempDir Path folder) throws IOException {
        place = new FolderPlace(folder.resolve("place"));
        place.setUp();
    }

    @Test
    void lineages_give_the_order_although_the_clock_has_gone_back() throws IOException {
        ChainFile first = chain(LOG, 3000);
        ChainFile second = chain(LOG, 2000);
        ChainFile restored = chain(new UUID(0, 2), 1000);
        continues(second, Optional.empty(), first);
        continues(restored, Optional.of(new RestoredFrom(LOG, POINT, 0, 1)));

        assertOrder(first, second, restored);
    }

    @Test
    void chains_without_a_lineage_go_by_their_names() throws IOException {
        ChainFile later = chain(LOG, 2000);
        ChainFile earlier = chain(new UUID(0, 2), 1000);
        place.add(earlier.prefix() + Lineage.FILE, new byte[3]);

        assertOrder(earlier, later);
    }

    @Test
    void chains_that_name_each_other_are_each_listed_once() throws IOException {
        ChainFile one = chain(LOG, 1000);
        ChainFile other = chain(LOG, 2000);
        continues(one, Optional.empty(), other);
        continues(other, Optional.empty(), one);

        assertOrder(other, one);
    }

    private ChainFile chain(UUID log, long second) throws IOException {
        ChainFile backup = ChainFile.first(log, Instant.ofEpochSecond(second), log);
        place.add(backup.name(), new byte[1]);
        place.add(backup.at(1).name(), new byte[1]);
        return backup;
    }

    private void continues(ChainFile chain, Optional<RestoredFrom> origin, ChainFile... earlier) throws IOException {
        List<ChainEnd> ends = Stream.of(earlier)
                .map(each -> new ChainEnd(name(each), 1, POINT, ChainEnd.Kind.OWN))
                .toList();
        place.add(
                chain.prefix() + Lineage.FILE,
                new Lineage(name(chain), "node", 0, POINT, new byte[32], origin, ends)
                        .seal(RootKey.generate(new SecureRandom())));
    }

    private static String name(ChainFile file) {
        return file.log() + "/" + file.chain();
    }

    private void assertOrder(ChainFile... chains) throws IOException {
        assertEquals(
                Stream.of(chains).flatMap(each -> Stream.of(each, each.at(1))).toList(), ChainOrder.oldestFirst(place));
    }
}
