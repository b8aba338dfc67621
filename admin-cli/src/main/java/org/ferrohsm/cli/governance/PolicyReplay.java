// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.module.CallFacts;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.module.ModuleInput;
import org.ferrohsm.core.governance.module.ModuleRun;
import org.ferrohsm.core.governance.module.Sandbox;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.maintenance.AuditService.Entry;
import org.ferrohsm.sandbox.Outcome;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code policy replay}. */
@Command(
        name = "replay",
        description = {
            "repeats a module's decision from its audit record, and compares the answer and the steps",
            "With --log it needs no store. The exit code is 10 if the module, the input or the result differs."
        })
public final class PolicyReplay extends Verb {
    private static final int PART = 1 << 16;

    @Option(names = "--record", paramLabel = "SEQ", required = true, description = "the number of the audit record")
    long seq;

    @Option(names = "--module", paramLabel = "FILE", required = true, description = "the module that decided")
    Path moduleFile = Path.of("");

    @Option(names = "--file", paramLabel = "FILE", description = "what was signed, encrypted or decrypted")
    @Nullable
    Path file;

    @Option(
            names = "--log",
            paramLabel = "FILE",
            description = "read archives or files that `audit export` wrote instead of the store; oldest first")
    List<Path> logs = new ArrayList<>();

    @Option(names = "--label", paramLabel = "LABEL", description = "the key's label, if the record has cut it short")
    @Nullable
    String label;

    @Option(
            names = "--tags",
            paramLabel = "TAG",
            split = ",",
            description = "the key's tags, if the record has cut them short")
    @Nullable
    List<String> tags;

    @Option(names = "--requester", paramLabel = "NAMES", description = "who asked, if the record has cut it short")
    @Nullable
    String requester;

    PolicyReplay(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        ModuleCode module = ModuleFiles.read(moduleFile);
        ModuleRun recorded = recorded();
        if (!module.sha256().equals(recorded.module())) {
            throw differs(moduleFile + " is not the module of record " + seq + ": its SHA-256 is " + module.sha256()
                    + ", and the record has " + recorded.module());
        }
        Outcome outcome;
        try (Sandbox sandbox = new Sandbox()) {
            outcome = sandbox.decide(module.sha256(), module::bytes, input(recorded));
        }
        String result = result(outcome.kind().toString(), outcome.steps());
        if (!result.equals(result(recorded.answer(), recorded.steps()))) {
            throw differs("the module now gives " + result + ", but record " + seq + " has "
                    + result(recorded.answer(), recorded.steps()));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("record", seq);
        fields.put("module", recorded.module());
        fields.put("input", recorded.input());
        fields.put("answer", recorded.answer());
        fields.put("steps", recorded.steps());
        fields.put("reason", outcome.text());
        invocation
                .output()
                .statement(
                        "The module agrees with record " + seq + ": " + result + "."
                                + (outcome.text().isEmpty() ? "" : " Reason: " + outcome.text() + "."),
                        fields);
        return ExitCode.OK;
    }

    private static String result(String answer, long steps) {
        return String.format(Locale.ENGLISH, "the answer \"%s\" after %,d steps", answer, steps);
    }

    private ModuleRun recorded() {
        List<Entry> found = new ArrayList<>();
        if (logs.isEmpty()) {
            try (OpenLog log = OpenLog.of(invocation)) {
                Iterator<Entry> entries = log.service().from(Math.max(seq, 0));
                if (entries.hasNext()) {
                    found.add(entries.next());
                }
            }
        } else {
            AuditService.readExport(
                    logs,
                    entries -> entries.filter(entry -> entry.seq() == seq)
                            .findFirst()
                            .ifPresent(found::add));
        }
        AuditRecord record = found.isEmpty() || found.get(0).seq() != seq
                ? null
                : found.get(0).record();
        if (record == null) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the log has no readable record " + seq + ": if it has been archived, name the archive with --log");
        }
        return ModuleRun.in(record.event())
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "no module ran for record " + seq + ": choose one that has the detail module-input"));
    }

    /** The record does not say whether the module saw the data, but only one of the two inputs has its digest. */
    private ModuleInput input(ModuleRun recorded) {
        CallFacts known = recorded.facts();
        CallFacts facts = new CallFacts(
                known.operation(),
                known.mechanism(),
                Objects.requireNonNullElse(label, known.label()),
                tags == null ? known.tags() : Set.copyOf(tags),
                requester == null ? known.requester() : RequesterId.parse(requester));
        boolean hasMessage = Stream.of(GovernedOperation.values())
                .anyMatch(each -> each.hasMessage() && each.toString().equals(known.operation()));
        if (hasMessage != (file != null)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "record " + seq + " is of a call to " + known.operation()
                            + (hasMessage ? ": give its data with --file" : ", which has no data: leave out --file"));
        }
        Message message = file == null ? null : read(file);
        return Stream.of(facts.input(message, true), facts.input(message, false))
                .filter(input -> input.digest().equals(recorded.input()))
                .findFirst()
                .orElseThrow(() -> differs("this is not the input of record " + seq + ": "
                        + (file == null ? "" : file + " is not the data of that call, or ")
                        + "the label, the tags or the requester differ"));
    }

    private static Message read(Path file) {
        Message.Parts parts = new Message.Parts();
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] part = in.readNBytes(PART); part.length > 0; part = in.readNBytes(PART)) {
                parts.add(part);
            }
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
        return parts.joined();
    }

    private static CliException differs(String why) {
        return new CliException(ExitCode.INVALID, why);
    }
}
