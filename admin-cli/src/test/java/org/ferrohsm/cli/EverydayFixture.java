// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;

/** A token under the files that {@code setup} writes on a server, for Ann, Bob and Cy. Fay has a key, but has not joined. */
abstract class EverydayFixture extends ApplyFixture {
    static final Voter FAY = Voter.named("fay");

    /** Writes the files, with a job that has an API token. */
    final void writeSetup(String options) throws IOException {
        Files.writeString(operator.configuration(), "serve.url = https://hsm.example.org\n", StandardOpenOption.APPEND);
        Files.delete(folder.resolve("ferrohsm.json"));
        Files.delete(folder.resolve("policy.json"));
        FAY.writePublicKey(folder);
        exits(
                0,
                "setup --out @/ --name acme --approvers ann,bob,cy --requesters ann,bob,cy --public-keys @/ "
                        + options);
    }

    final void setUpServer() throws IOException {
        writeSetup("--signs files,git --ci token --ci-owner dev");
        setUp();
    }

    final void bobAndCyApprove() {
        BOB.votes(operator, Verdict.APPROVE);
        CY.votes(operator, Verdict.APPROVE);
    }

    /** Runs a command, has Bob and Cy approve its one request, and runs it again. Returns what that prints. */
    final String task(String line) {
        exits(17, line + SO);
        bobAndCyApprove();
        return exits(0, line + SO).out();
    }

    /** Gives a person a PIN of their own, and returns the option with which they log in. */
    final String ownPin(String person, boolean isOfficer) {
        String who = person + (isOfficer ? " --so" : "");
        String variable = "PIN_" + person + "_" + isOfficer;
        operator.environment()
                .put(
                        variable,
                        exits(0, "user request " + who + " --json --out @/" + variable)
                                .json()
                                .get("pin")
                                .asText());
        task("user add " + who + " --request @/" + variable);
        return (isOfficer ? " --so-pin env:" : " --pin env:") + variable;
    }

    /** The exit code of a person's call for a signature: 17 if it has opened a request. */
    final int asks(String login) {
        return Voter.watching(operator, "key sign release --in @/policy.json --out @/signature" + login, remark -> {})
                .code();
    }

    /** Asks for a signature as the service does for a job with the API token in this file, which must open a request. */
    final void assertJobAsks(String file, String key) throws IOException {
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()))) {
            KeyAction sign = new KeyAction.Sign(new byte[32], KeyAction.Scheme.of("", false, false));
            assertTrue(hsm.admin()
                    .clientKeys()
                    .perform(
                            Files.readString(folder.resolve(file)).strip(),
                            KeyRequest.of(key, sign),
                            CallTerms.of("", true))
                    .waiting()
                    .isPresent());
        }
    }

    final void assertRevoked(String file) {
        assertEquals(
                Fault.PIN_INCORRECT,
                assertThrows(HsmException.class, () -> assertJobAsks(file, "release"))
                        .fault());
    }

    final List<String> column(String command, String field) {
        return exits(0, command + " --json").json().findValuesAsText(field);
    }

    /** Exports the token, and requires that applying the files changes nothing, even with {@code --prune}. */
    final void assertExportChangesNothing() {
        assertEquals(
                "[]",
                exits(0, "apply --export @/exported --replace --json" + SO)
                        .json()
                        .get("notes")
                        .toString());
        assertEquals(
                "unchanged",
                exits(0, "apply @/exported/ferrohsm.json --prune --json" + SO)
                        .json()
                        .findValue("status")
                        .asText());
    }

    static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in: " + text);
        }
    }
}
