// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Safekeeping;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/** The folder that leaves the machine, with a part for the safe, one for the auditor, and the recovery shares. */
record Handover(ServerSystem system, HsmConfig config, InitState state) {
    static final String SAFE = "safe";

    private static final String AUDITOR = "auditor";
    private static final String SHARES = "shares";
    private static final String README = "README.txt";
    private static final String AUTHORITY = "ca.crt";
    private static final String CHECKPOINT_KEYS = "checkpoint.keys";
    private static final String TEXT = """
            This is from the FerroHSM server %s. Keep its parts apart from each other, and from the backups.

            safe/     Put copies into two safes. With the backups, it replaces the machine:
                          ferrohsm server init --safe safe --restore PLACE
                      Whoever has it, a backup and a PIN has the keys.
            shares/   Give each file to its holder. Enough of them open the store or a backup without the safe.
            auditor/  Give it to whoever checks the audit log (docs/operate/audit.md).
                      Whoever has the file audit-*.key can forge records.
            ca.crt    Is public. Browsers and clients need it to trust the service.

            A part is missing if it has not changed, or if the server does not have it.

            These are not in this folder, and a replacement needs them too:

            The backups   They are in the places of backup.to.
            The SO PIN    `ferrohsm apply` asks you to choose it for each token. Whoever administers the server keeps it.
                          Every change needs it, and so does `ferrohsm client reissue` on a replacement.
            The user PIN  It is chosen at the same time, for programs and people who use keys on the server.
                          Put a copy of both PINs into an envelope, apart from safe/. Nothing opens the keys if all PINs are lost.
            Your files    Those that you have added by hand, such as proxy.password-file, or kms.token in serve.folder.

            Approvers keep their own key files and passkeys. `ferrohsm apply --export FOLDER` writes ferrohsm.json and
            policy.json again from the token.
            """;

    static boolean isVerificationKey(Path file) {
        return String.valueOf(file.getFileName()).matches("audit-[0-9a-f-]{36}\\.key");
    }

    /** Whether the folder has shares, which may be nowhere else. */
    static boolean hasShares(InitState state) {
        return state.has(Item.HANDOVER) && Files.exists(Path.of(state.get(Item.HANDOVER), SHARES));
    }

    Path folder() {
        return Path.of(state.get(Item.HANDOVER));
    }

    /** A new log's is in the daemon's home if that account cannot write to {@code audit.key.folder}. */
    List<Path> verificationKeys() {
        return Stream.of(config.auditKeyFolder(), system.layout().daemonFiles())
                // The folder itself may be a link.
                .flatMap(folder -> Disk.files(folder.resolve(".")).stream())
                .map(Path::normalize)
                .filter(Handover::isVerificationKey)
                .distinct()
                .toList();
    }

    /** Decides where a handover goes, and that it must be written anew. */
    void begin(@Nullable Path named) {
        Path folder = named != null
                ? named.toAbsolutePath().normalize()
                : state.has(Item.HANDOVER) ? folder() : system.layout().freeHandover();
        if (!folder.toString().equals(state.get(Item.HANDOVER))) {
            if (hasShares(state)) {
                throw Questions.wrong(
                        "the recovery shares are in " + folder() + ": leave out --out until that is taken");
            }
            if (state.has(Item.HANDOVER) && !Disk.files(folder()).isEmpty()) {
                throw Questions.wrong(
                        folder()
                                + " has secrets that would stay on this machine: delete it, or leave out --out until it is taken");
            }
            if (!Disk.isUnused(folder) || !Files.isDirectory(folder.resolveSibling(""))) {
                throw Questions.wrong(
                        "--out must name an empty folder, or a new one in a folder that exists, not " + folder);
            }
            if (Stream.concat(
                            Stream.of(system.layout().home(), system.layout().serviceHome()),
                            PlaceSetup.folders(config).stream())
                    .anyMatch(other -> folder.startsWith(other) || other.startsWith(folder))) {
                throw Questions.wrong("--out must be apart from the server's own folders and from its backups");
            }
        }
        state.set(Item.HANDOVER, folder.toString()).clear(Item.WRITTEN, Item.TAKEN);
    }

    /** Whether it is still here, on a disk of its own. That may be a stick with the only copy, so the operator has to remove it. */
    boolean awaitsRemoval() {
        return !parts().isEmpty() && system.isOnOwnDisk(folder());
    }

    private List<Path> parts() {
        return Stream.of(SHARES, SAFE, AUDITOR, AUTHORITY, README)
                .map(folder()::resolve)
                .filter(Files::exists)
                .toList();
    }

