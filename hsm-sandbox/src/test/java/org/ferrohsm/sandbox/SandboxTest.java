// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.sandbox.Outcome.Kind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SandboxTest {
    private static final String YES = "i32.const 1";
    private static final String STEPS = "it took more than 1,000,000 steps";

    private final Main sandbox = new Main();

    /** A missing program can skip a class's set-up, but not a source of arguments. */
    @BeforeAll
    static void findTheAssembler() {
        Wasm.deciding(YES);
    }

    private Outcome decide(byte[] module) {
        return sandbox.answer(new Order(true, Wasm.sha256(module), module, new byte[] {'{', '}'}, new byte[3]));
    }

    private Outcome check(byte[] module) {
        return sandbox.answer(new Order(false, Wasm.sha256(module), module, new byte[0], new byte[0]));
    }

    static Stream<Arguments> runaways() {
        return Stream.of(
                arguments("(loop br 0) " + YES, "", STEPS),
                arguments("(loop (memory.fill (i32.const 0) (i32.const 0) (i32.const 131072)) br 0) " + YES, "", STEPS),
                arguments("(memory.copy (i32.const 0) (i32.const 0) (i32.const -1)) " + YES, "", STEPS),
                arguments(
                        "(loop (drop (table.grow 0 (ref.null func) (i32.const 0))) br 0) " + YES,
                        "(table 9999 funcref)",
                        STEPS),
                arguments(YES, "(func $spin (loop br 0)) (start $spin)", STEPS),
                arguments("(call $decide (i32.const 0) (i32.const 0))", "", "256 nested calls"),
                arguments(
                        "(call_indirect (param i32 i32) (result i32) (i32.const 0) (i32.const 0) (i32.const 0))",
                        "(table funcref (elem $decide))",
                        "256 nested calls"),
                arguments("(loop (drop (memory.grow (i32.const 1))) br 0) " + YES, "", "more than 4 MiB"),
                arguments("(drop (memory.grow (i32.const -1))) " + YES, "", "more than 4 MiB"),
                arguments(
                        "(drop (table.grow 0 (ref.null func) (i32.const 10000))) " + YES,
                        "(table 1 funcref)",
                        "10,000 table"),
                arguments("unreachable", "", "it trapped"),
                arguments("(i32.load (i32.const 131072))", "", "it trapped"),
                arguments("(i32.div_u (i32.const 1) (i32.const 0))", "", "it trapped"),
                arguments("i32.const 3", "", "it answered 3"),
                arguments("i32.const -1", "", "it answered -1"));
    }

    @ParameterizedTest
    @MethodSource("runaways")
    void a_trap_a_limit_or_another_answer_fails(String body, String more, String cause) {
        Outcome outcome = decide(Wasm.deciding(body, more));
        assertEquals(Kind.FAILED, outcome.kind());
        assertTrue(outcome.text().contains(cause), outcome.text());
    }

    static Stream<Arguments> unfit() {
        String buffer = "(func (export \"buffer\") (param i32) (result i32) i32.const 8)";
        String decide = "(func (export \"decide\") (param i32 i32) (result i32) i32.const 1)";
        String memory = "(memory (export \"memory\") %s)";
        byte[] good = Wasm.deciding(YES);
        return Stream.of(
                arguments("(module)".getBytes(StandardCharsets.US_ASCII), "not a WebAssembly binary"),
                arguments(Arrays.copyOf(good, good.length - 2), "not valid WebAssembly"),
                // One type: a struct without fields.
                arguments(HexFormat.of().parseHex("0061736d010000000103015f00"), "garbage-collected"),
                arguments(Wasm.of("(import \"wasi\" \"clock\" (func))"), "imports wasi.clock"),
                arguments(Wasm.of(memory.formatted("1 1 shared") + buffer + decide), "threads"),
                arguments(Wasm.deciding("(i32.atomic.load (i32.const 0))"), "threads"),
                arguments(Wasm.deciding("(v128.any_true (v128.const i64x2 0 1))"), "SIMD"),
                arguments(Wasm.deciding("(drop (f64x2.abs (f64x2.splat (f64.const 1)))) " + YES), "SIMD"),
                arguments(Wasm.deciding("(local v128) " + YES), "SIMD"),
                arguments(Wasm.deciding("throw 0", "(tag)"), "exceptions"),
                arguments(Wasm.deciding("(return_call $decide (i32.const 0) (i32.const 0))"), "tail calls"),
                arguments(Wasm.of(memory.formatted("65") + buffer + decide), "65 pages"),
                arguments(Wasm.deciding(YES, "(memory 1)"), "2 memories"),
                arguments(Wasm.deciding(YES, "(table 1 funcref) (table 1 funcref)"), "2 tables"),
                arguments(Wasm.deciding(YES, "(table 10000000 funcref)"), "10,000,000 table entries"),
                arguments(Wasm.deciding("(local" + " i64".repeat(2049) + ") " + YES), "2,049 locals"),
                arguments(Wasm.deciding("block ".repeat(600) + "end ".repeat(600) + YES), "nested blocks"),
                arguments(Wasm.deciding("nop ".repeat(200_000) + YES), "the limit is 200,000"),
                arguments(Wasm.deciding(YES, "(func (param" + " i32".repeat(65) + "))"), "65 parameters"),
                arguments(Wasm.deciding(YES, "(func $trap unreachable) (start $trap)"), "it trapped"),
                arguments(Wasm.of("(memory 1)" + buffer + decide), "export its memory"),
                arguments(Wasm.of(memory.formatted("1") + decide), "function \"buffer\""),
                arguments(
                        Wasm.of(memory.formatted("1") + buffer + buffer.replace("buffer", "decide")),
                        "must take 2 i32"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("unfit")
    void a_check_refuses_an_unfit_module_with_the_cause(byte[] module, String cause) {
        Outcome outcome = check(module);
        assertEquals(Kind.FAILED, outcome.kind());
        assertTrue(outcome.text().contains(cause), outcome.text());
    }

    @Test
    void steps_are_counted_as_specified() {
        // Each function of the interface ends with a constant and an `end`.
        assertEquals(new Outcome(Kind.ALLOW, 4, ""), decide(Wasm.deciding(YES)));
        assertEquals(
                4 + 4 + 10,
                decide(Wasm.deciding("(memory.fill (i32.const 0) (i32.const 0) (i32.const 703)) " + YES))
                        .steps());
        assertEquals(
                4 + 2,
                decide(Wasm.deciding("(local" + " i32".repeat(128) + ") " + YES))
                        .steps());
        assertEquals(
                4 + 3 + 62 * 1024,
                decide(Wasm.deciding("(drop (memory.grow (i32.const 62))) " + YES))
                        .steps());
        assertEquals(
                4 + 2,
                decide(Wasm.deciding(YES, "(func $first nop) (start $first)")).steps());
    }

    @Test
    void exactly_256_calls_can_be_nested() {
        String down = "(func $down (param i32) (result i32) (if (result i32) (local.get 0)"
                + " (then (call $down (i32.sub (local.get 0) (i32.const 1)))) (else (i32.const 1))))";
        assertEquals(
                Kind.ALLOW,
                decide(Wasm.deciding("(call $down (i32.const 254))", down)).kind());
        assertEquals(
                Kind.FAILED,
                decide(Wasm.deciding("(call $down (i32.const 255))", down)).kind());
    }

    @Test
    void nothing_is_left_from_the_decision_before() {
        byte[] module = Wasm.deciding(
                """
                (memory.init $text (i32.const 100) (i32.const 0) (i32.const 2)) (data.drop $text)
                (table.init $functions (i32.const 0) (i32.const 0) (i32.const 1)) (elem.drop $functions)
                (i32.add (i32.add (table.grow 0 (ref.null func) (i32.const 1)) (global.get $calls))
                         (i32.add (i32.load (i32.const 0)) (i32.sub (memory.grow (i32.const 1)) (i32.const 2))))
                (global.set $calls (i32.const 7)) (i32.store (i32.const 0) (i32.const 7))""",
                "(global $calls (mut i32) (i32.const 0)) (table 1 funcref) (data $text \"ab\") (elem $functions func $decide)");
        Outcome first = decide(module);
        assertEquals(Kind.ALLOW, first.kind(), first.text());
        assertEquals(first, decide(module));
    }

    @Test
    void a_reason_ends_at_a_zero_byte_or_after_200() {
        assertEquals(
                "no",
                decide(Wasm.deciding("i32.const 0", "(data (i32.const 16) \"no\\00more\")"))
                        .text());
        assertEquals(
                "a".repeat(200),
                decide(Wasm.deciding("i32.const 2", "(data (i32.const 16) \"" + "a".repeat(300) + "\")"))
                        .text());
    }

    @Test
    void a_buffer_outside_the_memory_fails() {
        for (int address : new int[] {0, -4, 65533}) {
            Outcome outcome = decide(Wasm.of("""
                    (memory (export "memory") 1) (func (export "decide") (param i32 i32) (result i32) i32.const 1)
                    (func (export "buffer") (param i32) (result i32) i32.const %d)""".formatted(address)));
            assertEquals(new Outcome(Kind.FAILED, 2, "its buffer has no room for 5 bytes"), outcome);
        }
    }

    @Test
    void a_changed_byte_never_ends_the_sandbox() {
        Random random = new Random(43);
        Set<Kind> seen = EnumSet.noneOf(Kind.class);
        for (int i = 0; i < 300; i++) {
            byte[] module = Wasm.echoing(true).clone();
            module[random.nextInt(module.length)] = (byte) random.nextInt(128);
            seen.add(decide(module).kind());
        }
        assertTrue(seen.containsAll(Set.of(Kind.DENY, Kind.FAILED)), seen::toString);
    }
}
