// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.OpenFolder;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.Stores;

/**
 * A token's subfolder while it is being made. It lies in a private temporary folder, where its files can be written by their paths, and
 * appears in the token folder whole or not at all.
 */
final class TokenDraft implements AutoCloseable {
    /** What a new subfolder needs before it appears. */
    @FunctionalInterface
    interface Finish {
        void apply(OpenFolder subfolder) throws IOException;
    }

    private final Path scratch;
    private final Path folder;
    private final HsmConfig config;

    /** An empty folder of this name. */
    TokenDraft(HsmConfig base, String name) throws IOException {
        scratch = PrivateFiles.createTempFolder("ferrohsm-token-");
        folder = PrivateFiles.createFolders(scratch.resolve(name));
        config = base.forDropIn(DropInStore.ofToken(folder));
    }

    /** A folder with a token file that has no rows. */
    static TokenDraft ofTokenFile(HsmConfig base) throws IOException {
        TokenDraft draft = new TokenDraft(base, "new");
        try {
            Stores.createTokenFile(draft.folder.resolve(DropInStore.TOKEN_FILE));
            return draft;
        } catch (IOException e) {
            draft.close();
            throw e;
        }
    }

    Path folder() {
        return folder;
    }

    HsmConfig config() {
        return config;
    }

    /** Copies the files, which must be closed, to a new subfolder. */
    void publish(Path subfolder, Finish finish) throws IOException {
        Path part = PrivateFiles.createTempFolder(Objects.requireNonNull(subfolder.getParent()), ".part-");
        try (OpenFolder made = OpenFolder.open(part)) {
            try {
                made.fill(folder);
                finish.apply(made);
                Durable.move(part, subfolder);
            } catch (IOException e) {
                remove(part);
                throw e;
            }
        }
        try (FileChannel names = FileChannel.open(subfolder.getParent())) {
            names.force(true);
        }
    }

    /** Whether a file in a token's subfolder has a key of its store. */
    static boolean isKeyFile(String name) {
        return name.equals("seal.key") || name.matches("audit-[0-9a-f-]+\\.key");
    }

    /** Removes a token's subfolder. If people have put files of their own there, those stay. */
    static void remove(Path subfolder) throws IOException {
        try (OpenFolder folder = OpenFolder.open(subfolder)) {
            List<String> names = folder.names();
            for (String name : names) {
                if (name.equals(DropInStore.TOKEN_FILE) || isKeyFile(name)) {
                    folder.delete(name);
                }
            }
            if (folder.names().isEmpty()) {
                Files.delete(subfolder);
            }
        }
    }

    @Override
    public void close() throws IOException {
        DurableFiles.deleteTree(scratch);
    }
}
