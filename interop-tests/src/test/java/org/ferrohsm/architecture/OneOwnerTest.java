// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static org.ferrohsm.architecture.ProductClasses.CLASSES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.ObjectWriter;
import org.ferrohsm.store.api.StoreWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys and certificates that are known by name are written by {@code core.named} alone (docs/spec/named-keys.md). */
@Tag("slow")
class OneOwnerTest {
    private static final List<String> TRANSLATORS = List.of(
            "org.ferrohsm.cli",
            "org.ferrohsm.jca.keystore",
            "org.ferrohsm.rest",
            "org.ferrohsm.core.keyring",
            "org.ferrohsm.core.lifecycle");

    private static final Map<Class<?>, Set<String>> WRITES = Map.of(
            Session.class,
                    Set.of(
                            "create",
                            "copy",
                            "change",
                            "destroy",
                            "generate",
                            "generatePair",
                            "derive",
                            "unwrap",
                            "encapsulate",
                            "decapsulate"),
            KeyOperations.class, Set.of("importObjects"),
            ObjectService.class, Set.of("create", "createAll", "copy", "change", "destroy"),
            KeyService.class,
                    Set.of(
                            "generate",
                            "generateAll",
                            "generatePair",
                            "derive",
                            "deriveAll",
                            "unwrap",
                            "unwrapAuthenticated",
                            "encapsulate",
                            "decapsulate"),
            ObjectWriter.class, Set.of("insert", "insertEach", "update", "bindAll", "delete"),
            StoreWriter.class, Set.of("insertObjects", "updateObject", "rewriteObject", "deleteObject"));

    /** Certificates and public keys without a private key, imports that keep a source's objects as they are, and a token in memory for trying those out. */
    private static final Set<String> EXCEPTIONS = Set.of(
            "CertificateImport importObjects",
            "PublicKeyImport importObjects",
            "ObjectImport importObjects",
            "TrialToken create");

    @Test
    void the_interfaces_and_jobs_write_no_key_or_certificate_themselves() {
        Set<String> writers = CLASSES.stream()
                .filter(type -> TRANSLATORS.stream().anyMatch(type.getPackageName()::startsWith))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(OneOwnerTest::writes)
                .map(access -> outermost(access.getOriginOwner()).getSimpleName() + " " + access.getName())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(new TreeSet<>(EXCEPTIONS), writers);
    }

    private static boolean writes(JavaAccess<?> access) {
        return WRITES.entrySet().stream()
                .anyMatch(each -> each.getValue().contains(access.getName())
                        && access.getTargetOwner().isAssignableTo(each.getKey()));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(OneOwnerTest::outermost).orElse(type);
    }
}
