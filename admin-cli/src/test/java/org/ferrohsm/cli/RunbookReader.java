// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.ExitCode;

/**
 * An operator who follows the numbered steps of a runbook, runs the commands that are printed there, and keeps nothing but what a step
 * says to keep.
 */
final class RunbookReader {
    private static final Path RUNBOOKS = Path.of("../docs/runbooks");
    private static final Pattern COMMAND = Pattern.compile("`ferrohsm ((?!daemon)[^`]+)`");
    private static final Pattern FOLLOW = Pattern.compile("[Ff]ollow (?:the )?\\[[^]]+]\\(([\\w.-]*)#([\\w-]+)\\)");
    private static final Pattern STEP = Pattern.compile("(\\d+\\.|\\| \\d+ \\|) .*");
    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36})");
    private static final Pattern NAMED_FILE = Pattern.compile("/\\S+\\.(key|conf)\\b");

    private final Operator operator;
    private final Path safe;
    private final Map<String, Runnable> deeds = new LinkedHashMap<>();
    private final Map<String, String> words = new HashMap<>();
    private final Map<String, String> answers = new LinkedHashMap<>();
    private List<String> shares = List.of();
    private String row = "";
    private String printed = "";
    private String previous = "";
    private int files;

    /** Copies and the newest backup go to the folder {@code safe}. */
    RunbookReader(Operator operator, Path safe) {
        this.operator = operator;
        this.safe = safe;
        words.put("FILE", safe.resolve("newest.backup").toString());
        words.put("checkpoint.keys", safe.resolve("checkpoint.keys").toString());
        when("Copy the files", this::copyNamedFiles);
        when("copies the seal key", this::copyNamedFiles);
        when("Put the files", this::putFilesBack);
        when("Move the old store", this::moveStoreAway);
        answers("seal (remove|rotate-root)", "--yes");
        answers("token init", "--yes --so-pin env:SO_PIN --pin env:PIN");
    }

    /** Somebody at a new machine, who has the safe and the newest shares. */
    RunbookReader at(Operator elsewhere) {
        RunbookReader other = new RunbookReader(elsewhere, safe);
        other.shares = shares;
        return other;
    }

    /** Fills in a placeholder of the pages. */
    void means(String placeholder, String word) {
        words.put(placeholder, word);
    }

    /** Gives options to the commands that begin with a pattern, in place of what a person would type. */
    void answers(String pattern, String options) {
        answers.put("(" + pattern + ").*", options);
    }

    /** Runs the last command again, after approving the request that it has opened. */
    void approvesAndRepeats(String options) {
        String asking = previous;
        runs("approval approve ID " + options);
        assertEquals(0, runs(asking).code());
    }

    void losesShares() {
        shares = List.of();
    }

    /** What to do at a step that has this phrase, before its commands. */
    void when(String phrase, Runnable deed) {
        deeds.put(phrase, deed);
    }

    /** Chooses the row of the table that says how to replace a seal. */
    void replaces(String kind, String name) {
        row = "| " + kind;
        words.put("OLD", name);
        words.put("NEW", "successor");
    }

    void follow(String page, String anchor) {
        List<String> section = section(page, anchor);
        List<String> steps = section.stream().filter(STEP.asMatchPredicate()).toList();
        assertFalse(steps.isEmpty(), page + " has no steps under " + anchor);
        for (String step : steps) {
            deeds.forEach((phrase, deed) -> {
                if (step.contains(phrase)) {
                    deed.run();
                }
            });
            FOLLOW.matcher(step)
                    .results()
                    .forEach(link -> follow(link.group(1).isEmpty() ? page : link.group(1), link.group(2)));
            String text = step.contains("the table")
                    ? section.stream()
                            .filter(line -> line.startsWith(row))
                            .findFirst()
                            .orElseThrow()
                    : step;
            COMMAND.matcher(applicable(text)).results().forEach(command -> runs(command.group(1)));
            if (step.contains("[Make a backup]")) {
                runs("backup create FILE");
            }
        }
    }

    private String applicable(String step) {
        boolean usesAnchors =
                io(() -> Files.readString(operator.configuration())).contains("audit.anchors");
        return usesAnchors ? step : step.replaceAll("If you use anchors,[^.]*", "");
    }

    /** Runs a command with the page's placeholders filled in, and with the shares if there are any. It must succeed, unless the test has given {@code ID} a meaning: then that stands for the request that it opens. */
    Operator.Outcome runs(String command) {
        String[] parts = command.split(" > ", -1);
        List<String> line = new ArrayList<>();
        List<String> newShares = new ArrayList<>();
        for (String word : parts[0].split(" ", -1)) {
            if (word.matches("[ABC]")) {
                newShares.add(safe.resolve("share-" + files++).toString());
                line.add(newShares.get(newShares.size() - 1));
            } else {
                line.add(words.getOrDefault(word, word.replace("'", "")));
            }
        }
        shares.stream().limit(2).forEach(share -> line.addAll(List.of("--secret", "file:" + share)));
        answers.forEach((pattern, options) -> {
            if (command.matches(pattern)) {
                line.addAll(List.of(options.split(" ", -1)));
            }
        });
        if (command.startsWith("backup create")) {
            io(() -> Files.deleteIfExists(Path.of(words.get("FILE"))));
        }
        Operator.Outcome outcome = operator.runs(line.toArray(String[]::new));
        Matcher request = REQUEST.matcher(outcome.err());
        if (outcome.code() == ExitCode.APPROVAL_NEEDED.code() && words.containsKey("ID") && request.find()) {
            words.put("ID", request.group(1));
        } else if (command.equals("doctor") && outcome.code() == ExitCode.PROBLEMS.code()) {
            // A store in a test's own process protects no key. Any other error counts.
            assertEquals(
                    List.of(),
                    outcome.out()
                            .lines()
                            .filter(text -> text.startsWith("ERROR") && !text.matches("ERROR +slot:\\d+ protection .*"))
                            .toList());
        } else {
            assertEquals(0, outcome.code(), command + ": " + outcome.out() + outcome.err());
        }
        previous = command;
        if (parts.length > 1) {
            io(() -> Files.writeString(Path.of(words.get(parts[1])), outcome.out()));
        }
        if (command.matches("seal (init|add|rotate|remove) .*|(backup create|token init) .*")) {
            printed = outcome.out() + outcome.err();
        }
        shares = newShares.isEmpty() ? shares : newShares;
        return outcome;
    }

    /** Replaces the safe's copies by the files that the last change of seals or backup has named. */
    private void copyNamedFiles() {
        Path copies = safe.resolve("copies");
        filesBelow(copies).forEach(file -> io(() -> Files.deleteIfExists(file)));
        NAMED_FILE
                .matcher(printed)
                .results()
                .map(name -> Path.of(name.group()))
                .distinct()
                .forEach(file -> copy(file, operator.folder(), copies));
    }

    private void putFilesBack() {
        Path copies = safe.resolve("copies");
        filesBelow(copies).forEach(file -> copy(file, copies, operator.folder()));
    }

    private void moveStoreAway() {
        Path old = operator.folder().resolve("old-" + files++);
        for (String suffix : List.of("", "-wal", "-shm", "-rev")) {
            Path part = Path.of(operator.database() + suffix);
            if (Files.exists(part)) {
                copy(part, operator.folder(), old);
                io(() -> Files.deleteIfExists(part));
            }
        }
    }

    private static void copy(Path file, Path from, Path to) {
        Path target = to.resolve(from.relativize(file));
        io(() -> Files.createDirectories(target.getParent()));
        io(() -> Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES));
    }

    private static List<Path> filesBelow(Path folder) {
        return io(() -> {
            try (Stream<Path> all = Files.walk(Files.createDirectories(folder))) {
                return all.filter(Files::isRegularFile).toList();
            }
        });
    }

    private static List<String> section(String page, String anchor) {
        return io(() -> Files.readAllLines(RUNBOOKS.resolve(page))).stream()
                .dropWhile(line -> !line.replace(' ', '-').equalsIgnoreCase("##-" + anchor))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .toList();
    }

    private interface FileWork<T> {
        T run() throws IOException;
    }

    private static <T> T io(FileWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
