// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.store.fixture.PostgresServer;
import org.jspecify.annotations.Nullable;

/** Takes the steps of a walk. Backs up after every change to the token, but after other steps only when a command says so. */
final class Operator implements AutoCloseable {
    private static final int MOST_SEALS = 4;

    private final Installation site;

    /** The store from which the present one was copied. */
    private @Nullable String original;

    private boolean rotating;
    private int turn;

    Operator(Path folder) {
        site = new Installation(folder);
    }

    /** Creates the store. Its first seal is {@code default}, {@code file}, {@code passphrase} or {@code shares}. */
    void begin(String firstSeal) {
        Node node = site.newMachine(site.newStore(false), List.of());
        site.nodes.add(node);
        if (firstSeal.equals(Seal.DEFAULT.name())) {
            site.seals.add(Seal.DEFAULT);
        } else {
            BrokenRule.unlessDone("a store cannot be created", newSeal(node, "init", site.newName(firstSeal)));
        }
        site.bringUp(node, site.seals);
        node.asOfficer("token init --label walk --pin env:PIN").succeeded();
        node.asOfficer("client add app --owner owner --allow encrypt --keys *").succeeded();
        site.contents.replaceCredential(node);
        site.contents.generate(node).succeeded();
        site.backUp(node, List.of());
    }

    /** Whether the step applied. */
    boolean take(Move.Step step) {
        Optional<Answer> answer = make(step.move(), site.nodes.get(step.pick() % site.nodes.size()), step.pick());
        if (answer.isPresent()) {
            BrokenRule.unlessDone("a step was refused", answer.get());
            site.check(turn++);
        }
        return answer.isPresent();
    }

    private Optional<Answer> make(Move move, Node node, int pick) {
        return switch (move) {
            case GENERATE -> backedUp(node, Optional.of(site.contents.generate(node)));
            case ROTATE_KEY -> backedUp(node, site.contents.apply(node, "rotate", pick));
            case COMPROMISE -> backedUp(node, site.contents.apply(node, "compromise", pick));
            case DESTROY -> backedUp(node, site.contents.apply(node, "destroy", pick));
            case CHANGE_PIN -> backedUp(node, Optional.of(site.contents.changePin(node)));
            case REVOKE -> backedUp(node, Optional.of(site.contents.replaceCredential(node)));
            case ADD_FILE -> addSeal(node, "file");
            case ADD_PASSPHRASE -> addSeal(node, "passphrase");
            case ADD_SHARES -> addSeal(node, "shares");
            case ROTATE_SEAL -> Optional.of(rotateSeal(node, site.seals.get(pick % site.seals.size())));
            case REMOVE_SEAL -> removeSeal(node, site.seals.get(pick % site.seals.size()));
            case ROTATE_ROOT -> Optional.of(rotateRoot(node));
            case INTERRUPT_ROOT -> rotating ? Optional.empty() : backedUp(node, Optional.of(interruptRoot(node)));
            case PRUNE -> Optional.of(prune(node, List.of()));
            case OFFLINE -> Optional.of(offline(node));
            case RESTART -> Optional.of(stop(node));
            case JOIN -> Optional.of(join(node));
            case COPY_TO_SQLITE -> Optional.of(copy(node, site.newStore(false)));
            case COPY_TO_POSTGRES -> Optional.of(copy(node, site.newStore(true)));
            case LOSE -> Optional.of(lose(node, site.newStore(pick % 2 == 1)));
        };
    }

    private Optional<Answer> backedUp(Node node, Optional<Answer> answer) {
        answer.ifPresent(any -> site.backUp(node, List.of()));
        return answer;
    }

    private Optional<Answer> addSeal(Node node, String type) {
        if (site.seals.size() == MOST_SEALS) {
            return Optional.empty();
        }
        Answer answer = newSeal(node, "add", site.newName(type));
        site.backUpIfTold(node, answer);
        return Optional.of(answer);
    }

