// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreLayer;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.ModelProperties;

/** The model is compared with what a second opener reads from the file, and each write comes from a third that has just opened it. */
@Tag("one-jdk")
@Tag("slow")
@AddLifecycleHook(FileStoreModelTest.OnlyOnLinux.class)
class FileStoreModelTest extends ModelProperties {
    /** Skips the class on other platforms. An assumption would not do, because jqwik fails a property whose tries all abort. */
    static final class OnlyOnLinux implements SkipExecutionHook {
        @Override
        public SkipResult shouldBeSkipped(LifecycleContext context) {
            return Host.isLinux() ? SkipResult.doNotSkip() : SkipResult.skip("only Linux has token files");
        }
    }

    @Override
    protected TokenStore open() throws IOException {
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
