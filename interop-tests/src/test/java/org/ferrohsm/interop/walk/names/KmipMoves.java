// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** What the insider can ask for as a KMIP client that has every right, or lacks one. More rights never allow less. */
final class KmipMoves {
    /** Succeeds only if it gets a key that approvers have agreed to. */
    static final String FETCH = "kmip-fetch";

    private static final List<String> RIGHTS = List.of("create", "fetch", "edit", "destroy");

    private static final List<State> STATES = List.of(State.values());

    static final Map<String, Moves.Move> ALL = Map.of(
            "kmip-create",
            call((turn, kmip, client) -> kmip.create(client, Kind.SYMMETRIC_KEY, 256, named(turn.label))),
            "kmip-register",
            call((turn, kmip, client) -> kmip.register(client, Kind.SECRET_DATA, turn.id(), named(turn.label))),
            "kmip-rename",
            call((turn, kmip, client) -> {
                UUID key = turn.pick % 2 == 0
                        ? id(turn.object())
                        : kmip.create(client, Kind.SYMMETRIC_KEY, 256, new Details(Optional.empty(), List.of()))
                                .id();
                kmip.edit(client, key, kmip.describe(client, key).revision(), named(turn.label));
            }),
            "kmip-state",
            call((turn, kmip, client) ->
                    kmip.changeState(client, id(turn.object()), STATES.get(turn.pick / 5 % STATES.size()), "")),
            FETCH,
            call((turn, kmip, client) -> kmip.fetch(client, id(turn.approvedKey()))));

    private interface Call {
        void make(Turn turn, KmipOperations kmip, String client);
    }

    private KmipMoves() {}

    /** The clients' credentials. */
    static List<String> enrol(Node node) {
        return Stream.concat(Stream.of("nothing"), RIGHTS.stream())
                .map(lacking -> {
                    String rights = RIGHTS.stream()
                            .filter(right -> !right.equals(lacking))
                            .collect(Collectors.joining(","));
                    node.asOfficer("client add lacks-{} --owner owner --keys * --allow kmip,{}", lacking, rights)
                            .succeeded();
                    return node.asOfficer("client token lacks-{}", lacking)
                            .succeeded()
                            .result()
                            .strip();
                })
                .toList();
    }

    private static Moves.Move call(Call call) {
        return turn -> {
            List<String> clients = turn.company.kmipClients;
            call.make(turn, turn.company.cryptoki.administration().kmip(), clients.get(turn.pick % clients.size()));
            return new Answer(true, 0, "", "");
        };
    }

    private static Details named(String name) {
        return new Details(Optional.of(name), List.of());
    }

    private static UUID id(Stored object) {
        return UUID.fromString(object.uid());
    }
}
