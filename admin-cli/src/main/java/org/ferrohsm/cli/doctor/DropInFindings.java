// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
                "this is the drop-in's store: its PINs never lock, and its tokens protect no key from its PIN",
                "use it only for tests"));
        store.unread()
                .forEach(path -> findings.add(Findings.warning(
                        CHECK,
                        "the drop-in does not read " + path + ", because other users can write to a token folder",
                        "remove it if nothing needs it, or " + store.ordinaryUse())));
        try (Stream<Path> folders = Files.list(store.tokenFolder())) {
            folders.filter(folder -> !folder.equals(store.folder()) && isToken(folder))
                    .sorted()
                    .forEach(folder -> findings.add(Findings.warning(
                            CHECK,
                            folder + " is a token of SoftHSM2, which the drop-in does not show",
                            "to copy it, run ferrohsm import softhsm " + ShellCommand.quote(folder) + " --store "
                                    + ShellCommand.quote(store.url()))));
        } catch (IOException e) {
            findings.add(Findings.error(CHECK, "cannot read " + store.tokenFolder(), "check its permissions"));
        }
        return findings;
    }

    private static boolean isToken(Path folder) {
        return Files.exists(folder.resolve("token.object")) || Files.exists(folder.resolve("sqlite3.db"));
    }
}
