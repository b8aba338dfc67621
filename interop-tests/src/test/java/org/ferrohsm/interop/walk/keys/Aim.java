// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.interop.walk.Answer;
import org.jspecify.annotations.Nullable;

/** A step with its arguments, which are chosen once from the token as it was before. */
final class Aim {
    final Doors doors;
    final Move move;
    final String name;
    final String other;
    final int pick;
    final Snapshot before;

    private final Model model;
    private final List<Item> candidates;
    private @Nullable KeyPair pair;
    private @Nullable List<Certificate> chain;

    Aim(Doors doors, Model model, Snapshot before, Step step) {
        this.doors = doors;
        this.model = model;
        this.before = before;
        move = step.move();
        name = step.name();
        other = Step.NAMES.get(1 - Step.NAMES.indexOf(name));
        pick = step.pick();
        candidates = switch (move.scope()) {
            case ONE ->
                before.versions(name).stream().filter(move.effect()::fits).toList();
            case CURRENT -> before.labelled(name).size() == 1 ? before.labelled(name) : List.of();
            case OLDER -> before.visible(name).size() > 1 ? before.visible(name) : List.of();
            case VISIBLE -> before.visible(name);
            case ALL, NONE -> before.versions(name);
        };
    }

    boolean applies() {
        return (move.scope() == Move.Scope.NONE || !candidates.isEmpty())
                && move.applies().test(this);
    }

    /** The version that the step is about; pick 0 is the oldest. */
    Item key() {
        return candidates.get(pick % candidates.size());
    }

    long number() {
        return model.number(key());
    }

    long newest() {
        return candidates.stream().mapToLong(model::number).max().orElseThrow();
    }

    /** Whether the call names this version. A whole name includes what a second writer has added since. */
    boolean names(Item key) {
        boolean ofName = key.name().equals(name);
        return switch (move.scope()) {
            case NONE -> false;
            case ONE, CURRENT -> key.uid().equals(key().uid());
            case OLDER -> ofName && key.isVisible() && model.number(key) < newest();
            case VISIBLE -> ofName && key.isVisible();
            case ALL -> ofName;
        };
    }

    boolean isFree(String label) {
        return before.where(item -> item.name().equals(label)).isEmpty();
    }

    String tag() {
        return doors.policy == Policy.NONE ? "" : Policy.TAGS.get(pick % Policy.TAGS.size());
    }

    String tagOption() {
        return tag().isEmpty() ? "" : " --tags " + tag();
    }

    String tagField() {
        return tag().isEmpty() ? "'tags': []" : "'tags': ['" + tag() + "']";
    }

    /** A key from outside the token. */
    KeyPair pair() {
        if (pair == null) {
            pair = Authority.newPair();
        }
        return pair;
    }

    /** A chain for the key that is added, or else for the step's version. */
    List<Certificate> chain() {
        if (chain == null) {
            chain = Authority.chain(move.effect().adds() ? pair().getPublic() : Authority.publicKey(key()), pick);
        }
        return chain;
    }

    /** Has the other name's self-signed key issue the step's chain, and returns whether it could. */
    boolean isIssuedByOther() {
        List<Certificate> own = before.labelled(other).stream()
                .flatMap(ca -> model.chain(ca).stream())
                .toList();
        if (own.size() == 1) {
            new CommandDoor(doors.site.node, doors.kind)
                    .issue(name, other)
                    .ifPresent(leaf -> chain = List.of(leaf, own.get(0)));
        }
        return chain != null;
    }

    /** The chain, if the move has used one. */
    Optional<List<Certificate>> givenChain() {
        return Optional.ofNullable(chain);
    }

    Path file(String fileName, String content) {
        return doors.site.node.write(fileName, content.getBytes(UTF_8));
    }

    Answer command(String line, Object... values) {
        return doors.site.node.asUser(line, values);
    }

    /** Lets everything become due, for half of the picks. */
    Aim later() {
        if (pick % 2 == 0) {
            doors.site.pass(Policy.PERIOD.plusMinutes(1));
        }
        return this;
    }
}
