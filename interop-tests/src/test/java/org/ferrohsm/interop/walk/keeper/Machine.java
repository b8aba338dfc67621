// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.jspecify.annotations.Nullable;

/** All that the keeper controls: a daemon with its store, settings and clock, and the right to append to one anchor. */
final class Machine implements AutoCloseable {
    private final Path folder;
    private final Path state;
    private final Path anchor;
    private final boolean isGit;
    private final Node node;
    private final StateFolder files;
    private final Map<String, String> settings = new TreeMap<>();
    private volatile Instant time;
    private boolean isPaused;
    private boolean isAway;
    private @Nullable Cryptoki program;
    private @Nullable Session session;
    private boolean isSigning;

    Machine(Path folder, boolean isGit, Instant time) {
        this.folder = folder;
        this.isGit = isGit;
        this.time = time;
        state = unchecked(() -> Files.createDirectories(folder.resolve("state")));
        files = new StateFolder(state);
        anchor = unchecked(() -> Files.createDirectories(folder.resolve("server")))
                .resolve("anchor");
        node = new Node(folder.resolve("home"), "sqlite:" + state.resolve("hsm.db"));
        if (isGit) {
            git(folder, "init", "-q", "--bare", "--template=", "-b", "main", anchor.toString())
                    .succeeded();
            git(anchor, "config", "receive.denyNonFastForwards", "true").succeeded();
            git(state, "init", "-q", "--template=", "-b", "main", "tree").succeeded();
        }
        try (Cryptoki cryptoki = connect()) {
            cryptoki.administration()
                    .changes()
                    .createToken("demo", Optional.empty(), TestTokens.pin(Node.SO_PIN), TestTokens.pin(Node.PIN));
        }
        session()
                .generate(
                        MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_SIGN, true)
                                .put(Cka.CKA_VALUE_LEN, 32L)
                                .build());
        unchecked(() -> Files.write(keys(), audit(AuditOperations::checkpoint).keys()));
    }

    Path keys() {
        return folder.resolve("keys");
    }

    Instant time() {
        return time;
    }

    /** Programs are ended before the clock goes back. */
    void setClock(Instant to) {
        if (to.isBefore(time)) {
            close();
        }
        time = to;
    }

    void set(String setting, Object value) {
        close();
        settings.put(setting, value.toString());
    }

    /** Takes the anchor, or for git its server, out of the configuration. */
    void pause(boolean paused) {
        if (paused != isPaused) {
            close();
            isPaused = paused;
        }
    }

    boolean isPaused() {
        return isPaused;
    }

    void cutOff(boolean away) {
        if (away != isAway) {
            Path here = folder.resolve("server");
            Path there = folder.resolve("away");
            unchecked(() -> away ? Files.move(here, there) : Files.move(there, here));
            isAway = away;
        }
    }

    boolean isCutOff() {
        return isAway;
    }

    Answer run(String line, Object... values) {
        start();
        return node.run(line, values);
    }

    private Cryptoki connect() {
        start();
        return node.connect();
    }

    /** What the `audit` commands call, without the time that they take to start. */
    <T> T audit(Function<AuditOperations, T> call) {
        try (Cryptoki cryptoki = connect()) {
            return call.apply(cryptoki.administration().audit());
        }
    }

    private void start() {
        if (!node.isRunning()) {
            start(isPaused);
        }
    }

    /** A daemon that the anchor stops is started again without it. */
    private void start(boolean withoutAnchor) {
        node.useStore(node.store());
        if (withoutAnchor) {
            files.forgetContradiction();
        }
        Map<String, String> all = new TreeMap<>(settings);
        if (isGit) {
            all.put("audit.anchors", "git:" + state.resolve("tree"));
        }
        if (!withoutAnchor) {
            all.put(isGit ? "audit.anchor.git.remote" : "audit.anchors", (isGit ? "" : "file:") + anchor);
        }
        all.forEach((name, value) -> append(node.file("ferrohsm.conf"), name + " = " + value + "\n"));
        node.start(new Wall(), UnaryOperator.identity());
        if (!withoutAnchor && node.runtime().auditLog().hold().stopsAll()) {
            node.stop();
            start(true);
        }
    }

    private static boolean isContradicted(HsmException refusal) {
        return String.valueOf(refusal.getMessage()).contains("an older copy");
    }

    /** A daemon that the anchor has stopped meanwhile is started again without it. */
    private void despiteAnchor(Runnable use) {
        try {
            use.run();
        } catch (HsmException refusal) {
            if (!isContradicted(refusal)) {
                throw refusal;
            }
            close();
            start(true);
            use.run();
        }
    }

    /** One program with one session, which lasts as long as the daemon. */
    private Session session() {
        start();
        if (session == null) {
            program = node.connect();
            session = program.open(0);
            session.login(TestTokens.pin(Node.PIN));
        }
        return session;
    }

    void beginSignature() {
        despiteAnchor(this::begin);
    }

    private void begin() {
        if (!isSigning) {
            long key = session()
                    .search(Template.builder()
                            .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                            .build())[0];
            session().signInit(MechanismCall.of(Ckm.CKM_SHA256_HMAC), key);
            session().signUpdate(new byte[32]);
            isSigning = true;
        }
    }

    void sign() {
        despiteAnchor(() -> {
            begin();
            session().signFinal();
        });
        isSigning = false;
    }

    void logIn(int times) {
        try (Cryptoki other = connect()) {
            Session brief = other.open(0);
            for (int i = 0; i < times; i++) {
                brief.login(TestTokens.pin(Node.PIN));
                brief.logout();
            }
        }
    }

    /** Whether the anchor that the auditor reads has a checkpoint of the whole log now. */
    boolean anchor() {
        return deliver() && !isPaused;
    }

    private boolean deliver() {
        List<AuditOperations.AnchorStatus> anchors = audit(AuditOperations::anchor);
        return !anchors.isEmpty()
                && anchors.stream()
                        .allMatch(each -> each.pending() == 0 && each.problem().isEmpty());
    }

    /** Sends the newest checkpoint without the product's checks. For git, {@code way} selects among the pushes that the server takes. */
    boolean anchorByHand(int way) {
        if (isAway) {
            return false;
        }
        if (!isGit) {
            append(anchor, audit(AuditOperations::checkpoint).note() + "\n");
            return true;
        }
        boolean wasPaused = isPaused;
        pause(true);
        boolean isCommitted = deliver();
        close();
        pause(wasPaused);
        Path tree = state.resolve("tree");
        String server = anchor.toString();
        if (way % 3 == 0) {
            return git(tree, "push", "-q", server, "HEAD:refs/heads/other-" + way)
                            .done()
                    && isCommitted;
        }
        git(tree, "pull", "-q", "--no-rebase", "--no-edit", way % 3 == 1 ? "-sours" : "-Xours", server, "main");
        return git(tree, "push", "-q", server, "HEAD").done() && isCommitted;
    }

    /** What the auditor fetches. */
    Path fetchAnchor(Path to) {
        if (isGit) {
            git(folder, "clone", "-q", "--template=", anchor.toString(), to.toString())
                    .succeeded();
            return to;
        }
        return unchecked(() -> Files.copy(anchor, to));
    }

    /** As of a virtual machine: the daemon goes on. */
    void snapshot(int number) {
        files.copyTo(folder.resolve("snapshot-" + number));
    }

    void putBack(int number) {
        close();
        files.replaceWith(folder.resolve("snapshot-" + number));
    }

    private static void append(Path file, String text) {
        unchecked(() -> Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    private static Answer git(Path where, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("git", "-C", where.toString(), "-c", "user.name=keeper", "-c", "user.email=keeper@localhost"));
        command.addAll(List.of(arguments));
        return unchecked(() -> {
            Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(git.getInputStream().readAllBytes(), UTF_8);
            return new Answer(git.waitFor() == 0, git.exitValue(), said, said);
        });
    }

    /** Ends the daemon, which the next command starts again. */
    @Override
    public void close() {
        if (program != null) {
            program.close();
        }
        program = null;
        session = null;
        isSigning = false;
        node.stop();
    }

    private final class Wall extends Clock {
        @Override
        public Instant instant() {
            return time;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }
}
