// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.governance.policy.JsonFields;
import org.jspecify.annotations.Nullable;

/** Reads the file of {@code key sign-all} (docs/use/signing-files.md). Each step has the options of {@code key sign}. */
final class SigningFile {
    private static final String VERSION = "ferrohsm-signing";

    private SigningFile() {}

    static List<SigningStep> read(Path file, Invocation invocation) {
        JsonFields fields = JsonFields.parse(TextFile.read(file), "signing file");
        if (fields.number(VERSION) != 1) {
            throw fields.wrong(VERSION, "this release reads only version 1: upgrade it");
        }
        fields.allowOnly("sign");
        List<SigningStep> steps = fields.objects("sign").stream()
                .map(each -> {
                    try {
                        return step(each, invocation);
                    } catch (InvalidPathException e) {
                        throw each.wrong("a file's name is not valid: " + e.getReason());
                    } catch (CliException e) {
                        throw new CliException(e.exit(), file + ", line " + each.line() + ": " + e.getMessage());
                    }
                })
                .toList();
        int requests = steps.stream()
                .mapToInt(step -> Math.max(step.keys().size(), step.pins().size()))
                .sum();
        if (requests == 0 || requests > RequestLink.MOST) {
            throw fields.wrong(
                    "sign", "\"sign\" must list 1 to " + RequestLink.MOST + " steps, counting one for each key");
        }
        return steps;
    }

    private static SigningStep step(JsonFields step, Invocation invocation) {
        step.allowOnly(
                "key", "format", "files", "out", "public", "hash", "certificate", "description", "url", "timestamp");
        List<KeyChoice> keys =
                step.oneOrMoreTexts("key").stream().map(KeyChoice::labelled).toList();
        if (keys.isEmpty()) {
            throw step.wrong("key", "\"key\" must name a key");
        }
        SignatureFormat format = SignatureFormat.named(Objects.requireNonNullElse(step.optionalText("format"), "bare"))
                .orElseThrow(() ->
                        step.wrong("format", "\"format\" must be one of " + Arrays.toString(SignatureFormat.values())));
        String hash = Objects.requireNonNullElse(step.optionalText("hash"), "");
        if (!List.of("", "sha256", "sha384", "sha512").contains(hash)) {
            throw step.wrong("hash", "\"hash\" must be sha256, sha384 or sha512");
        }
        List<String> pins = step.names().contains("public") ? step.oneOrMoreTexts("public") : List.of();
        SigningStep.requireRoomFor(format, keys.size(), pins.size());

        EmbeddingOptions options = new EmbeddingOptions();
        options.certificate = path(step, "certificate");
        options.description = Objects.requireNonNullElse(step.optionalText("description"), "");
        options.url = Objects.requireNonNullElse(step.optionalText("url"), "");
        options.timestamp = step.optionalText("timestamp");
        Optional<Embedding> embedding = options.forFormat(format, invocation);

        List<Path> files = FilePatterns.select(step.oneOrMoreTexts("files"));
        Path out = path(step, "out");
        if (out != null && (files.size() > 1 || format.isEmbedded())) {
            throw step.wrong("out", "\"out\" is for one file whose signature is a file of its own");
        }
        return new SigningStep(
                out == null ? FileSet.of(files, format, embedding) : FileSet.to(files.get(0), out, format),
                keys,
                pins.stream().map(each -> PinnedKey.read(Path.of(each))).toList(),
                hash,
                false);
    }

    private static @Nullable Path path(JsonFields step, String field) {
        String text = step.optionalText(field);
        return text == null ? null : Path.of(text);
    }
}
