// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ApplyModulesTest extends ApplyFixture {
    private static final String SIGN = "key sign release --in @/policy.json --out @/signature" + USER;

    @Test
    void a_file_brings_a_module_and_approvers_see_it_change() throws IOException {
        byte[] no = Wasm.deciding("i32.const 0", "(data (i32.const 16) \"not today\")");
        byte[] yes = Wasm.deciding("i32.const 1");
        edit(
                "policy.json",
                "\"approvals\": [{\"group\": \"release\", \"count\": 2}]",
                "\"module\": {\"approvals\": [{\"group\": \"release\", \"count\": 2}], \"sha256\": \"" + Wasm.sha256(no)
                        + "\"}");
        assertTrue(exits(2, APPLY).err().contains("list its file in \"modules\""));
        edit("ferrohsm.json", "\"policy.json\",", "\"policy.json\", \"modules\": [\"it.wasm\"],");
        Files.write(folder.resolve("it.wasm"), no);
        setUp();
        assertTrue(exits(8, SIGN).err().contains("not today"));
        assertEquals(
                "Nothing to change in the token acme.", exits(0, APPLY).out().split("\n", 2)[0]);

        Files.write(folder.resolve("it.wasm"), yes);
        assertTrue(exits(2, APPLY).err().contains("it.wasm is not a module of this policy"));
        edit("policy.json", Wasm.sha256(no), Wasm.sha256(yes));
        edit("policy.json", "\"version\": 1", "\"version\": 2");
        String difference = String.join("\n", change(""));
        assertTrue(difference.contains("module " + Wasm.sha256(no) + " → " + Wasm.sha256(yes)), difference);
        exits(0, SIGN);
    }
}
