// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.util.List;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.threshold.Group;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SharesInPlacesTest extends Federation {
    @Override
    Node machine(String name) throws IOException {
        return name.equals("ams")
                ? Node.onDisk(folder, name, "backup.to = " + folder.resolve("place"))
                : super.machine(name);
    }

    private List<String> chains() throws IOException {
        ams.hsm.continuousBackups().flush();
        assertFalse(ams.hsm.continuousBackups().hasUnsent());
        return new FolderPlace(folder.resolve("place"))
                .list("").stream()
                        .flatMap(item -> ChainFile.parse(item.name()).stream())
                        .map(ChainFile::chain)
                        .distinct()
                        .toList();
    }

    @Test
    void a_dealing_ends_every_chain_that_has_the_old_share() throws IOException {
        Group first = dealt(false);
        List<String> before = chains();
        assertEquals(1, before.size());
        share(joined(after(first), ams, fra, prg));
        assertEquals(1, chains().size());
        assertNotEquals(before, chains());
    }
}
