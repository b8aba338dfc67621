// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.crypto.engine.EngineSource;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.FipsModule;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The real bc-fips, which the build copies to {@code target}. */
@Tag("slow")
@Tag("one-jdk")
class ModuleVectorTest {
    private static final FipsModule MODULE = new FipsModule(Path.of("target/bc-fips.jar"));
    private static final Engines ENGINES = new Engines(MODULE);
    private static final MechanismTable TABLE = Families.table(ENGINES);

    /** The module is slow to check each new RSA key, so most RSA vectors need {@code -Dferrohsm.module.all=true}. */
    @TestFactory
    Stream<DynamicTest> the_vectors_of_the_modules_mechanisms_end_as_published() {
        return VectorFile.all().stream()
                .filter(file -> ModuleScope.has(VectorNumbers.of(file.mechanism())))
                .flatMap(file -> {
                    VectorRunner runner = new VectorRunner(TABLE, file);
                    boolean all = !file.mechanism().contains("RSA") || Boolean.getBoolean("ferrohsm.module.all");
                    return file.cases().stream()
                            .limit(all ? Long.MAX_VALUE : 2)
                            .map(one ->
                                    dynamicTest(file.mechanism() + " at line " + one.line(), () -> runner.run(one)));
                });
    }

    @Test
    void every_row_says_of_itself_what_it_says_without_the_module() {
        MechanismTable usual = Families.table(new Engines());
        assertEquals(usual.types(), TABLE.types());
        assertEquals(usual.keyTypes(), TABLE.keyTypes());
        for (long type : usual.types()) {
            assertEquals(description(usual, type), description(TABLE, type));
        }
    }

    private static List<Object> description(MechanismTable table, long type) {
        Mechanism row = table.require(type);
        return List.of(
                row.name(),
                row.flags(),
                row.minKeySize(),
                row.maxKeySize(),
                row.parameters(),
                row.parametersOptional(),
                row.signsMessages(),
                table.keyTypes().stream().filter(row::takes).toList());
    }

    @Test
    void the_modules_engines_have_no_other_provider() {
        Engines inside = ENGINES.moduleOnly();
        assertEquals("BCFIPS", inside.signature("NONEwithECDSA").getProvider().getName());
        assertEquals(
                "BCFIPS",
                inside.only(EngineSource.BOUNCY_CASTLE)
                        .digest("SHA-256")
                        .getProvider()
                        .getName());
        assertTrue(inside.random().getClass().getName().endsWith("FipsSecureRandom"));
        assertFault(Fault.MECHANISM_INVALID, () -> inside.digest("BLAKE2B-256"));
    }

    @Test
    void a_refusal_in_approved_mode_is_a_fault_on_a_thread_that_did_not_start_the_module() {
        MODULE.provider();
        Mechanism.DigesterFactory unapproved = parameters -> EngineCall.orFault(Fault.FUNCTION_FAILED, "failed", () -> {
            Engines inside = ENGINES.moduleOnly();
            inside.cipher("AES/GCM/NoPadding")
                    .init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new SecureRandom());
            return new EngineDigester(inside, Hash.SHA256);
        });
        Mechanism.DigesterFactory guarded =
                new ModuleGuard(MODULE, ENGINES.errorState()).around(Mechanism.DigesterFactory.class, unapproved);
        CompletableFuture.runAsync(
                        () -> assertFault(Fault.MECHANISM_INVALID, () -> guarded.open(NoParameters.INSTANCE)),
                        work -> new Thread(work).start())
                .join();
        assertEquals(Optional.empty(), ENGINES.errorState().reason());
    }

    @Test
    void every_self_test_passes_in_the_module_too() {
        assertEquals(
                List.of(),
                new SelfTests(ENGINES, TABLE)
                        .all().stream()
                                .filter(test -> test.problem().isPresent())
                                .toList());
    }
}
