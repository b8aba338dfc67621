// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IneffectiveSettingTest {
    @TempDir
    Path folder;

    private ConfigValues config(String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("ferrohsm.conf"), lines.replace(';', '\n'));
        return ConfigValues.load(Map.of("FERROHSM_CONF", file.toString(), "HOME", folder.toString()), Map.of());
    }

    private static String keys(List<IneffectiveSetting> settings) {
        return settings.stream().map(setting -> setting.key().key()).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    remote = /a; approval.wait = 9; gcm.iv = written; remote.timeout = 3 | ''
                    remote = /a; pin.tries = 3; serve.rate = 1                           | pin.tries serve.rate
                    remote = /a; pin.tries = 10                                          | ''
                    remote.call-timeout = 3; pin.tries = 3; serve.rate = 1               | remote.call-timeout
                    mode = daemon; daemon.linger-seconds = 1                             | daemon.linger-seconds
                    audit.anchor.when-away = stop                                        | audit.anchor.when-away
                    audit.anchor.when-away = stop; audit.anchors = file:/a               | ''
                    audit.mode = per-use; audit.lease.uses = 5                           | audit.lease.uses
                    serve.acme.profile = shortlived; serve.otlp.ca = /a                  | serve.acme.profile serve.otlp.ca
                    """)
    void a_setting_is_reported_only_where_nothing_reads_it(String lines, String expected) throws IOException {
        assertEquals(expected, keys(IneffectiveSetting.ofProgram(config(lines))));
    }

    @Test
    void the_daemon_and_the_service_each_speak_of_their_own_settings() throws IOException {
        ConfigValues shared =
                config("audit.anchor.spool = 5; serve.kms.key = k; remote.timeout = 3; approval.wait = 5");
        assertEquals("audit.anchor.spool", keys(IneffectiveSetting.ofDaemon(shared)));
        assertEquals("serve.kms.key", keys(IneffectiveSetting.ofService(shared)));

        assertTrue(keys(IneffectiveSetting.ofEmbeddedJava(shared)).contains("approval.wait"));
    }

    @Test
    void under_a_daemon_only_what_differs_is_reported_and_no_text_is_sent() throws IOException {
        ConfigValues daemon = config("pin.tries = 3; audit.mode = lease; approval.wait = 1");
        ConfigValues own = config(
                "pin.tries = 3; audit.mode = per-use; approval.wait = 9; audit.anchors = tsa:https://u:secret@a.example");
        assertEquals("audit.mode audit.anchors", keys(IneffectiveSetting.underDaemon(own, lines -> {
            assertFalse(lines.toString().contains("secret"));
            return IneffectiveSetting.differing(daemon, lines);
        })));
    }

    @Test
    void only_what_describes_the_program_travels() throws IOException {
        CallerSettings settings = CallerSettings.of(config("approval.wait = 9; pin.tries = 99; slots.free = false"));
        assertEquals("slots.free=false\napproval.wait=9\n", settings.lines());
        assertEquals(
                settings, CallerSettings.ofLines(List.of("audit.mode=per-use", "approval.wait=9", "slots.free=false")));
    }
}
