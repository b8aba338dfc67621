// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.OutputFormat;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.admin.ChangeOperations.MissingPerson;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Difference;

/** Tells people about each token as it is done, and programs about all of them at the end. */
final class ApplyReport {
    /** The advice that depends on what has asked for the change. */
    record Advice(String publicKeys, String afterDenial) {}

    static final Advice OF_FILE =
            new Advice("name their public keys in the file", "Change the file, or ask anew with --again.");

    private final Invocation invocation;
    private final Advice advice;
    private final List<String> results = new ArrayList<>();
    private final List<Map<String, Object>> tokens = new ArrayList<>();
    private final Set<ExitCode> codes = EnumSet.noneOf(ExitCode.class);
    private String label = "";
    private boolean isCreated;
    private Optional<String> refusal = Optional.empty();
    private List<String> shown = List.of();
    private List<String> earlierNotes = List.of();

    ApplyReport(Invocation invocation, Advice advice) {
        this.advice = advice;
        this.invocation = invocation;
    }

    boolean isForPeople() {
        return invocation.options().format() != OutputFormat.json;
    }

    void begin(String token) {
        label = token;
        refusal = Optional.empty();
        isCreated = false;
        results.clear();
        shown = List.of();
        earlierNotes = List.of();
    }

    void created(Token token, boolean hasUserPin) {
        isCreated = true;
        print(List.of("Created the token with " + token.described() + "."
                + (hasUserPin ? "" : " It has no user PIN; `ferrohsm token unlock` sets one.")));
    }

    /** Whether this run has created the present token. */
    boolean hasCreated() {
        return isCreated;
    }

    /** The token may be as the file says, and still not work on this machine. */
    void refusesClients(String problem) {
        refusal = Optional.of("Warning: " + problem + ": " + ServiceAccounts.ADVICE + ".");
    }

    /** Adds a sentence on something that the command has done, or that is left to do, to the next {@link #end}. */
    void add(String result) {
        results.add(result);
    }

    void beforeWaiting(Outcome outcome) {
        show(difference(outcome));
        print(outcome.notes());
        earlierNotes = outcome.notes();
    }

    static List<String> difference(Outcome outcome) {
        return outcome.text().stream()
                .flatMap(text -> Difference.of(ChangeText.decode(text)).stream())
                .map(Object::toString)
                .toList();
    }

    private void show(List<String> difference) {
        if (!difference.isEmpty() && !difference.equals(shown)) {
            print(List.of("Token " + label + ":"));
            print(difference.stream().map(line -> "  " + line).toList());
            shown = difference;
        }
    }

    /** {@code isMissing} says that a dry run has found no such token. */
    void end(Outcome outcome, boolean isMissing, List<String> files, Report protection) {
        List<String> notes = Stream.of(outcome.notes().stream(), files.stream(), results.stream(), refusal.stream())
                .flatMap(each -> each)
                .toList();
        List<String> missing =
                outcome.missing().stream().map(MissingPerson::person).toList();
        show(difference(outcome));
        print(notes.stream().filter(note -> !earlierNotes.contains(note)).toList());
        if (!missing.isEmpty()) {
            print(List.of(missing(outcome.missing())));
        }
        print(List.of(isMissing ? "Dry run: the token " + label + " would be created." : sentence(outcome)));
        print(lines(protection));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("token", label);
        fields.put("status", outcome.status().name().toLowerCase(Locale.ROOT));
        fields.put("new", isCreated || isMissing);
        outcome.request().ifPresent(id -> fields.put("request", id.toString()));
        fields.put("difference", difference(outcome));
        fields.put("missing", missing);
        fields.put("notes", notes);
        if (!protection.verdicts().isEmpty()) {
            fields.put("protection", protection.fields());
        }
        tokens.add(fields);
        if (outcome.status() == Status.DENIED) {
            codes.add(ExitCode.REFUSED);
        } else if (outcome.status() == Status.PENDING || !missing.isEmpty()) {
            codes.add(ExitCode.APPROVAL_NEEDED);
        }
    }

    private static List<String> lines(Report protection) {
        List<String> lines = new ArrayList<>();
        protection.verdicts().forEach(verdict -> {
            lines.add(verdict.headline());
            verdict.gaps().forEach(gap -> lines.add("  - " + gap));
        });
        lines.addAll(protection.remarks());
        return lines;
    }

    private String missing(List<MissingPerson> people) {
        return "Without a key so far: "
                + people.stream()
                        .map(each -> each.person() + (each.needsKeyFile() ? " (needs a key file)" : ""))
                        .collect(Collectors.joining(", "))
                + ". Once they have used their links, run this command on a terminal and type their fingerprints. Or "
                + advice.publicKeys() + ".";
    }

    private String sentence(Outcome outcome) {
        String request = outcome.request().map(UUID::toString).orElse("");
        return switch (outcome.status()) {
            case UNCHANGED ->
                refusal.isPresent()
                        ? "The token " + label
                                + " is as the file says, but this machine's service would refuse those clients."
                        : "Nothing to change in the token " + label + ".";
            case PLANNED -> "Dry run: the token " + label + " was not changed.";
            case INCOMPLETE -> "The change to " + label + " cannot be requested until enough people have a key.";
            case PENDING ->
                "Request " + request + " is waiting for approval: `ferrohsm approval approve " + request
                        + " --key FILE`. Then run this command again.";
            case DENIED -> "Request " + request + " for this change was denied or revoked. " + advice.afterDenial();
            case APPLIED -> "Applied the change to the token " + label + ".";
        };
    }

    private void print(List<String> lines) {
        if (isForPeople()) {
            invocation.output().statement(lines, Map.of());
            invocation.out().flush();
        }
    }

    ExitCode finish(boolean dryRun) {
        if (!isForPeople()) {
            invocation.output().statement(List.of(), Map.of("tokens", tokens));
        }
        return dryRun ? ExitCode.OK : codes.stream().findFirst().orElse(ExitCode.OK);
    }
}
