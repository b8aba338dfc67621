// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code server init}. Those that a new server needs are asked for at a terminal. */
final class ServerOptions {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "the service's final address, such as https://hsm.example.org:8443; passkeys are bound to it")
    @Nullable
    String url;

    @Option(
            names = "--seal",
            paramLabel = "SEAL",
            description =
                    "what opens the store at each start: credential (the default where systemd has it), file, tpm,"
                            + " shares, or a file NAME.conf for a key service, an HSM or a guardian")
    @Nullable
    String seal;

    @Option(
            names = "--holders",
            paramLabel = "NAMES",
            description =
                    "who keeps a recovery share, separated by commas; use the names that they will have in the token")
    @Nullable
    String holders;

    @Option(
            names = "--threshold",
            paramLabel = "N",
            description = "how many of the shares open the store (default: more than half)")
    @Nullable
    Integer threshold;

    @Option(
            names = "--backup-to",
            paramLabel = "PLACE",
            description = "where every change is backed up: a folder on another disk, s3:URL, or none; can be repeated")
    List<String> places = new ArrayList<>();

    @Option(
            names = "--anchor",
            paramLabel = "PLACE",
            description = "where the log's checkpoints go: git:REMOTE, s3:URL, witness:URL#VKEY, tsa:URL, file:PATH, or"
                    + " none; can be repeated")
    List<String> anchors = new ArrayList<>();

    @Option(
            names = "--operators",
            paramLabel = "USERS",
            description =
                    "the accounts that administer tokens and read the log, separated by commas, or none (default)")
    @Nullable
    String operators;

    @Option(
            names = "--programs",
            paramLabel = "USERS",
            description = "the accounts of programs on this machine that use keys, separated by commas")
    @Nullable
    String programs;

    @Option(
            names = "--s3-key",
            paramLabel = "FILE",
            description = "for buckets: a file with access-key-id = ID and secret-access-key = KEY")
    @Nullable
    String bucketKey;

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "for a git anchor: a private key without a passphrase (default: a new one)")
    @Nullable
    Path sshKey;

    @Option(
            names = "--tls",
            paramLabel = "FOLDER",
            description = "has the service's certificate chain tls.crt and its tls.key (default: from a CA of its own)")
    @Nullable
    Path tls;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "any other setting, such as serve.listen-kmip=0.0.0.0:5696; KEY= removes it; can be repeated")
    List<String> settings = new ArrayList<>();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "the Java heap of the daemon and of the service, such as 1g")
    @Nullable
    String heap;

    @Option(
            names = "--safe",
            paramLabel = "FOLDER",
            description = "takes the settings, the seal and the CA from the safe's folder of the machine that this one"
                    + " replaces or joins")
    @Nullable
    Path safe;

    @Option(
            names = "--restore",
            paramLabel = "PLACE",
            description = "fills the empty store from a place of continuous backups, or from a backup's file")
    @Nullable
    String restore;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "an empty folder for the safe's files, the auditor's and the shares (default:"
                    + " /root/ferrohsm-handover)")
    @Nullable
    Path out;

    @Option(
            names = "--taken",
            description = "says that this folder has been copied to its keepers, or that its disk has left the machine")
    boolean taken;

    @Option(names = "--dry-run", description = "shows the plan, and changes nothing")
    boolean dryRun;

    /** Whether the options say enough, so that nobody needs to be asked. */
    boolean areComplete() {
        return url != null && (holders != null || restore != null) && !places.isEmpty() && !anchors.isEmpty();
    }
}
