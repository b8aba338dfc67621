// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchPredicates.are;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.ferrohsm.architecture.ProductClasses.CLASSES;

import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which classes may see a secret. */
@Tag("one-jdk")
class SecretBytesRuleTest {
    @Test
    void secret_bytes_are_read_only_where_they_are_computed_with_or_sealed() {
        noClasses()
                .that(are(not(resideInAnyPackage(
                        ArchitectureTest.FAMILY + "..",
                        "org.ferrohsm.core.seal..",
                        "org.ferrohsm.crypto.primitive..",
                        "org.ferrohsm.core.secret..",
                        "org.ferrohsm.crypto.threshold..",
                        "org.ferrohsm.cli.softhsm..",
                        "org.ferrohsm.cli.nss..",
                        "org.ferrohsm.cli.pkcs11..",
                        "org.ferrohsm.cli.pki..",
                        "org.ferrohsm.audit.."))))
                // Objects are encoded for sealing, and what is extractable is shown and digested on request.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.token.ObjectCodec")
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.token.PrivateRows")
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.ObjectService")
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.CryptoService")
                // A PIN goes to the daemon that checks it.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.wire.WireWriter")
                // A wrapped key is a message to its cipher, and loses its filling when it is unwrapped.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.AuthenticatedWrapper")
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.ZeroPadding")
                // CKM_HKDF_DATA derives an object that anybody may read.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.DerivedData")
                // A shared secret goes to a client of the HTTP service, if the rules for exporting it are met.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.SharedSecrets")
                // A key that was created to be handed out goes to its KMIP client.
                .and()
                .doNotHaveFullyQualifiedName("org.ferrohsm.core.service.HeldKeys")
                .should()
                .callMethod(SecretBytes.class, "use", java.util.function.Function.class)
                .check(CLASSES);
    }
}
