// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.conditions.ArchPredicates.are;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.ferrohsm.architecture.ProductClasses.CLASSES;
import static org.ferrohsm.architecture.ProductClasses.isValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.CheckpointKeys;
import org.ferrohsm.audit.log.EpochKey;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.profile.ProfileRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rooms of docs/ARCHITECTURE.md and the arrows between them. */
@Tag("slow")
class ArchitectureTest {
    /** Fewer classes than this mean that the import went wrong, and every rule would hold for nothing. */
    private static final int LEAST_CLASSES = 300;

    static final String FAMILY = "org.ferrohsm.crypto.mechanism.family";

    @Test
    void the_rules_look_at_the_whole_product() {
        assertTrue(CLASSES.size() > LEAST_CLASSES, () -> "only " + CLASSES.size() + " classes were found");
        for (String room : ProductClasses.ROOTS) {
            assertTrue(
                    CLASSES.stream().anyMatch(type -> type.getPackageName().startsWith("org.ferrohsm." + room)),
                    () -> "no class of " + room + " was found");
        }
    }

    @Test
    void arrows_point_down_and_doors_do_not_know_each_other() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("jca")
                .definedBy("org.ferrohsm.jca..")
                .layer("bridge")
                .definedBy("org.ferrohsm.bridge..")
                .layer("cli")
                .definedBy("org.ferrohsm.cli..")
                .layer("rest")
                .definedBy("org.ferrohsm.rest..")
                .layer("helper")
                .definedBy("org.ferrohsm.helper..")
                .layer("sandbox")
                .definedBy("org.ferrohsm.sandbox..")
                .layer("embedded")
                .definedBy("org.ferrohsm.embedded..")
                .layer("client")
                .definedBy("org.ferrohsm.client..")
                .layer("wire")
                .definedBy("org.ferrohsm.wire..")
                .layer("core")
                .definedBy("org.ferrohsm.core..")
                .layer("audit")
                .definedBy("org.ferrohsm.audit..")
                .layer("crypto")
                .definedBy("org.ferrohsm.crypto..")
                .layer("store")
                .definedBy("org.ferrohsm.store..")
                .whereLayer("jca")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("bridge")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("cli")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("rest")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("helper")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("sandbox")
                .mayOnlyBeAccessedByLayers("core", "cli")
                .whereLayer("embedded")
                .mayOnlyBeAccessedByLayers("jca", "cli")
                .whereLayer("client")
                .mayOnlyBeAccessedByLayers("jca", "cli", "rest", "embedded")
                .whereLayer("wire")
                .mayOnlyBeAccessedByLayers("client", "bridge")
                .whereLayer("core")
                .mayOnlyBeAccessedByLayers(
                        "jca", "bridge", "cli", "rest", "embedded", "client", "wire", "audit", "crypto", "helper")
                .whereLayer("audit")
                .mayOnlyBeAccessedByLayers("bridge", "cli", "embedded", "core")
                .whereLayer("crypto")
                .mayOnlyBeAccessedByLayers("bridge", "cli", "embedded", "core", "audit")
                .whereLayer("store")
                .mayOnlyBeAccessedByLayers("core", "audit")
                .check(CLASSES);
    }

    @Test
    void only_the_platform_layer_knows_the_operating_system() throws IOException {
        assertEquals(List.of(), PlatformRule.violations(Path.of("..")));
        noClasses()
                .that()
                .resideInAPackage("org.ferrohsm.platform")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("org.ferrohsm..").and(not(resideInAPackage("org.ferrohsm.platform"))))
                .check(CLASSES);
    }

    @Test
    void the_core_and_the_log_see_only_the_api_of_the_store() {
        noClasses()
                .that()
                .resideInAnyPackage("org.ferrohsm.core..", "org.ferrohsm.audit..")
                .should()
                .dependOnClassesThat(are(resideInAnyPackage(
                        "org.ferrohsm.store.sqlite..",
                        "org.ferrohsm.store.memory..",
                        "org.ferrohsm.store.postgres..",
                        "org.ferrohsm.store.support..")))
                .check(CLASSES);
    }

    @Test
    void the_log_and_the_mechanisms_cannot_reach_the_network() {
        noClasses()
                .that()
                .resideInAnyPackage("org.ferrohsm.audit..", "org.ferrohsm.crypto..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("javax?\\.(net|nio\\.channels)\\..*(Socket|Datagram|Http|URLConnection).*")
                .check(CLASSES);
    }

    /** They are public only because the verifier is in another package. */
    @Test
    void the_keys_of_the_log_stay_in_its_module() {
        noClasses()
                .that()
                .resideOutsideOfPackage("org.ferrohsm.audit..")
                .should()
                .dependOnClassesThat(belongToAnyOf(EpochKey.class, CheckpointKeys.class))
                .check(CLASSES);
    }

    @Test
    void modules_are_parsed_and_run_only_in_the_process_of_the_sandbox() {
        noClasses()
                .that()
                .resideOutsideOfPackage("org.ferrohsm.sandbox..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("org.ferrohsm.sandbox.Main")
                .check(CLASSES);
    }

    @Test
    void only_kept_calls_know_the_stored_form_of_a_request() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(ServiceOperations|KeyCallCodec|StoredCall)(\\$.*)?")
                .should()
                .dependOnClassesThat(belongToAnyOf(KeyCall.class))
                .check(CLASSES);
    }

    @Test
    void each_package_has_one_module() {
        Map<String, Set<String>> modules = CLASSES.stream()
                .collect(Collectors.groupingBy(
                        JavaClass::getPackageName, Collectors.mapping(ProductClasses::moduleOf, Collectors.toSet())));
        modules.forEach((name, found) -> assertEquals(1, found.size(), () -> name + " is in " + found));
    }

    @Test
    void the_provider_and_the_service_need_nothing_of_the_core_but_its_values() {
        List<String> needed = CLASSES.stream()
                .filter(resideInAnyPackage("org.ferrohsm.jca..", "org.ferrohsm.rest.."))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .filter(resideInAnyPackage("org.ferrohsm.core..", "org.ferrohsm.embedded.."))
                .filter(type -> !isValue(type))
                .map(JavaClass::getName)
                .toList();
        assertEquals(List.of(), needed);
    }

    @Test
    void the_module_of_the_values_exports_only_the_faults() throws IOException {
        assertEquals(
                List.of("    exports org.ferrohsm.core.fault;"),
                Files.readAllLines(Path.of("../hsm-values/src/main/module/module-info.java")).stream()
                        .filter(line -> line.contains("exports "))
                        .toList());
    }

    @Test
    void packages_form_no_cycle() {
        slices().matching("org.ferrohsm.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void each_library_has_its_room() {
        confine(
                "java.sql..",
                "org.ferrohsm.cli.nss..",
                "org.ferrohsm.cli.softhsm..",
                "org.ferrohsm.cli.source..",
                "org.ferrohsm.store.sqlite..",
                "org.ferrohsm.store.postgres..");
        confine("org.postgresql..", "org.ferrohsm.store.postgres..");
        confine("org.sqlite..", "org.ferrohsm.store.sqlite..");
        // JNR would slow down the start of the daemon and of the library (ADR 5).
        confine("jnr..", "org.ferrohsm.helper..");
        confine("com.kenai..", "org.ferrohsm.helper..");
        confine("run.endive..", "org.ferrohsm.sandbox..");
        confine("picocli..", "org.ferrohsm.cli..");
        confine("net.jsign..", "org.ferrohsm.cli.codesign..");
        confine(
                "com.fasterxml.jackson..",
                "org.ferrohsm.cli..",
                "org.ferrohsm.rest..",
                "org.ferrohsm.core.issuer..",
                "org.ferrohsm.core.remote..",
                "org.ferrohsm.core.governance.approval..",
                "org.ferrohsm.core.governance.policy..");
        confine("org.eclipse.jetty..", "org.ferrohsm.rest.http..");
        confine("com.nimbusds..", "org.ferrohsm.rest.identity..");
        confine("org.shredzone..", "org.ferrohsm.rest.tls..");
        confine("io.prometheus..", "org.ferrohsm.rest.watch..");
        confine("java.net.http..", "org.ferrohsm.rest..", "org.ferrohsm.core.http..");
        confine(
                "org.bouncycastle..",
                "org.ferrohsm.rest.tls..",
                "org.ferrohsm.rest.kmip..",
                "org.ferrohsm.cli.codesign..",
                "org.ferrohsm.cli.nss..",
                FAMILY + "..",
                "org.ferrohsm.core.anchor..",
                "org.ferrohsm.core.revocation..",
                "org.ferrohsm.core.openpgp..",
                "org.ferrohsm.crypto.threshold..",
                "org.ferrohsm.crypto.engine..",
                "org.ferrohsm.core.seal..",
                "org.ferrohsm.crypto.primitive..",
                "org.ferrohsm.cli.pki..");
        confine(
                "javax.crypto..",
                "org.ferrohsm.rest.webhook..",
                FAMILY + "..",
                "org.ferrohsm.crypto.engine..",
                "org.ferrohsm.core.seal..",
                "org.ferrohsm.crypto.primitive..",
                "org.ferrohsm.cli.softhsm..",
                "org.ferrohsm.cli.nss..",
                "org.ferrohsm.cli.pkcs11..",
                "org.ferrohsm.cli.pki..",
                "org.ferrohsm.jca..");
    }

    private static void confine(String library, String... rooms) {
        noClasses()
                .that(are(not(resideInAnyPackage(rooms))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(CLASSES);
    }

    @Test
    void families_are_final_and_do_not_know_each_other() {
        classes()
                .that()
                .resideInAPackage(FAMILY)
                .and()
                .haveSimpleNameEndingWith("Family")
                .should()
                .haveModifier(JavaModifier.FINAL)
                .andShould(knowNoOther(FAMILY))
                .check(CLASSES);
    }

    private static ArchCondition<JavaClass> knowNoOther(String room) {
        return new ArchCondition<>("know no other family") {
            @Override
            public void check(JavaClass family, ConditionEvents events) {
                family.getDirectDependenciesFromSelf().stream()
                        .map(dependency -> dependency.getTargetClass())
                        .filter(target -> target.getPackageName().equals(room))
                        .filter(simpleNameEndingWith("Family"))
                        .filter(target -> !target.equals(family))
                        .forEach(target -> events.add(SimpleConditionEvent.violated(
                                family, family.getName() + " knows " + target.getName())));
            }
        };
    }

    @Test
    void only_code_that_speaks_pkcs11_knows_its_return_values() {
        noClasses()
                .that(are(not(resideInAnyPackage(
                        "org.ferrohsm.bridge..",
                        "org.ferrohsm.wire..",
                        "org.ferrohsm.cli.pkcs11..",
                        "org.ferrohsm.helper..",
                        "org.ferrohsm.core.ck.."))))
                .should()
                .dependOnClassesThat()
                .areAssignableTo(Ckr.class)
                .check(CLASSES);
    }

    @Test
    void the_product_never_leaves_a_rule_out() {
        for (Class<?> type : List.of(ProfileRules.class, VoteCounter.class)) {
            List<Integer> uses = CLASSES.get(type).getMethods().stream()
                    .filter(method -> method.getName().equals("without"))
                    .map(method -> method.getAccessesToSelf().size())
                    .toList();
            assertEquals(List.of(0), uses, "calls of and references to " + type.getSimpleName() + ".without");
        }
    }

    @Test
    void nothing_static_changes() {
        fields().that()
                .areStatic()
                .and()
                .areDeclaredInClassesThat()
                .doNotHaveFullyQualifiedName("org.ferrohsm.bridge.EntryPoint")
                .should()
                .beFinal()
                .check(CLASSES);
    }

    @Test
    void time_comes_from_a_clock_that_was_given() {
        noClasses()
                .that(are(not(resideInAnyPackage("org.ferrohsm.core.boot..", "org.ferrohsm.rest.boot.."))))
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .orShould()
                .callMethod(Clock.class, "systemDefaultZone")
                .check(CLASSES);
    }

    @Test
    void every_package_says_what_room_it_is_and_that_null_is_marked() {
        classes()
                .should(new ArchCondition<>("be in a package with a null-marked package-info") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        boolean marked = type.getPackage().isAnnotatedWith("org.jspecify.annotations.NullMarked");
                        if (!marked) {
                            events.add(SimpleConditionEvent.violated(
                                    type, type.getPackageName() + " has no null-marked package-info"));
                        }
                    }
                })
                .check(CLASSES);
    }
}
