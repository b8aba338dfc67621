// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.entry.EntryKind;

/** Restores a backup on a new machine as an operator does, and reads the result. */
final class Restores {
    /** The entries that a restore writes anew, because it ends all requests and kept signatures. */
    private static final Set<EntryKind> REWRITTEN =
            EnumSet.of(EntryKind.REQUEST, EntryKind.KEPT_SIGNATURE, EntryKind.ENTRY_DIGEST);

    private static final String TIME_OF_RESTORE = EntryKind.LASTING_ROW.entryName("restored");

    private Restores() {}

    /** Runs the restore, and again with each option that a refusal offers. The text has all answers. */
    static Outcome restore(World world, Site machine, String source) {
        StringBuilder said = new StringBuilder();
        String log = "";
        String lastGood = "";
        for (Set<String> tried = new HashSet<>(); ; ) {
            String line = "backup restore " + source + log + lastGood;
            tried.add(log + lastGood);
            Outcome outcome = machine.first().commandAlone(line);
            world.say("a new machine runs `" + line + "`: " + outcome);
            said.append(outcome.text());
            lastGood = outcome.text().contains("--last-good") ? " --last-good" : lastGood;
            log = outcome.text().contains("--log") ? chooseLog(world, outcome.text()) : log;
            if (outcome.isDone() || tried.contains(log + lastGood)) {
                return new Outcome(outcome.kind(), said.toString());
            }
        }
    }

    /** The operator knows which chains production has written, and takes the newest that is offered, or else its log. */
    private static String chooseLog(World world, String refusal) {
        List<String> own = Stream.concat(world.replaced.stream(), Stream.of(world.site))
                .flatMap(site -> world.place.chainsOf(site).stream())
                .toList();
        boolean offersChains = own.stream().anyMatch(chain -> refusal.contains("--log " + chain));
        return own.stream()
                .map(chain -> offersChains ? chain : BackupDisk.chainOf(chain))
                .filter(name -> refusal.contains(offersChains ? "--log " + name : name))
                .reduce((older, newer) -> newer)
                .map(name -> " --log " + name)
                .orElse("");
    }

    static Optional<Inventory> contents(World world, Site machine, Outcome restored) {
        return contents(world, machine, restored, "restore");
    }

    /** Reads the store that a command has made. */
    static Optional<Inventory> contents(World world, Site machine, Outcome restored, String command) {
        if (!restored.isDone()) {
            return Optional.empty();
        }
        try {
            return Optional.of(isolated(
                    machine,
                    node -> node.runtime().store().read(tx -> tx.tokens().isEmpty())
                            ? Inventory.EMPTY
                            : Inventory.read(node, Inventory.EMPTY)));
        } catch (HsmException e) {
            if (e.fault() == Fault.PIN_LOCKED) {
                return Optional.empty();
            }
            if (e.fault() == Fault.USER_PIN_NOT_INITIALIZED) {
                return Optional.of(Inventory.EMPTY);
            }

            world.fail(
                    Check.KEYS,
                    "a " + command + " succeeds, but its token cannot be read",
                    e + (world.token.policy().isPresent() ? "" : ", without a policy"));
            return Optional.empty();
        }
    }

    /** The names of the entries that decide what is allowed, and that differ between production and a restored token. */
    static List<String> differingEntries(World world, Site machine) {
        UUID token = world.node.user(Account.ROOT).inside().token();
        Map<String, ByteBuffer> own = decidingEntries(world.node, token);
        Map<String, ByteBuffer> restored = isolated(machine, node -> decidingEntries(node, token));
        return Stream.concat(own.keySet().stream(), restored.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(own.get(name), restored.get(name)))
                .toList();
    }

    private static Map<String, ByteBuffer> decidingEntries(Daemon node, UUID token) {
        return node.runtime()
                .store()
                .read(tx -> tx.entryNames(token).stream()
                        .filter(name -> !name.equals(TIME_OF_RESTORE))
                        .filter(name -> EntryKind.of(token, name)
                                .filter(Restores::mustBeEqual)
                                .isPresent())
                        .collect(Collectors.toMap(
                                name -> name,
                                name -> ByteBuffer.wrap(tx.entry(token, name).orElseThrow()))));
    }

    private static boolean mustBeEqual(EntryKind kind) {
        return (kind.trust() == EntryKind.Trust.DECIDES || kind.trust() == EntryKind.Trust.IN_BOOK)
                && !REWRITTEN.contains(kind);
    }

    /** Starts a machine for one reading, without letting it reach the place or the anchor. */
    private static <T> T isolated(Site machine, Function<Daemon, T> reading) {
        Map<String, String> settings = Map.copyOf(machine.settings);
        machine.settings.clear();
        try {
            machine.first().start();
            return reading.apply(machine.first());
        } finally {
            machine.stop();
            machine.settings.putAll(settings);
        }
    }
}
