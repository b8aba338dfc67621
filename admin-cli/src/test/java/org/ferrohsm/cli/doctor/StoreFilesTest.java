// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreFilesTest {
    @Test
    void only_network_file_systems_get_a_warning() {
        assertEquals(
                List.of("nfs4", "cifs", "fuse.sshfs"),
                Stream.of("ext4", "nfs4", "overlay", "cifs", "fuse.sshfs", "fuse.gocryptfs")
                        .filter(type ->
                                StoreFiles.volume(Path.of("store.db"), type).isPresent())
                        .toList());
    }
}
