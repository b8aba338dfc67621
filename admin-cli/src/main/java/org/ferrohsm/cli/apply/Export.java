// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.setup.Documents;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** {@code apply --export}: writes the files that describe the tokens as they are. */
record Export(Invocation invocation, SoPinOption soPin, boolean replace) {
    static final String FILE = "ferrohsm.json";

    private record Exported(String label, Session session, TokenFiles files) {}

    /** {@code place} is the file or its folder. Without {@code only}, it exports every token. */
    ExitCode run(Optional<Path> place, Optional<String> only) {
        Path file = place.map(path ->
                        path.toString().endsWith(".json") && !Files.isDirectory(path) ? path : path.resolve(FILE))
                .orElse(Path.of(FILE));
        Map<Path, byte[]> contents = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        try (Hsm hsm = invocation.open()) {
            List<Exported> tokens = read(hsm, only);
            Declaration declaration = declare(file, tokens);
            for (Exported token : tokens) {
                token.files.files.forEach((path, content) -> contents.put(file.resolveSibling(path), content));
                notes.addAll(token.files.notes);
                notes.addAll(check(hsm, token, declaration));
            }
            if (contents.put(file, declaration.text()) != null) {
                throw new CliException(ExitCode.USAGE, "the policy is written to " + file + ": name another file");
            }
        }
        write(contents);
        List<String> written = contents.keySet().stream().map(Path::toString).toList();
        invocation
                .output()
                .statement(
                        Stream.concat(
                                        written.stream().map(path -> "Wrote " + PlainText.line(path) + "."),
                                        notes.stream())
                                .toList(),
                        Map.of("files", written, "notes", notes));
        return ExitCode.OK;
    }

    private List<Exported> read(Hsm hsm, Optional<String> only) {
        if (only.isEmpty()) {
            // A damaged token must not be left out in silence. Asking for it fails with the reason.
            hsm.damagedSlots().forEach(hsm::token);
        }
        List<Token> all = hsm.tokens();
        List<Token> chosen = only.isPresent() || all.isEmpty() ? List.of(TokenChoice.of(only.orElse(null), all)) : all;
        if (chosen.stream().map(token -> token.info().label()).distinct().count() < chosen.size()) {
            throw new CliException(
                    ExitCode.AMBIGUOUS,
                    "two tokens have one label, so no file can tell them apart: export one with --token");
        }
        return chosen.stream()
                .map(token -> {
                    Session session = soPin.login(invocation, hsm, token);
                    String label = token.info().label();
                    String folder = label.matches("[a-z0-9][a-z0-9_-]*") ? label : "slot." + token.slot();
                    return new Exported(
                            label,
                            session,
                            new TokenFiles(
                                    hsm.admin().changes().contents(session.handle()),
                                    all.size() > 1 ? folder + "/" : ""));
                })
                .toList();
    }

    private Declaration declare(Path file, List<Exported> tokens) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("ferrohsm-apply", tokens.stream().anyMatch(token -> token.files.refersToToken) ? 2 : 1);
        List<Attachment> attachments = new ArrayList<>();
        for (Exported token : tokens) {
            root.withObjectProperty("tokens").set(token.label, token.files.declaration);
            token.files.files.forEach((path, content) -> attachments.add(new Attachment("file:" + path, content)));
        }
        return new Declaration(
                file.toAbsolutePath().toString(),
                Documents.text(root).getBytes(StandardCharsets.UTF_8),
                attachments,
                invocation.config().value(ConfigKey.SERVE_URL));
    }

    /** Applying the files changes nothing, unless a renewal is due or the token has something that no file can say. */
    private List<String> check(Hsm hsm, Exported token, Declaration declaration) {
        Options options = new Options(
                Mode.CHECK,
                false,
                false,
                Optional.empty(),
                new ServiceFolder(invocation.config()).defaultAccount(),
                List.of());
        try {
            List<String> difference =
                    ApplyReport.difference(hsm.admin().changes().apply(token.session.handle(), declaration, options));
            return difference.isEmpty()
                    ? List.of()
                    : List.of("Warning: applying the files would ask for this change to the token " + token.label + ": "
                            + String.join(" | ", difference));
        } catch (HsmException e) {
            if (e.fault() != Fault.ARGUMENTS_BAD) {
                throw e;
            }
            return List.of("Warning: " + e.getMessage() + ".");
        }
    }

    /** An edit that has not been applied yet is in no token, so nothing is written if a file differs, unless that is wanted. */
    private void write(Map<Path, byte[]> contents) {
        try {
            for (Map.Entry<Path, byte[]> each : contents.entrySet()) {
                Path path = each.getKey();
                if (!replace && Files.exists(path) && !Arrays.equals(TextFile.bytes(path), each.getValue())) {
                    throw new CliException(
                            ExitCode.USAGE,
                            path + " already exists, and differs: add --replace, or name another folder");
                }
            }
            for (Map.Entry<Path, byte[]> each : contents.entrySet()) {
                Path path = each.getKey();
                Files.createDirectories(
                        Objects.requireNonNull(path.toAbsolutePath().getParent()));
                if (replace && Files.isRegularFile(path) && !Arrays.equals(TextFile.bytes(path), each.getValue())) {
                    Files.delete(path);
                }
                if (Files.notExists(path)) {
                    NewFile.writeBytes(path, false, out -> out.write(each.getValue()));
                }
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot write to " + e.getMessage() + ": choose another folder");
        }
    }
}
