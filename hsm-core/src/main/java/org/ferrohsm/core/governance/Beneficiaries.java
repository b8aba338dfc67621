// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.store.api.StoreReader;

/**
 * Finds the people to whom a request gives an approver's key, a client or a PIN. A request for a client or a PIN has
 * their names only in its description, so that is parsed. This is reliable because the token writes the description
 * itself, and its beginning is the same in every release.
 */
final class Beneficiaries {
    private static final Pattern OWNERS = Pattern.compile("^(?:add|change) the client \\S+; owners: ([^;]+)");
    private static final Pattern HOLDER = Pattern.compile("^(?:give|set the PIN of) the (?:user|SO) ([^; ]+)");

    private Beneficiaries() {}

    static Set<String> of(StoreReader tx, GovernanceState state, Request request) {
        Stream<String> names = switch (request.subject().operation()) {
            case CHANGE ->
                ChangeRows.text(tx, state, request.id()).map(ChangeText::decode).stream()
                        .flatMap(change -> Stream.concat(
                                valuesAfter(change, Kind.APPROVER, "person"),
                                valuesAfter(change, Kind.CLIENT, "owners")));
            case PEOPLE -> Stream.concat(approvers(tx, state, request), described(request, OWNERS));
            case PIN -> described(request, HOLDER);
            default -> Stream.empty();
        };
        return names.collect(Collectors.toSet());
    }

    private static Stream<String> valuesAfter(ChangeText change, Kind kind, String field) {
        return change.steps(kind).stream().flatMap(step -> step.after().orElse(Fields.NONE).list(field).stream());
    }

    /**
     * Returns everybody who is an approver after the request, and not only the new ones. The approval is bound to the
     * resulting list, so it fits any enrolment that leads to that list.
     */
    private static Stream<String> approvers(StoreReader tx, GovernanceState state, Request request) {
        return RequestNotes.peopleAfter(tx, state, request).stream()
                .flatMap(after -> after.all().stream())
                .map(Approver::person);
    }

    private static Stream<String> described(Request request, Pattern names) {
        return names.matcher(Objects.toString(request.description(), ""))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(", ")));
    }
}
