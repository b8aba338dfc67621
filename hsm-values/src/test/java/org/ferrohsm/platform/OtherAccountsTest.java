// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherAccountsTest {
    @TempDir
    Path folder;

    private Path inner;
    private Path file;

    @BeforeEach
    void makeFile() throws IOException {
        assumeTrue(Accounts.isRoot());
        folder = folder.toRealPath();
        inner = Files.createDirectory(folder.resolve("inner"));
        file = Files.createFile(inner.resolve("file"));
    }

    private static void chmod(Path path, String mode) throws IOException {
        Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }

    private static String way(Path path) {
        return OtherAccounts.wayToChange(path).orElse("none");
    }

    @Test
    void the_owner_of_a_file_or_of_any_folder_above_it_can_change_it() throws IOException {
        assertEquals("none", way(file));
        for (Path owned : List.of(file, inner, folder)) {
            Accounts.give(owned, "uid:4242");
            assertEquals(owned + " belongs to uid:4242", way(file));
        }
    }

    @Test
    void others_can_write_through_any_group_since_its_bits_may_be_the_mask_of_an_acl() throws IOException {
        for (Path open : List.of(file, inner, folder)) {
            chmod(open, "775");
            assertEquals("other users can write to " + open + " (chmod g-w ends that)", way(file));
            chmod(open, "755");
        }
    }

    @Test
    void the_sticky_bit_protects_only_a_folder() throws IOException {
        chmod(folder, "777");
        assertEquals("other users can write to " + folder, way(file));
        chmod(folder, "1777");
        assertEquals("none", way(file));
        chmod(inner, "1777");
        assertEquals("other users can write to " + inner, way(file));
    }

    @Test
    void every_link_on_the_way_counts() throws IOException {
        Path theirs = Files.createDirectory(folder.resolve("theirs"));
        Files.createSymbolicLink(theirs.resolve("second"), Path.of("../inner"));
        Path first = Files.createSymbolicLink(folder.resolve("first"), Path.of("theirs/second/file"));
        assertEquals("none", way(first));
        Accounts.give(theirs, "uid:4242");
        assertEquals(theirs + " belongs to uid:4242", way(first));
    }

    @Test
    void a_slash_after_a_link_does_not_hide_it() throws Exception {
        Path theirs = Files.createDirectory(folder.resolve("theirs"));
        Files.createSymbolicLink(theirs.resolve("last"), Path.of("../inner"));
        Files.createSymbolicLink(folder.resolve("second"), Path.of("theirs/last"));
        Accounts.give(theirs, "uid:4242");
        // Java would remove the slashes, and cannot write a name that is not UTF-8.
        link("second", "\\344");
        for (String target : List.of("second/", "second//", "second//.", "second/.", "\\344/")) {
            link(target, "first");
            assertEquals(theirs + " belongs to uid:4242", way(folder.resolve("first/file")), target);
        }
    }

    private void link(String target, String name) throws Exception {
        ProcessBuilder ln = new ProcessBuilder("sh", "-c", "ln -sfn $(printf $0) $(printf $1)", target, name);
        assertEquals(0, ln.directory(folder.toFile()).start().waitFor());
    }

    @Test
    void a_link_of_another_account_and_a_folder_for_all_are_open_steps() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), inner);
        assertFalse(OtherAccounts.isOpenStep(link));
        Files.setAttribute(link, "unix:uid", 4242, LinkOption.NOFOLLOW_LINKS);
        assertTrue(OtherAccounts.isOpenStep(link));
        chmod(inner, "1777");
        assertFalse(OtherAccounts.isOpenStep(inner));
        chmod(inner, "777");
        assertTrue(OtherAccounts.isOpenStep(inner));
    }

    @Test
    void a_path_that_leads_nowhere_is_not_trusted() throws IOException {
        Path loop = folder.resolve("loop");
        assertTrue(OtherAccounts.wayToChange(loop).isPresent());
        assertTrue(
                OtherAccounts.wayToChange(Files.createSymbolicLink(loop, loop)).isPresent());
        assertEquals(Optional.empty(), OtherAccounts.wayToChange(Path.of("/dev/null")));
    }

    @Test
    void only_the_sockets_own_folder_may_be_given_to_another_account() throws IOException {
        assumeTrue(Host.isLinux());
        Path socket = inner.resolve("daemon.sock");
        Accounts.give(inner, "uid:4242");
        assertFalse(OtherAccounts.canMakeSocket(socket));
        Accounts.give(folder, "uid:4242");
        assertTrue(OtherAccounts.canMakeSocket(socket));
    }

    @Test
    void a_link_of_roots_does_not_hide_whose_folder_has_the_socket() throws IOException {
        assumeTrue(Host.isLinux());
        Files.createDirectory(inner.resolve("own"));
        Path socket = Files.createSymbolicLink(folder.resolve("link"), inner).resolve("own/daemon.sock");
        assertFalse(OtherAccounts.canMakeSocket(socket));
        Accounts.give(inner, "uid:4242");
        assertTrue(OtherAccounts.canMakeSocket(socket));
    }

    @Test
    void where_anyone_can_make_the_sockets_folder_it_must_be_there_and_be_ours() throws IOException {
        assumeTrue(Host.isLinux());
        Path socket = inner.resolve("daemon.sock");
        Path later = folder.resolve("later/daemon.sock");
        assertFalse(OtherAccounts.canMakeSocket(later));
        chmod(folder, "1777");
        assertTrue(OtherAccounts.canMakeSocket(later));
        assertFalse(OtherAccounts.canMakeSocket(socket));
        chmod(inner, "1777");
        assertTrue(OtherAccounts.canMakeSocket(socket));
        chmod(inner, "755");
        Accounts.give(inner, "uid:4242");
        assertTrue(OtherAccounts.canMakeSocket(socket));
    }
}
