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
 * Lists all files of a place so that each chain follows those that it continues. Only chains that no lineage orders go by the times in
 * their names. It needs no key, and so believes what the lineages claim: whoever could forge them could also rename the chains.
 */
public final class ChainOrder {
    private final Place place;

    /** The files of the chains that have not been listed yet, by the chains' names. */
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

    /** The waiting chains that a lineage names, and those of the log that its restore has replaced. */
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
