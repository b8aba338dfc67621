// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The names by which requests and policies refer to clients of the HTTP service. No user's name can contain a colon, so nobody can
 * pose as one.
 */
public final class Requesters {
    private Requesters() {}

    /** For example {@code client:ci owner:alice owner:bob}. */
    public static String of(String client, List<String> owners) {
        return client(client)
                + owners.stream().map(person -> " " + owner(person)).collect(Collectors.joining());
    }

    public static String client(String name) {
        return "client:" + name;
    }

    /** Whether a requester has a person's name: as a login, as a client, or as the owner of one. */
    public static boolean names(String requester, String person) {
        return !Collections.disjoint(List.of(requester.split(" ", -1)), List.of(person, owner(person), client(person)));
    }

    private static String owner(String person) {
        return "owner:" + person;
    }
}
