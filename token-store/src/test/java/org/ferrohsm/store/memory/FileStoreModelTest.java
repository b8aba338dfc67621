// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import net.jqwik.api.Tag;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreLayer;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.ModelProperties;
import org.opentest4j.TestAbortedException;

/** The model is compared with what a second opener reads from the file, and each write comes from a third that has just opened it. */
@Tag("one-jdk")
@Tag("slow")
class FileStoreModelTest extends ModelProperties {
    @Override
    protected TokenStore open() throws IOException {
        if (!Host.isLinux()) {
            throw new TestAbortedException("only Linux has token files");
        }
        Path folder = Files.createTempDirectory("store-model");
        Path file = folder.resolve("file");
        FileStore.create(file);
        return new Openers(FileStore.open(file), file);
    }

    /** Closing a writer that has erased something compacts the file, which is no change of the rows. */
    private static final class Openers extends StoreLayer {
        private final Path file;
        private long commits;

        Openers(TokenStore reader, Path file) {
            super(reader);
            this.file = file;
        }

        @Override
        public long revision() {
            return commits;
        }

        @Override
        public <T> T read(Function<? super StoreReader, T> work) {
            return raw.read(work);
        }

        @Override
        public <T> T write(Function<? super StoreWriter, T> work) {
            try (TokenStore writer = FileStore.open(file)) {
                long before = writer.revision();
                T result = writer.write(work);
                commits += writer.revision() - before;
                return result;
            }
        }

        @Override
        public void close() {
            raw.close();
            file.toFile().delete();
            file.resolveSibling("").toFile().delete();
        }
    }
}
