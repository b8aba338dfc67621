// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** One store on its way through the {@link Step}s, and everything that has been acknowledged in it. */
final class Scenario {
    private static final Pattern ENTRY = Pattern.compile("(\\w[^=,]*)=([^,}]*)");

    final Path home;
    final Trigger trigger;

    private final Deque<Step> steps = new ArrayDeque<>(List.of(Step.values()));
    private final List<String> stores;
    private final List<String> history = new ArrayList<>();
    private Map<String, String> expected = Map.of();
    private boolean acknowledged;
    private boolean unfinished;
    private long signatures;

    /** The keys that single threads of this step have acknowledged. */
    private final List<String> made = new ArrayList<>();

    /** {@code stores} has the first store, and one more for each step that moves. */
    Scenario(Path home, String auditMode, List<String> stores) throws IOException {
        this.home = Files.createDirectory(home);
        this.trigger = new Trigger(home.resolve("trigger"), home);
        this.stores = new ArrayList<>(stores);
        Files.writeString(
                home.resolve("conf"),
                "mode = embedded\npin.argon2.lanes = 1\naudit.lease.uses = 2\naudit.mode = " + auditMode);
    }

    boolean isOver() {
        return steps.isEmpty();
    }

    Step step() {
        return steps.getFirst();
    }

    /** Performs the step undisturbed, and returns how many calls it could have been interrupted at. */
    int complete(WorkerProcess worker) throws Exception {
        require(worker, "prepare", 0);
        trigger.reset();
        require(worker, "perform", 0);
        advance();
        return trigger.reset();
    }

    void repeatInterrupted(WorkerProcess worker) throws Exception {
        if (unfinished) {
            complete(worker);
        }
    }

    void advanceTo(Step wanted, WorkerProcess worker) throws Exception {
        while (step() != wanted) {
            complete(worker);
        }
        require(worker, "close", 0);
    }

    /** Returns the worker's reply. If the step ends before that call, the result is empty and the next step is due. */
    Optional<String> interrupt(WorkerProcess worker, Trigger armed, Trigger.Mode mode, int call) throws Exception {
        require(worker, "prepare", 0);
        history.add(step() + " " + mode + " " + call);
        unfinished = true;
        armed.arm(mode, call);
        String reply = ask(worker, "perform", 0);
        acknowledged = reply.startsWith("ok");
        if (!armed.disarm()) {
            return Optional.of(reply);
        }
        assertTrue(acknowledged, () -> this + ": " + reply);
        advance();
        return Optional.empty();
    }

    /** Takes note of what a killed worker's other threads still acknowledged. */
    void drain(WorkerProcess worker) {
        worker.replies(home).forEach(this::noteProgress);
        acknowledged |= worker.replies(home).contains("ok ");
        trigger.reset();
    }

    /** Fails unless the store is in a state that the interrupted step allows. Returns true, and goes on to the next step, if it took effect. */
    boolean check(WorkerProcess checker) throws Exception {
        Map<String, String> found = state(checker, 0);
        if (step().moves()) {
            assertTrue(
                    found.equals(Inspection.RETIRED) || matches(expected, found),
                    this + ": the original has " + found + ", not " + expected);
            String original = found.equals(Inspection.RETIRED) ? "retired" : "intact";
            found = state(checker, 1);
            found.put("original", original);
        }
        List<Map<String, String>> stages = step().stages(expected);
        int last = stages.size() - 1;
        int stage = acknowledged ? last : 0;
        while (!matches(stages.get(stage), found)) {
            assertTrue(stage++ < last, this + ": found " + found + " after " + expected);
        }
        assertTrue(found.keySet().containsAll(made), this + ": found " + found + " after " + made + " were made");
        if (step() == Step.SIGN || step() == Step.CHANGE) {
            assertTrue(
                    Long.parseLong(require(checker, "signatures", 0)) >= signatures,
                    this + ": a signature is not in the log");
        }
        if (stage == last) {
            advance(found);
        } else if (stage == 0 && !step().moves()) {
            expected = found;
        }
        return stage == last;
    }

    /** Fails unless the store holds exactly what has been acknowledged. */
    void checkAtRest(WorkerProcess checker) throws Exception {
        Map<String, String> found = state(checker, 0);
        assertTrue(matches(expected, found), this + ": found " + found + " after " + expected);
    }

    private void advance() {
        List<Map<String, String>> stages = step().stages(expected);
        advance(stages.get(stages.size() - 1));
    }

    private void advance(Map<String, String> state) {
        expected = state;
        made.clear();
        acknowledged = false;
        unfinished = false;
        if (steps.removeFirst().moves()) {
            expected.remove("original");
            stores.remove(0);
        }
    }

    private static boolean matches(Map<String, String> patterns, Map<String, String> found) {
        return patterns.size() == found.size()
                && patterns.entrySet().stream()
                        .allMatch(each -> found.getOrDefault(each.getKey(), "").matches(each.getValue()));
    }

    private Map<String, String> state(WorkerProcess checker, int store) throws Exception {
        Map<String, String> state = new TreeMap<>();
        ENTRY.matcher(require(checker, "state", store))
                .results()
                .forEach(entry -> state.put(entry.group(1), entry.group(2)));
        return state;
    }

    private String require(WorkerProcess worker, String request, int store) throws Exception {
        String reply = ask(worker, request, store);
        assertTrue(reply.startsWith("ok"), () -> this + ", " + request + ": " + reply);
        return reply.substring("ok ".length());
    }

    private String ask(WorkerProcess worker, String request, int store) throws Exception {
        worker.send(
                home.toString(),
                request,
                (isOver() ? Step.RESTORE : step()).name(),
                stores.get(store),
                isOver() ? "" : stores.get(1));
        while (true) {
            String reply = Objects.requireNonNullElse(worker.replies(home).poll(3, TimeUnit.MINUTES), "no reply");
            if (!noteProgress(reply)) {
                return reply;
            }
        }
    }

    /** Returns false for a reply that ends a request. */
    private boolean noteProgress(String reply) {
        if (reply.equals("signed")) {
            signatures++;
            return true;
        }
        return reply.startsWith("made ") && made.add(reply.substring("made ".length()));
    }

    @Override
    public String toString() {
        return home + " at " + steps.peekFirst() + " after " + history;
    }
}
