// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.place.Place;

/**
 * Lists the full backups and increments in a backup place, so that each backup chain comes after the chains that it
 * continues. Chains that no lineage file orders are sorted by the times in their names.
 *
 * <p>It uses no key, and so does not authenticate the lineage files. Whoever could forge them could also rename the
 * chains.
 */
public final class ChainOrder {
    private final Place place;

    /** The files of the chains that have not been added to the result yet, by the chain's name. */
    private final Map<String, List<ChainFile>> waiting = new LinkedHashMap<>();

    private final List<ChainFile> ordered = new ArrayList<>();

    private ChainOrder(Place place) {
        this.place = place;
    }

    public static List<ChainFile> oldestFirst(Place place) throws IOException {
        ChainOrder order = new ChainOrder(place);
        place.list("").stream()
                .flatMap(item -> ChainFile.parse(item.name()).stream())
                .sorted(Comparator.comparing(ChainFile::chain).thenComparingLong(ChainFile::number))
                .forEach(file -> order.waiting
                        .computeIfAbsent(file.log() + "/" + file.chain(), chain -> new ArrayList<>())
                        .add(file));
        for (String chain : List.copyOf(order.waiting.keySet())) {
            order.add(chain);
        }
        return order.ordered;
    }

    private void add(String chain) throws IOException {
        List<ChainFile> files = waiting.remove(chain);
        if (files == null) {
            return;
        }
        Optional<Lineage> lineage = ChainRecords.lineageFile(place, chain).flatMap(Lineage::claimedBy);
        for (String earlier : lineage.map(this::predecessors).orElse(List.of())) {
            add(earlier);
        }
        ordered.addAll(files);
    }

    /**
     * Returns the waiting chains that must precede the chain with this lineage: those that the lineage names, and all
     * chains of the audit log from which its store was restored.
     */
    private List<String> predecessors(Lineage lineage) {
        List<String> named = lineage.earlier().stream().map(ChainEnd::chain).toList();
        return waiting.keySet().stream()
                .filter(chain -> named.contains(chain)
                        || lineage.origin()
                                .filter(origin -> chain.startsWith(origin.log() + "/"))
                                .isPresent())
                .toList();
    }
}
