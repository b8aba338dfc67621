// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A store with its nodes, which share their seals: production, a copy of it, or a machine for a restore. */
final class Site implements AutoCloseable {
    final Path home;
    final Database database;
    final List<Daemon> nodes;

    /** A change takes effect at a node's next start. */
    final Map<String, String> settings;

    Site(World world, boolean isPostgres, int size) {
        home = Folders.create(world.newPath("site"));
        database = new Database(isPostgres, home);
        settings = world.setup.settings(world.place.volume.folder, world.anchorFile());
        nodes = IntStream.range(0, size)
                .mapToObj(i -> new Daemon(world, this, home.getFileName() + "-" + i))
                .toList();
    }

    Daemon first() {
        return nodes.get(0);
    }

    Daemon anyNode(Dice dice) {
        return nodes.get(dice.below("node", 6) % nodes.size());
    }

    Path seals() {
        return home.resolve(".config/ferrohsm");
    }

    String configuration(String node) {
        return """
                store = %s
                mode = embedded
                node = %s
                node.folder = %s
                audit.key.folder = %s
                daemon.allow = @programs
                daemon.officers = @operators
                daemon.officers.first-policy = false
                """.formatted(database.url, node, home.resolve(node), verificationKeys())
                + settings.entrySet().stream().map(setting -> setting + "\n").collect(joining());
    }

    /** Starts the nodes that are down, and gives a new log's verification key to the auditor. */
    Outcome start() {
        List<Outcome> failures =
                nodes.stream().map(Daemon::start).filter(each -> !each.isDone()).toList();
        Folders.files(verificationKeys()).forEach(Folders::delete);
        return failures.isEmpty() ? Outcome.DONE : failures.get(0);
    }

    void stop() {
        nodes.forEach(Daemon::stop);
    }

    void kill() {
        nodes.forEach(Daemon::kill);
    }

    Outcome restart() {
        stop();
        return start();
    }

    private Path verificationKeys() {
        return home.resolve("auditor");
    }

    @Override
    public void close() {
        kill();
        database.close();
    }
}
