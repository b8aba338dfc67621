// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.cli.codesign.CertificateChain;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.cli.codesign.TimestampAuthority;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the formats whose signature goes inside the file. */
final class EmbeddingOptions {
    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description =
                    "for authenticode and jar: the key's code signing certificate, followed by its issuers. It chooses the version")
    @Nullable
    Path certificate;

    @Option(
            names = "--description",
            paramLabel = "TEXT",
            description = "for authenticode: the program's name, which Windows shows")
    String description = "";

    @Option(names = "--url", paramLabel = "URL", description = "for authenticode: the program's web page")
    String url = "";

    @Option(
            names = "--timestamp",
            paramLabel = "URL",
            description = "for authenticode and jar: add a timestamp from this server (RFC 3161) after signing")
    @Nullable
    String timestamp;

    /** Empty for a format whose signature is a file of its own. It refuses an option that the format does not have. */
    Optional<Embedding> forFormat(SignatureFormat format, Invocation invocation) {
        if (format != SignatureFormat.AUTHENTICODE && !(description + url).isEmpty()) {
            throw new CliException(ExitCode.USAGE, "only the format authenticode has a description and a url");
        }
        if (!format.isEmbedded()) {
            if (certificate != null || timestamp != null) {
                throw new CliException(
                        ExitCode.USAGE, "only the formats authenticode and jar take a certificate and a timestamp");
            }
            return Optional.empty();
        }
        if (certificate == null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the format " + format + " needs the key's certificate, which `ferrohsm cert export` writes:"
                            + " name its file in the option certificate");
        }
        if (!FileClaim.canHave(description, url)) {
            throw new CliException(ExitCode.USAGE, FileClaim.LIMITS);
        }
        String name = certificate.toString();
        CertificateChain chain = CertificateChain.read(
                TextFile.bytes(certificate), name, Machine.clock().instant());
        return Optional.of(new Embedding(
                EmbeddedFormat.of(format),
                chain,
                PinnedKey.of(name, chain.publicKey()),
                description,
                url,
                Optional.ofNullable(timestamp)
                        .map(each -> new TimestampAuthority(
                                each, invocation.settings().proxies()))));
    }
}
