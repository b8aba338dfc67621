// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SignatureFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key sign}. */
@Command(
        name = "sign",
        description = {
            "signs data of any length, for OpenSSL or for OpenPGP, or a set of files with one approval",
            "NAME can be a version, such as release@1, or for OpenPGP a fingerprint.",
            "With --server, it needs no store and no PIN, and writes the signature only if that verifies."
        })
public final class KeySign extends Verb {
    @Mixin
    KeyName key = new KeyName();

    @Option(
            names = "--also",
            paramLabel = "NAME",
            description = "put this key's OpenPGP signature into the same file; can be repeated")
    List<String> others = new ArrayList<>();

    @Mixin
    SignerOptions options = new SignerOptions();

    @Mixin
    DataFiles files = new DataFiles();

    @Option(
            names = "--send-data",
            description = "send the data instead of its digest, for a policy's module; at most 64 KiB")
    boolean sendsData;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "bare (default), openpgp (detached), openpgp-binary (without armor), openpgp-clear (with the text), or, inside each of --files, authenticode (Windows programs) or jar")
    SignatureFormat format = SignatureFormat.BARE;

    @Option(
            names = "--files",
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "sign up to 1,000 files with one approval, and write FILE.asc or FILE.sig beside each, or the signature into each")
    List<Path> set = new ArrayList<>();

    @Mixin
    EmbeddingOptions inside = new EmbeddingOptions();

    KeySign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        files.requireNewOutput();
        options.requireServerFor(sendsData);
        SigningStep.requireRoomFor(format, 1 + others.size(), options.publicKeys.size());
        if (format.isEmbedded() && (set.isEmpty() || files.isGiven())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the format " + format + " puts the signature into the file itself: name the files with --files");
        }
        Optional<Embedding> embedding = inside.forFormat(format, invocation);
        if (!set.isEmpty() && files.isGiven()) {
            throw new CliException(
                    ExitCode.USAGE, "--files takes neither --in nor --out: it writes a signature beside each file");
        }
        boolean plain = set.isEmpty() && format == SignatureFormat.BARE;
        if (sendsData && !plain) {
            throw new CliException(
                    ExitCode.USAGE, "--send-data is for one bare signature: a module sees only the digest of others");
        }
        if (plain) {
            byte[] signature = signPlain();
            files.write(invocation, out -> out.write(signature));
        } else if (set.isEmpty()) {
            byte[] signature = signSingle();
            files.write(invocation, out -> out.write(signature));
        } else {
            new SigningRun(List.of(step(FileSet.of(set, format, embedding)))).run(invocation, options.keys);
        }
        return ExitCode.OK;
    }

    private byte[] signPlain() {
        try (Signers signers = options.open(invocation, sendsData)) {
            return signers.sign(
                    SigningStep.choose(signers, List.of(key), options.pins(), false)
                            .get(0),
                    files.in());
        }
    }

    private byte[] signSingle() {
        try (FileSet input = FileSet.single(files.in(), format);
                Signers signers = options.open(invocation, false)) {
            return input.join(signers.sign(step(input).orders(signers))).get(0);
        }
    }

    private SigningStep step(FileSet input) {
        List<KeyChoice> keys = Stream.concat(Stream.of(key), others.stream().map(KeyChoice::labelled))
                .toList();
        return new SigningStep(input, keys, options.pins(), options.signing.hashOr(""), options.signing.isPss());
    }
}
