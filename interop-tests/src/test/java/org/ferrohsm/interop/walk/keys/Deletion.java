// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.store.fixture.PostgresServer;
import org.jspecify.annotations.Nullable;

/**
 * Gives a round a lasting store and a place, and loses that store. At that moment the place is moved away, so nothing that the daemon
 * does afterwards can reach it. The restore has only that place and the seal key.
 */
final class Deletion {
    private final Site site;
    private final Node node;
    private final boolean isPostgres;
    private final Path folder;

    /** By CKA_UNIQUE_ID, the keys whose suspension or revocation was acknowledged without a warning. */
    private final Set<String> stopped = new HashSet<>();

    private Snapshot acknowledged = new Snapshot(List.of());

    /** What a call that was under way may have made of that. */
    private Snapshot possible = acknowledged;

    private @Nullable UseRules uses;

    /** To be made before the round. */
    Deletion(Site site, boolean isPostgres) {
        this.site = site;
        this.node = site.node;
        this.isPostgres = isPostgres;
        this.folder = unchecked(() -> Files.createTempDirectory(node.file(""), "round"));
        node.stop();
        useNewStore("lost");
        unchecked(() -> Files.writeString(
                node.file("ferrohsm.conf"), "backup.to = " + folder.resolve("place"), StandardOpenOption.APPEND));
    }

    private void useNewStore(String name) {
        node.useStore(isPostgres ? PostgresServer.shared().newStore() : "sqlite:" + folder.resolve(name + ".db"));
    }

    static boolean stops(Move move) {
        return move.effect() == Effect.SUSPEND
                || move.effect() == Effect.COMPROMISE
                || move.name().equals("kmip-revoke");
    }

    /**
     * Returns whether the step was acknowledged.
     *
     * @param moment the store is lost just before this transaction of the step, or else as soon as it has been answered; -1 for never
     */
    boolean take(Round round, Step step, int moment) {
        AtomicBoolean wasUnderWay = new AtomicBoolean();
        Optional<Outcome> outcome = round.take(step, call -> {
            Writes.Disturbed attempt = site.writes.delaying(moment, this::lose, call);
            wasUnderWay.compareAndSet(false, attempt.write() > 0);
            if (moment >= 0 && attempt.answer().done()) {
                lose();
            }
            return attempt.answer();
        });
        if (moment >= 0) {
            lose();
        }
        uses = round.uses();
        outcome.ifPresent(call -> follow(call, wasUnderWay.get()));
        return outcome.map(Outcome::answer).filter(Answer::done).isPresent();
    }

    private void follow(Outcome call, boolean wasUnderWay) {
        possible = call.after();
        if (wasUnderWay || !call.answer().done()) {
            return;
        }
        acknowledged = call.after();
        acknowledged.where(key -> key.is(Item.ACTIVE)).forEach(key -> stopped.remove(key.uid()));
        if (stops(call.aim().move) && !call.answer().text().contains("not saved yet")) {
            call.named().stream().filter(key -> key.is(Item.ACTIVE)).forEach(key -> stopped.add(key.uid()));
        }
    }

    /** The daemon gets another place, so that the call ends without waiting. */
    private synchronized void lose() {
        if (Files.notExists(folder.resolve("left"))) {
            unchecked(() -> Files.move(folder.resolve("place"), folder.resolve("left")));
            unchecked(() -> Files.write(
                    Files.createDirectories(folder.resolve("place")).resolve(FolderPlace.MARKER), new byte[0]));
        }
    }

    /** Returns the rules that are broken. */
    List<String> restore(Kind kind) {
        node.stop();
        useNewStore("restored");
        node.run("backup restore {}", folder.resolve("left")).succeeded();
        node.start(site.clock, site.writes::around);
        List<String> broken = new ArrayList<>();
        try (RawDoor raw = new RawDoor(node, kind)) {
            Snapshot restored = raw.snapshot();
            for (Item key : acknowledged.keys()) {
                possible.find(key)
                        .flatMap(later -> check(raw, later, restored.find(key)))
                        .ifPresent(rule -> broken.add(rule + ": " + key.label()));
            }
        }
        node.run("audit verify").succeeded();
        return broken;
    }

    private Optional<String> check(RawDoor raw, Item later, Optional<Item> found) {
        if (found.filter(key -> key.value().equals(later.value())).isEmpty()) {
            return Optional.of("an acknowledged key is gone");
        }
        Item key = found.get();
        if (stopped.contains(key.uid()) && key.is(Item.ACTIVE) && !later.is(Item.ACTIVE)) {
            return Optional.of("a key that was stopped without a warning works again");
        }
        return Objects.requireNonNull(uses)
                .receipt(key)
                .filter(receipt -> key.is(Item.ACTIVE, Item.RETIRED) && !key.disabled() && !raw.opens(key, 0, receipt))
                .map(receipt -> "acknowledged data does not open");
    }
}
