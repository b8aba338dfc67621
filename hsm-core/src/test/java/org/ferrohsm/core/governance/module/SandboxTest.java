// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.Signals;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.sandbox.Outcome;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SandboxTest {
    private static final ModuleInput INPUT = new ModuleInput(new byte[] {'{', '}'}, new byte[0]);
    private static final ModuleCode YES = ModuleCode.of("it", Wasm.deciding("i32.const 1"));

    private static Outcome decide(Sandbox sandbox, ModuleCode module) {
        return sandbox.decide(module.sha256(), module::bytes, INPUT);
    }

    private static List<ProcessHandle> children() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").endsWith("sandbox.Main"))
                .toList();
    }

    /** Starts the sandbox's process. */
    private static ProcessHandle childOf(Sandbox sandbox) {
        List<ProcessHandle> before = children();
        assertEquals(Outcome.Kind.ALLOW, decide(sandbox, YES).kind());
        return children().stream()
                .filter(child -> !before.contains(child))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void the_process_has_no_environment_is_replaced_when_it_dies_and_ends_with_the_sandbox() throws IOException {
        ProcessHandle second;
        try (Sandbox sandbox = new Sandbox()) {
            ProcessHandle first = childOf(sandbox);
            assertEquals("LC_ALL=C.UTF-8\0", Files.readString(Path.of("/proc/" + first.pid() + "/environ")));
            first.destroyForcibly();
            first.onExit().join();
            second = childOf(sandbox);
        }
        assertFalse(second.onExit().join().isAlive());
    }

    @Test
    void a_process_that_does_not_answer_is_a_device_error_and_is_replaced() throws Exception {
        try (Sandbox sandbox = new Sandbox(Duration.ofSeconds(1))) {
            ProcessHandle child = childOf(sandbox);
            Signals.freeze(child.pid());
            assertFault(Fault.DEVICE_ERROR, () -> decide(sandbox, YES), "did not answer within 1 s");
            assertNotEquals(child, childOf(sandbox));
        }
    }

    @Test
    void huge_modules_are_refused_and_the_largest_that_fit_can_take_turns() {
        try (Sandbox sandbox = new Sandbox()) {
            ModuleCode huge = ModuleCode.of("it", Wasm.deciding("nop ".repeat(1_000_000) + "i32.const 1"));
            assertFault(Fault.ARGUMENTS_BAD, () -> sandbox.check(huge, "it"), "it cannot be a module");
            for (int i = 0; i < 5; i++) {
                ModuleCode deep = ModuleCode.of(
                        "it",
                        Wasm.deciding(
                                "(local" + " i64".repeat(2046)
                                        + ") (drop (memory.grow (i32.sub (i32.const 64) (memory.size))))"
                                        + " (call $decide (i32.const 0) (i32.const 0))",
                                "(func " + "i64.const 1 drop ".repeat(99_000 + i % 4) + ")"));
                assertEquals(
                        "it made more than 256 nested calls",
                        decide(sandbox, deep).text());
            }
        }
    }

    @Test
    void facts_are_canonical_json() {
        CallFacts facts =
                new CallFacts("sign", "CKM_EDDSA", "a\"\\\n\037é/", Set.of("b", "a"), RequesterId.parse("uid:1 ann"));
        assertEquals(
                "{\"data-sha256\":\"e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855\","
                        + "\"label\":\"a\\\"\\\\\\n\\u001fé/\",\"mechanism\":\"CKM_EDDSA\",\"operation\":\"sign\","
                        + "\"requester\":\"uid:1 ann\",\"tags\":[\"a\",\"b\"]}",
                new String(facts.input(Message.of(new byte[0]), true).facts(), StandardCharsets.UTF_8));
        assertEquals("37361dc2fc93f65e65512c218f8707bd8a9a364421aab7fac4461d0120886e5e", INPUT.digest());
    }
}
