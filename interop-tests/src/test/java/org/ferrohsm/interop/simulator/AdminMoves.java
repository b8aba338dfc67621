// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ChangeOperations;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.wire.admin.AdminOperation;

/**
 * A move for each administrative operation, which includes those of KMIP, and for each {@link KeyAction}. The table in docs/spec/admin.md
 * says who may call each. Sometimes a caller without that right tries it.
 */
final class AdminMoves {
    private static final Map<String, String> CALLERS = Folders.text(Path.of("../docs/spec/admin.md"))
            .lines()
            .filter(line -> line.matches("\\| `\\w+\\.\\w+` \\|.*"))
            .map(Tables::cells)
            .collect(Collectors.toMap(cells -> cells.get(1).replace("`", ""), cells -> cells.get(cells.size() - 2)));

    private static final List<String> USES = List.of("sign", "encrypt", "decrypt", "unwrap", "derive", "decapsulate");

    private AdminMoves() {}

    static List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (AdminOperation operation : AdminOperation.all()) {
            Move.Player player = callers(operation).equals("credential") ? Move.Player.CLIENT : Move.Player.OPERATOR;
            moves.add(move(operation.name(), player, operation, Optional.empty()));
        }
        for (Class<?> action : KeyAction.class.getPermittedSubclasses()) {
            moves.add(move(
                    nameOf(action),
                    Move.Player.CLIENT,
                    AdminOperation.named("clientKeys.perform"),
                    Optional.of(action)));
        }
        return moves;
    }

    static String nameOf(Class<?> action) {
        return "action." + action.getSimpleName();
    }

    private static String callers(AdminOperation operation) {
        return requireNonNull(CALLERS.get(operation.name()), operation.name() + " is not in docs/spec/admin.md");
    }

    private static Move move(String name, Move.Player player, AdminOperation operation, Optional<Class<?>> action) {
        return new Move(name, player, (world, dice) -> {
            String callers = callers(operation);
            boolean isEntitled = callers.equals("credential") || dice.chance("entitled", 90);
            Account account = !isEntitled
                    ? Account.PROGRAM
                    : callers.equals("credential")
                            ? Account.SERVICE
                            : callers.matches("(SO and )?owner") ? Account.ROOT : Account.OPERATOR;
            long role = isEntitled && callers.startsWith("SO") ? Cku.CKU_SO : Cku.CKU_USER;
            AdminArguments arguments =
                    new AdminArguments(world, dice, operation, action, () -> world.node.client(account, role));
            Outcome outcome = world.insiders.attempt(() -> call(world, account, operation, arguments), dice);
            if (outcome.isDone() && !isEntitled && callers.matches("SO|owner|officer|.* and .*")) {
                world.fail(Check.QUORUM, "a program does what needs more rights", name);
            }
            return outcome;
        });
    }

    private static Outcome call(World world, Account account, AdminOperation operation, AdminArguments arguments) {
        Object[] values = arguments.values();
        world.say(account + " calls " + operation.name() + arguments);
        Inventory before = world.token;
        List<Object> results = new ArrayList<>();
        Outcome outcome = world.act(() -> {
            Object group = arguments.client().admin.group(operation.name().split("\\.", -1)[0]);
            results.addAll(world.insiders.results.add(Optional.ofNullable(
                    Records.unwrapped(() -> operation.method().invoke(group, values)))));
            return results.stream()
                    .flatMap(result -> unfinished(result).stream())
                    .findFirst()
                    .orElseGet(() -> account == Account.SERVICE && changesState(operation, values)
                            ? saveStop(arguments.client())
                            : Outcome.DONE);
        });
        for (Object result : results) {
            // A certificate that exists is returned without a new signature.
            if (result instanceof CallResult call
                    && USES.contains(call.operation().toString())
                    && !call.algorithm().equals(KeyAction.CertifyOpenPgp.RESULT)) {
                checkCall(world, call, values, before.named(arguments.keyName()));
            }
        }
        if (outcome.isDone()) {
            checkUseById(world, account, operation.name(), values, before);
        }
        return outcome;
    }

    private static boolean changesState(AdminOperation operation, Object[] values) {
        return operation.name().matches("kmip.changeState|overview.suspendKey")
                || Stream.of(values)
                        .anyMatch(value -> value instanceof KeyRequest request
                                && request.action() instanceof KeyAction.ChangeState);
    }

    /** The core does not wait until a place has a stop. The service asks it to, and passes its warning on. */
    private static Outcome saveStop(Client service) {
        return new Outcome(
                Outcome.Kind.DONE, service.admin.store().saveChanges().orElse("the stop is saved"));
    }

    /** Some operations say in their result that they have to wait. */
    private static Optional<Outcome> unfinished(Object result) {
        if (result instanceof ServiceOperations.Waiting waiting) {
            return Optional.of(Outcome.waiting(waiting.request()));
        }
        if (result instanceof ChangeOperations.TaskOutcome task) {
            return unfinished(task.outcome());
        }
        if (result instanceof ChangeOperations.Outcome change && change.status() == ChangeOperations.Status.PENDING) {
            return change.request().map(Outcome::waiting);
        }
        return Optional.empty();
    }

    /** A kept result can be fetched many times, and is one use. */
    private static void checkCall(World world, CallResult call, Object[] values, List<Key> versions) {
        Map<UUID, QuorumCheck.Use> waiting = world.insiders.results.waiting;
        if (values[1] instanceof UUID id) {
            Optional.ofNullable(call.waiting().isEmpty() ? waiting.remove(id) : null)
                    .flatMap(use -> Optional.ofNullable(
                                    world.token.keys().get(use.key().id()))
                            .map(key -> new QuorumCheck.Use(key, use.operation(), use.account(), "", "")))
                    .ifPresent(world.quorum::used);
            return;
        }
        List<Key> used =
                versions.stream().filter(key -> key.version() == call.version()).toList();
        // A key pair encrypts with its public half.
        if (used.size() == 1
                && (call.operation() != ClientOperations.Right.ENCRYPT
                        || used.get(0).objectClass() == Cko.CKO_SECRET_KEY)) {
            QuorumCheck.Use use =
                    new QuorumCheck.Use(used.get(0), call.operation().toString(), Account.SERVICE, "", "");
            if (call.waiting().isPresent()) {
                waiting.put(call.waiting().get().call(), use);
            } else {
                waiting.clear();
                world.quorum.used(use);
            }
        }
    }

    private static void checkUseById(World world, Account account, String name, Object[] values, Inventory before) {
        String operation = switch (name) {
            case "kmip.fetch" -> "fetch";
            case "kmip.encrypt" -> "encrypt";
            case "kmip.decrypt" -> "decrypt";
            case "named.signFiles", "authorities.sign" -> "sign";
            default -> "";
        };
        if (!operation.isEmpty()) {
            Optional.ofNullable(before.keys().get((UUID) values[1]))
                    .filter(key -> !operation.equals("encrypt") || key.objectClass() == Cko.CKO_SECRET_KEY)
                    .ifPresent(key -> world.quorum.used(new QuorumCheck.Use(key, operation, account, "", "")));
        }
    }
}
