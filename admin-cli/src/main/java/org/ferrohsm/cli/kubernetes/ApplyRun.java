// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.apply.Apply;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.core.config.ServiceFolders;
import picocli.CommandLine;

/** What {@code ferrohsm apply} has done with a file of one token, in this process. */
record ApplyRun(Status.State state, List<String> report) {
    static ApplyRun of(Invocation parent, Plan plan, Folders folders) {
        StringWriter out = new StringWriter();
        // Its remarks are about files and commands of a machine, which a pod does not have.
        try (Invocation invocation = new Invocation(
                parent.surroundings(), new PrintWriter(out), new PrintWriter(Writer.nullWriter()), parent.terminal())) {
            new CommandLine(invocation.options()).parseArgs("--json");
            List<String> words = new ArrayList<>(List.of(
                    folders.tokenFile().toString(),
                    "--account=uid:" + plan.platform().serviceUser(),
                    "--so-pin=file:" + folders.pins().resolve("so-pin"),
                    "--pin=file:" + folders.pins().resolve("pin")));
            if (plan.prune()) {
                words.add("--prune");
            }
            Apply apply = new Apply(invocation);
            new CommandLine(apply).parseArgs(words.toArray(String[]::new));
            apply.call();
            invocation.out().flush();
            return read(
                    new ObjectMapper().readTree(out.toString()).path("tokens").path(0), clientsFolder(parent));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("apply has printed no JSON", e);
        }
    }

    /** Where it writes the service's files. */
    static Path clientsFolder(Invocation invocation) {
        return ServiceFolders.clients(invocation.config()::value);
    }

    private static ApplyRun read(JsonNode token, Path clients) {
        String status = token.path("status").asText();
        String request = token.path("request").asText();
        List<String> report = new ArrayList<>(List.of(
                switch (status) {
                    case "pending" ->
                        "Request " + request + " is waiting for approval. The change follows by itself afterwards.";
                    case "denied" ->
                        "Request " + request + " for this change was denied or revoked: change the values.";
                    case "incomplete" ->
                        "The change cannot be requested until enough people have a key: add theirs to the values.";
                    default -> "The token is what the values say.";
                }));
        token.path("difference").forEach(line -> report.add("  " + line.asText()));
        token.path("notes")
                .valueStream()
                .map(JsonNode::asText)
                .filter(note -> !note.contains(clients.toString()))
                .forEach(report::add);
        token.path("protection").path("verdicts").forEach(verdict -> {
            report.add(verdict.path("keys").asText() + ": "
                    + verdict.path("verdict").asText());
            verdict.path("gaps")
                    .forEach(gap -> report.add("  - " + gap.path("problem").asText() + ": "
                            + gap.path("remedy").asText()));
        });
        return new ApplyRun(
                switch (status) {
                    case "applied", "unchanged" -> Status.State.APPLIED;
                    case "pending" -> Status.State.WAITING;
                    default -> Status.State.FAILED;
                },
                report);
    }
}
