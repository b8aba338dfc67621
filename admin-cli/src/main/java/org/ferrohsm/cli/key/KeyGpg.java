// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.ferrohsm.cli.key.GpgArguments.usage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.key.SignerChoice.Candidates;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.openpgp.KeyAlgorithm;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Pipes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code key gpg}, which the script ferrohsm-gpg runs. Java can neither become gpg nor write to an inherited file descriptor, so it leaves
 * both to the script, in a file whose first line is {@code gpg}, {@code gpg-too} or {@code status} and a number.
 */
@Command(
        name = "gpg",
        description = {
            "signs and lists keys as gpg does, for the program ferrohsm-gpg",
            "That takes these options from FERROHSM_GPG_OPTIONS, and passes its own arguments after --."
        })
public final class KeyGpg extends Verb {
    @Mixin
    KeyChoice key = new KeyChoice();

    @Mixin
    SignerOptions options = new SignerOptions();

    @Option(names = "--reply", paramLabel = "FILE", hidden = true, description = "what the script has to do")
    @Nullable
    Path reply;

    @Parameters(paramLabel = "ARGUMENT", description = "gpg's options and files")
    List<String> words = new ArrayList<>();

    /** The verb starts again if the daemon does, and the standard input can be read only once. */
    private @Nullable FileSet input;

    /** The same goes for a file of options. */
    private @Nullable GpgArguments arguments;

    KeyGpg(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        GpgArguments gpg = arguments == null ? new GpgArguments(words) : arguments;
        arguments = gpg;
        options.requireServerFor(false);
        try {
            switch (gpg.command()) {
                case SIGNS -> sign(gpg);
                case LISTS -> list(gpg);
                default -> tell("gpg");
            }
        } catch (CliException e) {
            gpg.origin().ifPresent(invocation::remark);
            throw e;
        }
        return ExitCode.OK;
    }

    private void sign(GpgArguments gpg) {
        gpg.readFile();
        SignatureFormat format = gpg.format();
        String asked = gpg.hash(options.signing.hashOr(""));
        List<String> names = gpg.signers(key.isById() || key.name().isPresent());
        if (gpg.operands().size() > 1) {
            throw usage("ferrohsm-gpg signs one file at a time: for more, use `ferrohsm key sign --files`");
        }
        if (!gpg.value("status-fd").orElse("1").matches("[1-9]")) {
            throw usage("--status-fd must be from 1 to 9");
        }
        Optional<Path> in = gpg.operands().stream()
                .filter(name -> !name.equals("-"))
                .findFirst()
                .map(Path::of)
                .filter(file -> !Pipes.isStandardInput(file));
        Path out = output(gpg, in.map(file -> FileSet.beside(file, format)));
        if (input == null) {
            if (in.isEmpty() && gpg.hasPassphraseInInput()) {
                skipPassphrase();
            }
            input = FileSet.single(in.orElse(null), format);
            endWithScript();
        }
        try (Signers signers = options.open(invocation, false)) {
            List<Signer> chosen = choose(signers, names);
            Sha2 hash = asked.isEmpty() ? gpg.preferred(input.hash(signers, chosen, "")) : Sha2.named(asked);
            gpg.requireNotWeak(hash);
            List<CertifiedSigner> issuers = CertifiedSigner.among(signers, chosen);
            write(
                    out,
                    input.join(signers.sign(input.orders(signers, chosen, hash, options.signing.isPss())))
                            .get(0));
            input.close();
            report(
                    gpg,
                    issuers.stream()
                            .map(each -> created(format, hash, each.key()))
                            .toList());
        }
    }

    private List<Signer> choose(Signers signers, List<String> names) {
        SignerChoice choice = new SignerChoice(signers);
        List<Candidates> candidates = new ArrayList<>();
        if (key.isById()) {
            if (names.size() > 1) {
                throw usage("an id in FERROHSM_GPG_OPTIONS chooses one key, but several are named");
            }
            candidates.add(choice.byLabel(names.isEmpty() ? key : key.withLabel(names.get(0)), true));
        } else {
            (names.isEmpty() ? List.of(key.name().orElse("")) : names)
                    .forEach(name -> candidates.add(choice.byGpgName(name)));
        }
        return choice.choose(candidates, options.pins(), true);
    }

    /** The token needs no passphrase, but Gradle sends one before the data. */
    private static void skipPassphrase() {
        try {
            int next = System.in.read();
            while (next >= 0 && next != '\n') {
                next = System.in.read();
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.NOT_FOUND, "the standard input cannot be read: " + e.getMessage());
        }
    }

    /** A script that is killed outright passes on no signal, and its request would stay open. */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing is left to do after the exit
    private void endWithScript() {
        if (reply != null) {
            ProcessHandle.current()
                    .parent()
                    .ifPresent(script -> script.onExit().thenRun(() -> System.exit(ExitCode.CANCELLED.code())));
        }
    }

