// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {

    @TempDir
    Path folder;

    @Test
    void whatever_is_created_is_private() throws IOException {
        Path file = folder.resolve("key");
        PrivateFiles.create(file).close();

        for (Path made : List.of(
                file,
                PrivateFiles.createFolders(folder.resolve("a/b")),
                folder.resolve("a"),
                PrivateFiles.createTempFile(folder, "x"),
                PrivateFiles.createTempFolder(folder, "x"))) {
            Access access = Access.of(made);
            assertTrue(access.isWithin(Access.Limit.PRIVATE), made + ": " + access.description());
        }
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void a_file_that_got_a_wider_acl_is_made_private_unless_it_has_a_reader() throws IOException {
        Path file = folder.resolve("key");
        try (FileChannel writer = PrivateFiles.create(file)) {
            letEveryoneRead(file);
            Host.PLATFORM.confirmPrivate(file);
            assertTrue(writer.isOpen() && Access.of(file).isWithin(Access.Limit.PRIVATE));

            letEveryoneRead(file);
            try (FileChannel reader = FileChannel.open(file)) {
                assertEquals(0, reader.size());
                assertTrue(assertThrows(IOException.class, () -> Host.PLATFORM.confirmPrivate(file))
                        .toString()
                        .contains("before it was private"));
            }
        }
    }

    private static void letEveryoneRead(Path file) throws IOException {
        List<AclEntry> entries = new ArrayList<>(WindowsAcl.privateEntries(false));
        entries.add(AclEntry.newBuilder(entries.get(0))
                .setPrincipal(
                        file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("Everyone"))
                .build());
        WindowsAcl.view(file).setAcl(entries);
    }

    @Test
    void a_file_that_exists_is_not_opened() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "old");

        assertThrows(FileAlreadyExistsException.class, () -> PrivateFiles.create(file));
        assertEquals("old", Files.readString(file));
    }

    @Test
    void access_is_copied() throws IOException {
        Path copy = Files.createFile(folder.resolve("copy"));

        PrivateFiles.copyAccess(PrivateFiles.createTempFile(folder, "x"), copy);

        assertTrue(Access.of(copy).isWithin(Access.Limit.PRIVATE));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no modes; WindowsAclTest has its cases")
    void each_bit_of_a_mode_breaks_the_limits_that_name_it() throws IOException {
        Map<String, String> broken = Map.of(
                "rwx------", "[]",
                "rw-r-----", "[PRIVATE]",
                "rw------x", "[PRIVATE]",
                "rw--w----", "[PRIVATE, NO_OTHER_WRITER, NO_GROUP_WRITE]",
                "rw-----w-", "[PRIVATE, NO_OTHER_WRITER, NO_WORLD_WRITE]");
        Path file = Files.createFile(folder.resolve("file"));
        for (Map.Entry<String, String> mode : broken.entrySet()) {
            Access access =
                    Access.of(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode.getKey())));
            assertEquals(
                    mode.getValue(),
                    Stream.of(Access.Limit.values())
                            .filter(limit -> !access.isWithin(limit))
                            .toList()
                            .toString());
        }
    }
}
