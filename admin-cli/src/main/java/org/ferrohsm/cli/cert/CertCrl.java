// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.UnsignedList;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.AuthorityOperations.AuthorityStatus;
import org.ferrohsm.core.admin.AuthorityOperations.ListHash;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Durable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cert crl}. */
@Command(name = "crl", description = "signs a CA's revocation list, which the HTTP service then publishes")
public final class CertCrl extends Verb {
    private static final String PEM_TYPE = "X509 CRL";
    private static final long DEFAULT_DAYS = 30;

    /** As users type them. */
    enum Format {
        pem,
        der
    }

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(names = "--days", paramLabel = "DAYS", description = "when the next list is due (default: 30)")
    @Nullable
    Long days;

    @Option(
            names = "--previous",
            paramLabel = "FILE",
            description =
                    "an earlier list of this CA, whose entries and number the new one continues, as after a restore")
    List<Path> previous = new ArrayList<>();

    @Option(
            names = "--hash",
            paramLabel = "HASH",
            description = "for RSA and EC keys: sha256 (default), sha384 or sha512")
    @Nullable
    ListHash hash;

    @Option(
            names = "--omit-ended-before",
            paramLabel = "DATE",
            description =
                    "from now on, leave out the revoked certificates that ended before this day in UTC, e.g. 2026-01-01")
    @Nullable
    String omitEndedBefore;