    /** All shares appear at once, so that a set in this folder is always whole. */
    void writeShares() {
        if (!hasShares(state)) {
            Path part = folder().resolve(SHARES + ".part");
            Disk.delete(part);
            List<String> holders = state.holders();
            List<byte[]> shares = SealSecrets.newShares(Integer.parseInt(state.get(Item.THRESHOLD)), holders.size());
            for (int i = 0; i < holders.size(); i++) {
                Disk.writeSecret(part.resolve(holders.get(i) + ".txt"), shares.get(i));
            }
            Disk.move(part, folder().resolve(SHARES));
        }
    }

    /** Those that are still here, for the caller to close. */
    SecretBytes shares() {
        return SealSecrets.lines(
                hasShares(state)
                        ? Disk.files(folder().resolve(SHARES)).stream()
                                .map(TextFile::bytes)
                                .toList()
                        : List.of());
    }

    /** {@code warnings} gets what the safe lacks, which its README says too. */
    void write(Hsm daemon, Consumer<String> warnings) {
        Safekeeping keep = Safekeeping.of(daemon.admin().seals());
        List<String> gaps = keep.seals().stream()
                .filter(SealOperations.Recovery::lacksFile)
                .map(
                        seal -> "Warning: the new safe lacks a file. The seal " + seal.name() + " " + seal.needs()
                                + ". Keep the earlier safe until you have put that file in place, finished this handover with `--taken`, and run `ferrohsm server init --out FOLDER`.")
                .toList();
        gaps.forEach(warnings);
        AuditOperations.SignedCheckpoint checkpoint = daemon.admin().audit().checkpoint();
        byte[] publicKeys = (String.join("\n", checkpoint.keys()) + "\n").getBytes(UTF_8);
        Credential credential = new Credential(system);
        AccountFiles ofDaemon = AccountFiles.ofDaemon(system);
        AccountFiles ofService = AccountFiles.ofService(system);
        ofDaemon.giveHome();
        ofService.giveHome();
        new Safe(folder().resolve(SAFE), system.layout())
                .write(
                        system,
                        config,
                        keep.files(),
                        credential.exists() ? Optional.of(credential.read()) : Optional.empty());
        Disk.writeSecret(folder().resolve(SAFE).resolve(CHECKPOINT_KEYS), publicKeys);
        List<Path> keys = verificationKeys();
        if (!keys.isEmpty()) {
            Path auditor = folder().resolve(AUDITOR);
            keys.forEach(key -> Disk.writeSecret(auditor.resolve(key.getFileName()), ofDaemon.read(key)));
            Disk.writeSecret(auditor.resolve(CHECKPOINT_KEYS), publicKeys);
            Disk.writeSecret(
                    auditor.resolve("first.checkpoint"), checkpoint.note().getBytes(UTF_8));
        }
        Disk.filesAndLinks(config.values().path(ConfigKey.SERVE_FOLDER).resolve(AUTHORITY))
                .forEach(file -> Disk.writePublic(folder().resolve(AUTHORITY), ofService.read(file)));
        Disk.writeSecret(
                folder().resolve(README),
                (TEXT.formatted(config.value(ConfigKey.SERVE_URL))
                                + gaps.stream().map(gap -> "\n" + gap + "\n").collect(Collectors.joining()))
                        .getBytes(UTF_8));
        state.set(
                        Item.AUDIT_KEYS,
                        keys.stream()
                                .map(key -> String.valueOf(key.getFileName()))
                                .collect(Collectors.joining(" ")))
                .mark(Item.WRITTEN)
                .save();
    }

    /** Deletes what must not stay on the machine. Not for a handover that {@link #awaitsRemoval}. */
    String release() {
        state.mark(Item.TAKEN).save();
        List<String> keys = state.words(Item.AUDIT_KEYS);
        for (Path key : verificationKeys()) {
            if (keys.contains(String.valueOf(key.getFileName()))) {
                AccountFiles.ofDaemon(system).delete(key);
            }
        }
        Path folder = folder();
        List<Path> parts = parts();
        if (!parts.isEmpty()) {
            parts.forEach(Disk::delete);
            // This fails, as it should, if somebody has put more into it.
            folder.toFile().delete();
        }
        state.set(Item.LAST_HANDOVER, folder.toString())
                .clear(Item.HANDOVER, Item.WRITTEN, Item.AUDIT_KEYS, Item.TAKEN)
                .save();
        return (keys.isEmpty() ? "" : "The log's verification key is deleted here. ")
                + folder
                + (parts.isEmpty() ? " is no longer on this machine." : " is deleted.");
    }
}
