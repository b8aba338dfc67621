// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.RemoteFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code client remote}. */
@Command(
        name = "remote",
        description = {
            "writes the file with which PKCS#11 and Java programs on another machine act as a client",
            "The client needs the right remote. If a policy is in force, the SO needs approval for this; the client's owners do not, unless it can fetch keys."
        })
public final class ClientRemote extends CredentialVerb {
    private static final String SUPPLIED_IVS =
            "Each node checks only the IVs that it has seen itself, and a program can meet any node."
                    + " If the program supplies IVs for AES-GCM, they must be random, not a counter.";

    @Option(
            names = "--nodes",
            required = true,
            paramLabel = "HOST:PORT",
            description = "where the nodes listen (serve.listen-remote), separated by commas")
    List<String> nodes = new ArrayList<>();

    @Option(
            names = "--standby",
            paramLabel = "HOST:PORT",
            description = "nodes that the program uses only while none of --nodes is ready")
    List<String> standby = new ArrayList<>();

    @Option(names = "--ca", required = true, paramLabel = "FILE", description = "the CA of the nodes' certificates")
    Path ca = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "what those certificates must name (default: each node's host)")
    @Nullable
    String name;

    @Option(
            names = "--ca-file",
            paramLabel = "PATH",
            description = "where the program's machine has the CA, so that the file need not contain it")
    @Nullable
    String caFile;

    @Option(names = "--days", paramLabel = "DAYS", description = "how long it is valid, at most 366 (default: 366)")
    long days = 366;

    @Option(names = "--out", paramLabel = "FILE", description = "the file to write (default: CLIENT.remote)")
    @Nullable
    Path out;

    ClientRemote(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        // Checked first, so that no approval is spent on a credential that cannot be saved.
        Path file = out != null ? out : Path.of(client + ".remote");
        OutputFile.requireWritable(file);
        List<RemoteFile.Node> addresses = RemoteFile.nodes("--nodes", String.join(",", nodes));
        List<RemoteFile.Node> spare = RemoteFile.standby("--standby", String.join(",", standby), addresses);
        Optional<String> expected = Optional.ofNullable(name).map(each -> RemoteFile.name("--name", each));
        List<X509Certificate> authorities = RemoteFile.authorities(ca);
        Instant now = Machine.clock().instant();
        if (authorities.stream().allMatch(each -> each.getNotAfter().toInstant().isBefore(now))) {
            throw new CliException(
                    ExitCode.USAGE, "the certificate in " + ca + " has expired, so no node would be trusted");
        }
        if (caFile != null && !caFile.matches("[^\\s\"'#]([^\\p{Cntrl}#]*[^\\s#])?")) {
            throw new CliException(
                    ExitCode.USAGE, "--ca-file must be a path without #, line ends, or quotes or blanks around it");
        }
        try (Hsm hsm = invocation.open()) {
            NewCredential made = hsm.admin().clients().createRemoteCredential(login(hsm), client, days);
            String text = new RemoteFile(addresses, spare, made.secret(), expected, authorities)
                    .text(Optional.ofNullable(caFile));
            OutputFile.write(file, true, writer -> writer.write(text));
            String expires = Table.time(made.info().expires());
            invocation
                    .output()
                    .statement(
                            "Wrote " + file + ", valid until " + expires
                                    + ". It is secret: copy it to the program's machine, and set FERROHSM_REMOTE to its path.",
                            Map.of("id", made.info().id(), "expires", expires, "file", file.toString()));
        }
        invocation.remark(SUPPLIED_IVS);
        return ExitCode.OK;
    }
}