    @Option(names = "--newest", description = "write the newest list again, and sign nothing")
    boolean newest;

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "pem", description = "pem (default) or der")
    Format format = Format.pem;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "a new file, or an earlier list, which is continued and replaced (default: standard output)")
    @Nullable
    Path out;

    CertCrl(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (newest && (days != null || hash != null)) {
            throw new CliException(ExitCode.USAGE, "--newest signs nothing, so it takes neither --days nor --hash");
        }
        Optional<Instant> omitted = Optional.ofNullable(omitEndedBefore).map(this::day);
        List<Path> earlier = new ArrayList<>(previous);
        outFile().map(Durable::part).ifPresent(NewFile::requireNew);
        outFile().filter(Files::exists).ifPresent(earlier::add);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            Ca ca = Ca.of(hsm, session, key.one(hsm, session));
            earlier.forEach(file -> merge(ca, file));
            omitted.ifPresent(before -> omit(ca, before));
            write(newest ? published(ca) : sign(ca));
            report(ca.status());
        }
        return ExitCode.OK;
    }

    /** An approval is for one date, so a time that is relative to now would never get one. */
    private Instant day(String text) {
        if (newest) {
            throw new CliException(ExitCode.USAGE, "--newest signs nothing, so it cannot omit anything");
        }
        try {
            Instant day = LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            if (day.isAfter(Instant.EPOCH) && day.isBefore(Machine.clock().instant())) {
                return day;
            }
        } catch (DateTimeParseException e) {
            // It gets the same answer.
        }
        throw new CliException(ExitCode.USAGE, "--omit-ended-before takes a day in the past, such as 2026-01-01");
    }

    private void omit(Ca ca, Instant before) {
        long count = ca.operations().omitEnded(ca.session(), ca.key().uuid(), before.toEpochMilli());
        invocation.remark(
                count > 0
                        ? "Lists now omit " + Plural.of(count, "more revocation") + ". `cert issued` still shows them."
                        : "Nothing more is omitted. The token must know a certificate's end, and have signed a list after it.");
    }

    private void merge(Ca ca, Path file) {
        byte[] list = PemText.content(TextFile.bytes(file), file.toString(), PEM_TYPE);
        try {
            long missing = ca.operations().merge(ca.session(), ca.key().uuid(), list);
            if (missing > 0) {
                invocation.remark("Took over " + Plural.of(missing, "revocation") + " from " + file + ".");
            }
        } catch (HsmException e) {
            throw e.fault().because("cannot continue " + file + ": " + e.getMessage(), e);
        }
    }

    private static byte[] published(Ca ca) {
        return ca.operations()
                .published(ca.status().id())
                .orElseThrow(() -> new CliException(ExitCode.NOT_FOUND, "this CA has no list yet: leave out --newest"));
    }

    /** An approval is for exact bytes, so they wait beside the output file, as those of a certificate do. */
    private byte[] sign(Ca ca) {
        Optional<Path> waiting = outFile().map(file -> file.resolveSibling(file.getFileName() + ".unsigned"));
        Optional<byte[]> earlier = waiting.filter(Files::exists).map(CertCrl::readUnsigned);
        byte[] unsigned = ca.operations()
                .prepare(
                        ca.session(),
                        ca.key().uuid(),
                        Objects.requireNonNullElse(days, DEFAULT_DAYS),
                        Objects.requireNonNullElse(hash, ListHash.SHA256),
                        earlier);
        boolean resumes =
                earlier.filter(bytes -> Arrays.equals(bytes, unsigned)).isPresent();
        if (waiting.isPresent() && !resumes) {
            earlier.ifPresent(
                    bytes -> invocation.remark(
                            "The list in " + waiting.get()
                                    + " is too old, or the options or the revocations have changed. Its approval does not fit the new one."));
            delete(waiting.get());
            NewFile.writeBytes(waiting.get(), false, file -> file.write(unsigned));
        }
        boolean keep = false;
        try {
            return ca.operations().sign(ca.session(), ca.key().uuid(), unsigned);
        } catch (HsmException e) {
            // An approval that was given for an earlier run outlasts a passing failure.
            keep = e.request() != null || resumes;
            if (e.request() != null) {
                invocation.remark(waiting.map(file -> "The unsigned list waits in " + file
                                + " for the next run. Approvers can check it with --file.")
                        .orElse("Without a file, each run asks for another list: add --out FILE or --wait."));
            }
            throw e;
        } finally {
            if (!keep) {
                waiting.ifPresent(CertCrl::delete);
            }
        }
    }

    /** A server that reads the file meanwhile gets the old list or the new one. */
    private void write(byte[] list) {
        byte[] content =
                format == Format.der ? list : PemText.write(PEM_TYPE, list).getBytes(StandardCharsets.US_ASCII);
        if (out == null || OutputFile.isStream(out)) {
            DataFiles.to(out).write(invocation, file -> file.write(content));
            return;
        }
        try {
            Durable.replace(out, content);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the list is signed and published, but " + out + " cannot be replaced (" + e.getMessage()
                            + "): write it elsewhere with --newest");
        }
    }

    private void report(AuthorityStatus status) {
        status.list().ifPresent(list -> {
            String path = "/crl/" + status.id() + ".crl";
            String line = (newest ? "The newest list has " : "Signed a list with ") + list.entries()
                    + (list.entries() == 1 ? " entry" : " entries") + (out == null ? "" : ", now in " + out)
                    + ". The next is due by " + Ca.time(list.nextUpdate()) + ". The HTTP service publishes it at "
                    + path;
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("issuer", status.subject());
            fields.put("number", list.number());
            fields.put("thisUpdate", Ca.time(list.thisUpdate()));
            fields.put("nextUpdate", Ca.time(list.nextUpdate()));
            fields.put("entries", list.entries());
            fields.put("path", path);
            if (out == null) {
                invocation.remark(line);
            } else {
                invocation.output().statement(line, fields);
            }
        });
        if (status.unlisted() > 0) {
            invocation.remark(
                    "Warning: this list lacks " + Plural.of(status.unlisted(), "revocation") + ": sign another.");
        }
    }

    private Optional<Path> outFile() {
        return Optional.ofNullable(out).filter(file -> !OutputFile.isStream(file));
    }

    /** Nobody has named this file, so it may be replaced only if an earlier run can have written it. */
    private static byte[] readUnsigned(Path file) {
        byte[] content = TextFile.bytes(file);
        if (!UnsignedList.isOne(content)) {
            throw new CliException(ExitCode.USAGE, file + " is not a list that waits for approval: move it away");
        }
        return content;
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, "cannot delete " + file + " (" + e.getMessage() + "): choose another folder");
        }
    }
}
