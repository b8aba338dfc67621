// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The link to one request or to several, {@code URL/#/requests/ID,ID}. The token stores nothing about it. */
public final class RequestLink {
    /** The most requests in one link. The pages have the same number in {@code sitting.js}. */
    public static final int MOST = 20;

    /** What stands between the service's address and the ids. */
    public static final String PATH = "/#/requests/";

    private RequestLink() {}

    /** The ids as they end a link, and as the command takes them. There is more than one list if they are too many for one. */
    public static List<String> lists(List<UUID> ids) {
        return IntStream.iterate(0, first -> first < ids.size(), first -> first + MOST)
                .mapToObj(first ->
                        ids.stream().skip(first).limit(MOST).map(UUID::toString).collect(Collectors.joining(",")))
                .toList();
    }

    /** The links to these requests at the service with the address {@code base}. */
    public static List<String> to(String base, List<UUID> ids) {
        return lists(ids).stream().map(list -> base + PATH + list).toList();
    }

    /** The links, one in each line or, if {@code serviceUrl} is empty, the commands that approve these requests. */
    public static String waysToVote(String serviceUrl, List<UUID> ids) {
        return serviceUrl.isEmpty()
                ? lists(ids).stream()
                        .map(list -> "ferrohsm approval approve " + list + " --key FILE")
                        .collect(Collectors.joining("\n"))
                : String.join("\n", to(serviceUrl.replaceFirst("/+$", ""), ids));
    }
}