    /** A seal's name begins with its type. */
    private Answer newSeal(Node node, String verb, String name) {
        String line = "seal " + verb + " " + name;
        List<Path> secrets = List.of();
        Answer answer;
        if (name.startsWith("shares")) {
            secrets = List.of(site.newFile("share"), site.newFile("share"));
            answer = site.run(
                    node,
                    List.of(),
                    line + " --threshold 2 --share {} --share {} --share {}",
                    secrets.get(0),
                    site.newFile("share"),
                    secrets.get(1));
        } else if (name.startsWith("passphrase")) {
            secrets = List.of(site.newFile("passphrase", site.newName("six random words are better ")));
            answer = site.run(node, List.of(), line + " --passphrase file:{}", secrets.get(0));
        } else {
            answer = site.run(node, List.of(), line + (verb.equals("rotate") ? "" : " --type file"));
        }
        if (answer.done()) {
            site.seals.removeIf(seal -> seal.name().equals(name));
            site.seals.add(new Seal(name, secrets));
        }
        return answer;
    }

    /** A key file is never overwritten, so it can only be rotated once it is lost. */
    private Answer rotateSeal(Node node, Seal seal) {
        site.loseKeyFile(seal);
        Answer answer = newSeal(node, "rotate", seal.name());
        if (answer.done() && site.backUpIfTold(node, answer) && seal.needsPeople()) {
            site.checkRevoked(seal);
        }
        return answer;
    }

    private Optional<Answer> removeSeal(Node node, Seal seal) {
        List<Seal> others =
                site.seals.stream().filter(other -> !other.equals(seal)).toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Answer answer = site.run(node, site.people(others), "seal remove {}", seal.name());
        if (answer.done()) {
            site.seals.remove(seal);
            if (site.backUpIfTold(node, answer)) {
                site.checkRevoked(seal);
            }
        }
        return Optional.of(answer);
    }

    private Answer rotateRoot(Node node) {
        Answer answer = site.run(node, rotating ? List.of() : site.seals, "seal rotate-root");
        rotating = false;
        site.backUpIfTold(node, answer);
        return answer;
    }

    private Answer interruptRoot(Node node) {
        String secrets = Seal.secrets(site.seals).stream()
                .map(file -> Node.unchecked(() -> Files.readString(file).strip()))
                .collect(Collectors.joining("\n"));
        rotating = true;
        try (Cryptoki daemon = node.connect()) {
            return Answer.of(() -> {
                daemon.administration().seals().rotateRoot(TestTokens.pin(secrets));
                return true;
            });
        }
    }

    private Answer prune(Node node, List<Seal> opening) {
        Path archive = site.newFile("archive");
        site.archives.add(archive);
        return site.run(node, opening, "audit prune {}", archive);
    }

    private Answer offline(Node node) {
        site.stopAll();
        Answer answer = prune(node, site.people(site.seals));
        site.backUp(node, site.people(site.seals));
        return answer;
    }

    /** The check after the step starts it again. */
    private static Answer stop(Node node) {
        node.stop();
        return new Answer(true, 0, "", "");
    }

    private Answer join(Node node) {
        if (site.nodes.size() == 1) {
            return Answer.of(() -> site.nodes.add(site.newMachine(node.store(), site.seals)));
        }
        site.nodes.remove(node);
        return stop(node);
    }

    private Answer copy(Node node, String target) {
        site.stopAll();
        Answer answer = site.run(node, List.of(), "store copy {}", target);
        if (answer.done()) {
            refused("a retired store still opens", site.run(node, site.people(site.seals), "token list"));
            refused(
                    "a retired store can be copied again",
                    site.run(node, List.of(), "store copy {}", site.newStore(false)));
            original = node.store();
            site.nodes.forEach(each -> each.useStore(target));
        }
        return answer;
    }

    private Answer lose(Node node, String replacement) {
        site.stopAll();
        String lost = node.store();
        erase(lost);
        if (original != null) {
            // It still has the keys that were destroyed since.
            node.useStore(original);
            refused(
                    "a retired store comes back when its copy is lost",
                    site.run(node, List.of(), "store copy {}", lost));
            original = null;
        }
        site.nodes.clear();
        site.archives.clear();
        site.nodes.add(site.newMachine(replacement, site.seals));
        return site.restore(site.nodes.get(0), site.seals);
    }

    private void erase(String store) {
        if (store.startsWith("sqlite:")) {
            Path folder = Path.of(store.substring("sqlite:".length())).resolveSibling("");
            Node.unchecked(() -> Files.move(folder, site.newFile("lost")));
        } else {
            PostgresServer.shared().sql("DROP SCHEMA " + PostgresServer.schema(store) + " CASCADE");
        }
    }

    private static void refused(String rule, Answer answer) {
        if (answer.done()) {
            throw new BrokenRule(rule, answer.text());
        }
    }

    @Override
    public void close() {
        site.close();
    }
}
