// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes of a policy document: what is read decides, the rest is refused with words. */
class PolicyFuzzTest {
    private static final KeyFacts KEY = new KeyFacts(Set.of("release"), Cko.CKO_PRIVATE_KEY, "release-2026");

    static List<Path> inputs() {
        return Corpus.of("policy");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void a_document_decides_or_is_refused_with_words(Path input) throws IOException {
        fuzzerTestOneInput(Files.readAllBytes(input));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        PolicyDocument policy;
        try {
            policy = PolicyReader.read(input);
        } catch (HsmException e) {
            assertEquals(Fault.ARGUMENTS_BAD, e.fault());
            assertNotNull(e.getMessage());
            return;
        }
        assertEquals(List.of(), PolicyDifference.between(Optional.of(policy), policy));
        for (GovernedOperation operation : GovernedOperation.values()) {
            assertNotNull(
                    policy.decide(List.of(Ask.called(operation, KEY)), null, RequesterId.parse("uid:1"), Instant.EPOCH)
                            .reason());
        }
        if (policy.isOutdated()) {
            upgrade(input, policy);
        }
    }

    private static void upgrade(byte[] input, PolicyDocument policy) {
        try {
            PolicyDocument after = PolicyUpgrade.of(input, 0).after();
            assertEquals(policy.administered(), after.administered());
            assertEquals(policy.rules().size(), after.rules().size());
        } catch (HsmException e) {
            assertEquals(Fault.ARGUMENTS_BAD, e.fault());
        }
    }
}
