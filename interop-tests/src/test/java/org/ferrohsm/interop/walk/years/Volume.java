// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.platform.Durable;

/** The small file system of the store, which another program fills. */
record Volume(Path folder) {
    private static final long SMALL = 256L << 20;

    private Path filler() {
        return folder.resolve("of-another-program");
    }

    /** Only a file system of the test's own may be filled. */
    boolean canBeFilled() throws IOException {
        return Files.getFileStore(folder).getTotalSpace() <= SMALL
                && !Durable.isSameVolume(folder, folder.resolve(".."));
    }

    void fill() throws IOException {
        byte[] block = new byte[4096];
        try (OutputStream out = Files.newOutputStream(filler())) {
            for (long left = Files.getFileStore(folder).getUsableSpace(); left >= block.length; left -= block.length) {
                out.write(block);
            }
        } catch (IOException full) {
            // The store has taken the rest meanwhile.
        }
    }

    void enlarge() {
        Node.unchecked(() -> Files.deleteIfExists(filler()));
    }
}
