// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnfinishedFilesTest {
    private static final String LOG = new UUID(0, 1) + "/";
    private static final String CHAIN = LOG + "20270102T000000Z-0000000a";

    @ParameterizedTest
    @CsvSource({
        "20270102T000000Z-0000000a/.0000000001.increment.Xa3fQz, true",
        "20270102T000000Z-0000000a/0000000001.increment.partial, true",
        "20270103T000000Z-0000000b/lineage, true",
        "20270101T000000Z-0000000b/lineage, false",
        "20270102T000000Z-0000000a/lineage, false",
        "20270102T000000Z-0000000a/.0000000000.backup.Xa3fQz, false",
        "20270102T000000Z-0000000a/.0000000001.increment-1234, false"
    })
    void only_what_may_stand_for_a_missing_file_is_reported(String name, boolean isReported, @TempDir Path folder)
            throws IOException {
        FolderPlace place = new FolderPlace(folder);
        place.setUp();
        place.add(CHAIN + "/0000000000.backup", new byte[1]);
        Files.createDirectories(folder.resolve(LOG + name).getParent());
        Files.createFile(folder.resolve(LOG + name));

        assertEquals(isReported, UnfinishedFiles.describe(place, CHAIN).isPresent());
    }
}
