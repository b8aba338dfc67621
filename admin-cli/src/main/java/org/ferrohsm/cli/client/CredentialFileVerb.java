// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.config.ServiceFolders;
import org.ferrohsm.platform.HeldFolder;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A verb that writes a credential which the service keeps, and uses for callers who prove their identity to it. */
abstract class CredentialFileVerb extends CredentialVerb {
    @Option(names = "--account", paramLabel = "USER", description = "the user that the service runs as (default: you)")
    String account = System.getProperty("user.name");

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            description = "how long the credential is valid, at most 366 (default: 366)")
    long days = 366;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "where to write the file (default: serve.clients.folder)")
    @Nullable
    Path out;

    CredentialFileVerb(Invocation invocation) {
        super(invocation);
    }

    /** Creates the credential. {@code content} turns its secret into the file's text. */
    final ExitCode write(
            Identity identity,
            List<String> conditions,
            String extension,
            UnaryOperator<String> content,
            String advice) {
        Path file = folder(client + extension).resolve(client + extension);
        try (Hsm hsm = invocation.open()) {
            prepare(hsm);
            NewCredential made = create(hsm.admin(), login(hsm), identity, conditions, form(extension, content));
            NewFile.write(file, true, text -> text.write(content.apply(made.secret())));
            String expires = Table.time(made.info().expires());
            invocation
                    .output()
                    .statement(
                            "Wrote " + file + ", valid until " + expires + ". " + advice,
                            Map.of("id", made.info().id(), "expires", expires, "file", file.toString()));
        }
        return ExitCode.OK;
    }

    private static FileForm form(String extension, UnaryOperator<String> content) {
        String mark = UUID.randomUUID().toString();
        String[] parts = content.apply(mark).split(mark, -1);
        return new FileForm(extension, parts[0], parts[1]);
    }

    private NewCredential create(
            Administration admin, long session, Identity identity, List<String> conditions, FileForm form) {
        String service = Account.of(account);
        return admin.credentials().create(session, client, identity, conditions, days, service, form);
    }

    /** Looks up what the file needs, before the credential is created. */
    protected void prepare(Hsm hsm) {}

    /** Checked first, so that no approval is spent on a credential that cannot be saved. */
    private Path folder(String file) {
        Path folder = createFolder(invocation, out);
        if (Files.exists(folder.resolve(file))) {
            throw new CliException(
                    ExitCode.USAGE,
                    folder + " already has a credential for " + client
                            + ": write the new one to another folder with --out, then move it over the old one");
        }
        return folder;
    }

    /** The folder that the service reads, or the one that {@code --out} names. */
    static Path createFolder(Invocation invocation, @Nullable Path out) {
        Path folder = out != null ? out : ServiceFolders.clients(invocation.config()::value);
        Path existing = folder.toAbsolutePath();
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            // The service's account can make links in its folder, and this refuses those that would lead root
            // elsewhere.
            HeldFolder.open(existing).close();
            return PrivateFiles.createFolders(folder);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot create " + folder + " (" + e.getMessage() + "): name another folder with --out");
        }
    }
}
