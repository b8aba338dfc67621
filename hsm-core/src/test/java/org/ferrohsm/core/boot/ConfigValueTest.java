// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values as people write them. HOME in a text below is the home folder. */
class ConfigValueTest {
    @TempDir
    Path home;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void start_from_an_empty_home() {
        environment.put("HOME", home.toString());
        environment.put("FERROHSM_CONF", home.resolve("ferrohsm.conf").toString());
    }

    private HsmConfig read(String text) throws IOException {
        Files.writeString(home.resolve("ferrohsm.conf"), text.replace("HOME", home.toString()));
        return HsmConfig.load(environment);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "store = sqlite:~/s/store.db",
                "store = sqlite:HOME/s/store.db   # ours",
                "store = sqlite:HOME/s/store.db\t#ours",
                "store = \"sqlite:HOME/s/store.db\"",
                "store = sqlite:\"HOME/s/store.db\" # ours",
                "store = '~/s/store.db'",
                "\uFEFF  store=sqlite:~/s/store.db  \r\n\r\n# ours\r\n",
            })
    void a_store_is_found_however_its_path_is_written(String line) throws IOException {
        assertEquals(
                "sqlite:" + home + "/s/store.db",
                read(line.replace("= '~", "= 'sqlite:~")).store());
    }

    @Test
    void other_paths_are_understood_in_the_same_way() throws IOException {
        HsmConfig config = read("""
                seal.key.file = "~/my keys/seal.key"   # in quotes
                audit.key.folder = ~
                daemon.socket = ${config}/socket # ours
                audit.anchors = file:~/notes witness:http://127.0.0.1/#key git:HOME/git # two
                pin.tries = 5 # not ten
                """);
        assertEquals(home.resolve("my keys/seal.key"), config.sealKeyFile());
        assertEquals(home, config.auditKeyFolder());
        assertEquals(home.resolve(".config/ferrohsm/socket"), config.daemon().socket());
        assertEquals("file:" + home + "/notes witness:http://127.0.0.1/#key git:" + home + "/git", config.anchors());
        assertEquals(5, config.pinTries());
    }

    @Test
    void a_place_or_an_anchor_in_a_home_folder_with_a_space_is_one_path() throws IOException {
        Path spaced = home.resolve("Ann Lee");
        environment.put("HOME", spaced.toString());

        HsmConfig config = read("backup.to = ~/one ~/two\naudit.anchors = file:~/notes\n");

        assertEquals(List.of(spaced + "/one", spaced + "/two"), config.values().words(ConfigKey.BACKUP_TO));
        assertEquals(List.of("file:" + spaced + "/notes"), config.values().words(ConfigKey.AUDIT_ANCHORS));
    }

    @Test
    void a_purpose_is_a_text_of_which_nothing_is_a_comment() throws IOException {
        assertEquals(
                "release 1.0 for ticket #42",
                read("approval.purpose = release 1.0 for ticket #42").purpose());
        assertEquals(
                "ticket #42",
                read("approval.purpose = 'ticket #42' # asked for").purpose());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "store = sqlite:${home}/store.db",
                "store = sqlite:$HOME_FOLDER/store.db",
                "store = sqlite:~alice/store.db",
                "store = sqlite:hsm/store.db",
                "store = sqlite:./store.db",
                "seal.key.file = seal.key",
                "daemon.socket = daemon.sock",
                "audit.anchors = file:notes",
            })
    void a_path_that_would_be_another_file_in_each_folder_is_refused_with_its_line(String line) throws IOException {
        Files.writeString(home.resolve("ferrohsm.conf"), "# first\n" + line + "\n");
        assertFault(Fault.ARGUMENTS_BAD, () -> HsmConfig.load(environment), "ferrohsm.conf line 2 has ");
    }

    @Test
    void a_variable_may_name_a_file_in_the_working_folder() {
        environment.remove("FERROHSM_CONF");
        environment.put("FERROHSM_STORE", "sqlite:some/store.db");
        assertEquals("sqlite:some/store.db", HsmConfig.load(environment).store());
        environment.put("FERROHSM_STORE", "sqlite:~/store.db");
        assertEquals("sqlite:" + home + "/store.db", HsmConfig.load(environment).store());
        environment.put("FERROHSM_STORE", "sqlite:/srv/a #1/store.db");
        assertEquals("sqlite:/srv/a #1/store.db", HsmConfig.load(environment).store());
    }

    @Test
    void a_store_that_was_made_under_the_name_as_it_stands_goes_on_to_be_used() throws IOException {
        Path old = Files.createFile(home.resolve("store.db # ours"));
        assertEquals(
                "sqlite:" + old, read("store = sqlite:HOME/store.db # ours\n").store());
        Files.createFile(home.resolve("store.db"));
        assertFault(
                Fault.ARGUMENTS_BAD, () -> HsmConfig.load(environment), home + "/store.db,", old.toString(), "line 1");
    }

    @Test
    void a_file_in_another_encoding_is_refused_by_name() throws IOException {
        Path file = Files.write(home.resolve("ferrohsm.conf"), "node = a\n".getBytes(StandardCharsets.UTF_16));
        assertFault(Fault.ARGUMENTS_BAD, () -> HsmConfig.load(environment), file + " is in UTF-16");
        Files.write(file, "# Schl\u00FCssel\n".getBytes(StandardCharsets.ISO_8859_1));
        assertFault(Fault.ARGUMENTS_BAD, () -> HsmConfig.load(environment), "line 1", "not UTF-8");
    }

    @Test
    void a_no_break_space_is_named_instead_of_becoming_part_of_the_value() throws IOException {
        Files.writeString(home.resolve("ferrohsm.conf"), "node =\u00a0one");
        assertFault(Fault.ARGUMENTS_BAD, () -> HsmConfig.load(environment), "line 1 has a no-break space");
    }
}
