// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.wire.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client makes of a daemon that is away, wrong or hostile. */
class DaemonCryptokiTest {
    private static final int CURRENT = Release.GREETING;
    private static final byte[] INITIALIZED = framed(ScriptedDaemon.ok(Call.C_Initialize));

    @TempDir
    Path folder;

    private static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(8 + message.length)
                .putInt(0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private static byte[] error(long returnValue) {
        return framed(ScriptedDaemon.message(
                Call.ERROR.id(),
                Call.ERROR.response(),
                ByteBuffer.allocate(8).putLong(returnValue).array()));
    }

    private static byte[] reason(String words, String request) {
        byte[] first = words.getBytes(StandardCharsets.UTF_8);
        byte[] second = request.getBytes(StandardCharsets.UTF_8);
        return framed(ScriptedDaemon.ok(
                Call.C_FailureReason,
                ByteBuffer.allocate(8 + first.length + second.length)
                        .putInt(first.length)
                        .put(first)
                        .putInt(second.length)
                        .put(second)
                        .array()));
    }

    private HsmException failure(int version, byte[]... script) throws IOException {
        Path socket = folder.resolve("daemon.sock");
        try (ScriptedDaemon daemon = new ScriptedDaemon(socket, version, Arrays.asList(script))) {
            return assertThrows(
                    HsmException.class,
                    () -> new DaemonCryptoki(List.of(socket), "test", "").tokens(),
                    daemon::toString);
        }
    }

    @Test
    void where_nobody_listens_it_says_what_to_do() {
        DaemonCryptoki cryptoki = new DaemonCryptoki(List.of(folder.resolve("nothing")), "test", "");
        HsmException failure = assertThrows(HsmException.class, cryptoki::tokens);
        assertEquals(Fault.DEVICE_REMOVED, failure.fault());
        assertTrue(String.valueOf(failure.getMessage()).contains("ferrohsm daemon"), failure::getMessage);
    }

    @Test
    void another_version_of_the_protocol_is_no_daemon() throws IOException {
        assertEquals(Fault.DEVICE_REMOVED, failure(1).fault());
    }

    @Test
    void a_daemon_of_release_1_is_refused_with_both_releases_and_the_remedy() throws IOException {
        HsmException failure = failure(2);

        assertEquals(Fault.FUNCTION_NOT_SUPPORTED, failure.fault());
        assertEquals(
                "this program is FerroHSM 2.x, and the daemon is FerroHSM 1.x: upgrade the daemon, and restart it",
                failure.getMessage());
    }

    @Test
    void a_refusal_carries_the_daemons_words_and_the_request_for_approval() throws IOException {
        UUID request = new UUID(1, 2);
        HsmException failure = failure(
                CURRENT,
                INITIALIZED,
                error(Ckr.CKR_FUNCTION_REJECTED),
                reason("two people have to approve", request.toString()));
        assertEquals(Fault.FUNCTION_REJECTED, failure.fault());
        assertEquals("two people have to approve", failure.getMessage());
        assertEquals(request, failure.request());
    }

    @Test
    void a_daemon_that_gives_no_reasons_gives_codes() throws IOException {
        HsmException failure =
                failure(CURRENT, INITIALIZED, error(Ckr.CKR_DEVICE_MEMORY), error(Ckr.CKR_FUNCTION_NOT_SUPPORTED));
        assertEquals(Fault.DEVICE_MEMORY, failure.fault());
        assertEquals("C_GetSlotList", failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"approval-denied 00000000-0000-0001-0000-000000000002", "from-a-later-release", "key-retired", ""
            })
    void a_refusal_has_the_reason_that_the_daemon_names_if_that_fits_it(String cause) throws IOException {
        byte[] text = cause.getBytes(StandardCharsets.UTF_8);
        byte[] answer = cause.isEmpty()
                ? error(Ckr.CKR_FUNCTION_NOT_SUPPORTED)
                : framed(ScriptedDaemon.ok(
                        Call.C_FailureCause,
                        ByteBuffer.allocate(4 + text.length)
                                .putInt(text.length)
                                .put(text)
                                .array()));
        HsmException failure =
                failure(CURRENT, INITIALIZED, error(Ckr.CKR_FUNCTION_REJECTED), reason("no", ""), answer);
        boolean fits = cause.startsWith("approval-denied");
        assertEquals(List.of(Fault.FUNCTION_REJECTED, "no"), List.of(failure.fault(), failure.getMessage()));
        assertEquals(fits ? Optional.of(Reason.APPROVAL_DENIED) : Optional.empty(), failure.reason());
        assertEquals(fits ? Optional.of(new UUID(1, 2)) : Optional.empty(), failure.subject());
    }

    @Test
    void a_code_that_nobody_knows_is_a_general_error_that_names_it() throws IOException {
        HsmException failure = failure(CURRENT, INITIALIZED, error(0x4711), reason("", ""));
        assertEquals(Fault.GENERAL_ERROR, failure.fault());
        assertTrue(String.valueOf(failure.getMessage()).contains("4711"), failure::getMessage);
    }

    static Stream<Arguments> notUnderstood() {
        byte[] hugeCount = {1, 0x7f, -1, -1, -1};
        byte[] negativeCount = {1, -1, -1, -1, -1};
        byte[] left = {1, 0, 0, 0, 0, 0};
        return Stream.of(
                Arguments.of("nothing", framed(new byte[0])),
                Arguments.of("another call", framed(ScriptedDaemon.ok(Call.C_Finalize))),
                Arguments.of("another signature", framed(ScriptedDaemon.message(Call.C_GetSlotList.id(), "ay"))),
                Arguments.of("a long signature", framed(new byte[] {0, 0, 0, 4, 0x7f, -1, -1, -1})),
                Arguments.of("more slots than bytes", framed(ScriptedDaemon.ok(Call.C_GetSlotList, hugeCount))),
                Arguments.of("fewer than none", framed(ScriptedDaemon.ok(Call.C_GetSlotList, negativeCount))),
                Arguments.of(
                        "a number alone", framed(ScriptedDaemon.ok(Call.C_GetSlotList, new byte[] {0, 0, 0, 0, 9}))),
                Arguments.of("bytes left", framed(ScriptedDaemon.ok(Call.C_GetSlotList, left))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("notUnderstood")
    void an_answer_that_is_not_understood_is_a_device_error(String what, byte[] answer) throws IOException {
        assertEquals(Fault.DEVICE_ERROR, failure(CURRENT, INITIALIZED, answer).fault(), what);
    }

    static Stream<Arguments> broken() {
        return Stream.of(
                Arguments.of("announces 2 GiB", new byte[] {0, 0, 0, 0, 0x7f, -1, -1, -1}),
                Arguments.of("announces less than nothing", new byte[] {0, 0, 0, 0, -1, -1, -1, -1}),
                Arguments.of("has options", new byte[] {0, 0, 0, 1, 0, 0, 0, 0}),
                Arguments.of("announces 64 MiB and hangs up", new byte[] {0, 0, 0, 0, 4, 0, 0, 0, 1, 2, 3}),
                Arguments.of("hangs up", new byte[0]));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("broken")
    void a_frame_that_is_broken_ends_the_connection(String what, byte[] answer) throws IOException {
        assertEquals(Fault.DEVICE_REMOVED, failure(CURRENT, INITIALIZED, answer).fault(), what);
    }
}
