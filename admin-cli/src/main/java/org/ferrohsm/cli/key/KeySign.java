// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.key.SignerChoice.Candidates;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.openpgp.Sha2;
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
                    "bare (default), openpgp (detached), openpgp-binary (without armor), or openpgp-clear (with the text)")
    SignatureFormat format = SignatureFormat.BARE;

    @Option(
            names = "--files",
            arity = "1..*",
            paramLabel = "FILE",
            description = "sign up to 1,000 files with one approval, and write FILE.asc or FILE.sig beside each")
    List<Path> set = new ArrayList<>();

    KeySign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        files.requireNewOutput();
        options.requireServerFor(sendsData);
        if (!format.isOpenPgp() && (!others.isEmpty() || options.publicKeys.size() > 1)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "only OpenPGP has room for the signatures of several keys: run the command once for each key");
        }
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
            try (FileSet input = FileSet.single(files.in(), format)) {
                byte[] signature = sign(input).get(0);
                files.write(invocation, out -> out.write(signature));
            }
        } else {
            try (FileSet input = FileSet.of(set, format)) {
                input.write(invocation, sign(input));
            }
        }
        return ExitCode.OK;
    }

    private byte[] signPlain() {
        try (Signers signers = options.open(invocation, sendsData)) {
            return signers.sign(choose(signers).get(0), files.in());
        }
    }

    private List<byte[]> sign(FileSet input) {
        try (Signers signers = options.open(invocation, sendsData)) {
            List<Signer> chosen = choose(signers);
            Sha2 hash = input.hash(signers, chosen, options.signing.hashOr(""));
            return input.sign(signers, chosen, hash, options.signing.isPss());
        }
    }

    private List<Signer> choose(Signers signers) {
        SignerChoice choice = new SignerChoice(signers);
        List<Candidates> names = Stream.concat(Stream.of(key), others.stream().map(KeyChoice::labelled))
                .map(each -> choice.byLabel(each, format.isOpenPgp()))
                .toList();
        return choice.choose(names, options.pins(), format.isOpenPgp());
    }
}
