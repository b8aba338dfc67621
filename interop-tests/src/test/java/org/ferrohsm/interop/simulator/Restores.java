// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Restores a backup on a new machine as an operator does, and reads the result. */
final class Restores {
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

    /** Reads the store that a command has made, without letting it reach the place or the anchor. */
    static Optional<Inventory> contents(World world, Site machine, Outcome restored, String command) {
        if (!restored.isDone()) {
            return Optional.empty();
        }
        Map<String, String> settings = Map.copyOf(machine.settings);
        machine.settings.clear();
        try {
            machine.first().start();
            boolean hasToken =
                    machine.first().runtime().store().read(tx -> !tx.tokens().isEmpty());
            return Optional.of(hasToken ? Inventory.read(machine.first(), Inventory.EMPTY) : Inventory.EMPTY);
        } catch (HsmException e) {
            if (e.fault() == Fault.PIN_LOCKED) {
                return Optional.empty();
            }
            if (e.fault() == Fault.USER_PIN_NOT_INITIALIZED) {
                return Optional.of(Inventory.EMPTY);
            }
            world.fail(Check.KEYS, "a " + command + " succeeds, but its token cannot be read", e.toString());
            return Optional.empty();
        } finally {
            machine.stop();
            machine.settings.putAll(settings);
        }
    }
}
