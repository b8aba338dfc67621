// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.text.ShellCommand;

/** What there is to say about SoftHSM2 and the drop-in for it. */
public final class DropInFindings {
    private static final String CHECK = "SoftHSM2";

    private DropInFindings() {}

    public static List<Finding> of(ConfigValues values, Map<String, String> environment) {
        if (values.dropIn().isPresent()) {
            return of(values.dropIn().get());
        }
        if (environment.getOrDefault("SOFTHSM2_CONF", "").isEmpty()
                || !environment.getOrDefault("FERROHSM_STORE", "").isEmpty()) {
            return List.of();
        }
        return List.of(Findings.warning(
                CHECK,
                "SOFTHSM2_CONF is set, but only the drop-in reads it: this command and libferrohsm-pkcs11.so use your own store",
                "for the drop-in's tokens, add --store softhsm2:FOLDER with the directories.tokendir of that file"));
    }

    private static List<Finding> of(DropInStore store) {
        List<Finding> findings = new ArrayList<>();
        findings.add(Findings.warning(
                CHECK,
                "this is the drop-in's store: its PINs never lock, and a token's PIN can be enough to extract its keys",
                "use it only for tests"));
        List<Path> tokens = store.isWhole() ? store.tokens() : List.of(store.folder());
        for (Path token : tokens) {
            findings.add(Findings.ok(
                    CHECK,
                    "a token is in " + token
                            + (Files.isWritable(token.resolve(DropInStore.TOKEN_FILE)) ? "" : ", which is read-only")));
        }
        Stream.concat(Stream.of(store), tokens.stream().map(DropInStore::ofToken))
                .flatMap(each -> each.unread().stream()
                        .map(path -> Findings.warning(
                                CHECK,
                                "the drop-in does not read " + path
                                        + ", because other users can write to a token folder",
                                "remove it if nothing needs it, or " + each.ordinaryUse())))
                .distinct()
                .forEach(findings::add);
        try (Stream<Path> folders = Files.list(store.tokenFolder())) {
            folders.sorted().forEach(folder -> ofOther(store, folder).ifPresent(findings::add));
        } catch (IOException e) {
            findings.add(Findings.error(CHECK, "cannot read " + store.tokenFolder(), "check its permissions"));
        }
        return findings;
    }

    /** What there is to say about a subfolder that is not one token of the drop-in. */
    private static Optional<Finding> ofOther(DropInStore store, Path folder) {
        String name = String.valueOf(folder.getFileName());
        if (name.startsWith(DropInStore.OLD_FOLDER + ".old-")) {
            return Optional.of(
                    Findings.warning(
                            CHECK,
                            folder
                                    + " has the tokens as they were before their migration, also keys that were deleted since",
                            "check that the migrated tokens work, take out what you keep there, such as the old logs in anchors, and remove it"));
        }
        boolean isSoftHsms = Files.exists(folder.resolve("token.object")) || Files.exists(folder.resolve("sqlite3.db"));
        if (!isSoftHsms
                || name.equals(DropInStore.OLD_FOLDER)
                || Files.exists(folder.resolve(DropInStore.TOKEN_FILE))) {
            return Optional.empty();
        }
        return Optional.of(Findings.warning(
                CHECK,
                folder + " is a token of SoftHSM2, which the drop-in does not show",
                "to copy it, run ferrohsm import softhsm " + ShellCommand.quote(folder) + " --store "
                        + ShellCommand.quote(store.url())));
    }
}