    private static String created(SignatureFormat format, Sha2 hash, OpenPgpKey key) {
        boolean clear = format == SignatureFormat.OPENPGP_CLEAR;
        return "[GNUPG:] SIG_CREATED " + (clear ? "C " : "D ")
                + KeyAlgorithm.of(key).number() + " " + hash.tag() + (clear ? " 01 " : " 00 ")
                + Machine.clock().instant().getEpochSecond() + " " + key.fingerprint();
    }

    /** git looks for a line end before SIG_CREATED. */
    private void report(GpgArguments gpg, List<String> created) {
        String lines = "[GNUPG:] BEGIN_SIGNING\n" + String.join("\n", created) + "\n";
        gpg.value("status-file").ifPresent(file -> write(Path.of(file), lines.getBytes(US_ASCII)));
        gpg.value("status-fd").ifPresent(number -> tell("status " + number + "\n" + lines.stripTrailing()));
    }

    private void list(GpgArguments gpg) {
        boolean isSecret = gpg.has("list-secret-keys");
        boolean namesKeyring = gpg.has("keyring") || gpg.has("no-default-keyring");
        if (!isSecret
                && (!options.hasCredential() || (namesKeyring && gpg.operands().isEmpty()))) {
            tell("gpg");
            return;
        }
        gpg.readFile();
        List<CertifiedSigner> found = new ArrayList<>();
        try (Signers signers = options.open(invocation, false)) {
            SignerChoice choice = new SignerChoice(signers);
            for (String name : gpg.operands().isEmpty() ? List.of("") : gpg.operands()) {
                List<CertifiedSigner> named = choice.listed(name).stream()
                        .filter(each -> !isSecret || each.signer().isActive())
                        .toList();
                if (named.isEmpty() && !isSecret) {
                    tell(name.isEmpty() ? "gpg-too" : "gpg");
                    return;
                }
                // makepkg asks only whether this succeeds.
                if (named.isEmpty()) {
                    throw new CliException(
                            ExitCode.NOT_FOUND,
                            "no active key " + (name.isEmpty() ? "" : "that fits " + PlainText.quoted(name) + " ")
                                    + "has an OpenPGP certificate");
                }
                found.addAll(named);
            }
        }
        Collection<List<CertifiedSigner>> certificates = found.stream()
                .collect(Collectors.groupingBy(CertifiedSigner::fingerprint, LinkedHashMap::new, Collectors.toList()))
                .values();
        if (gpg.has("export")) {
            export(gpg, certificates);
            return;
        }
        for (List<CertifiedSigner> held : certificates) {
            GpgListing listing = new GpgListing(held, isSecret);
            (gpg.has("with-colons") ? listing.colons() : listing.text(gpg.keyIdFormat()))
                    .forEach(invocation.out()::println);
        }
        if (!isSecret && gpg.operands().isEmpty()) {
            tell("gpg-too");
        }
    }

    private void export(GpgArguments gpg, Collection<List<CertifiedSigner>> certificates) {
        for (String option : List.of("export-options", "export-filter")) {
            if (gpg.has(option)) {
                throw usage("ferrohsm-gpg exports the token's certificates whole, because verifiers need their older"
                        + " self-signatures: leave out --" + option);
            }
        }
        ByteArrayOutputStream packets = new ByteArrayOutputStream();
        certificates.forEach(
                held -> packets.writeBytes(held.get(0).certificate().encoded()));
        write(
                output(gpg, Optional.empty()),
                gpg.isOn("armor", "no-armor")
                        ? Packets.armored(packets.toByteArray()).getBytes(US_ASCII)
                        : packets.toByteArray());
    }

    /** It refuses now what could not be written once an approval is spent. */
    private static Path output(GpgArguments gpg, Optional<Path> usual) {
        Path out = gpg.value("output").map(Path::of).or(() -> usual).orElse(Path.of("-"));
        if (!isExistingFile(out)) {
            OutputFile.requireWritable(out);
        } else if (!gpg.isOn("yes", "no")) {
            throw usage(out + " already exists: add --yes to replace it");
        } else if (!Files.isWritable(out.toAbsolutePath().resolveSibling("."))) {
            throw usage("no permission to replace " + out + ": choose another folder");
        }
        return out;
    }

    private static boolean isExistingFile(Path out) {
        return !OutputFile.isStream(out) && Files.isRegularFile(out);
    }

    private static void write(Path out, byte[] content) {
        if (!isExistingFile(out)) {
            OutputFile.writeBytes(out, false, stream -> stream.write(content));
            return;
        }
        try {
            Durable.replace(out.toRealPath(), content);
        } catch (IOException e) {
            throw usage("cannot replace " + out + " (" + e.getMessage() + "): choose another file");
        }
    }

    private void tell(String action) {
        if (reply == null) {
            throw usage("only the program ferrohsm-gpg can start gpg, or write to --status-fd: run that instead");
        }
        try {
            Files.writeString(reply, action + "\n");
        } catch (IOException e) {
            throw usage("cannot write " + reply + " (" + e.getMessage() + "): set TMPDIR to another folder");
        }
    }
}
