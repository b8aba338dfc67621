// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces the application's token with one in memory, which all tests of the JVM with the same profile share. The keys of the
 * application's SSL bundles are created with certificates for {@code localhost}. The {@link org.ferrohsm.test.TestToken} is a
 * bean.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WithTestToken {
    /** The name of the SSL bundle that trusts the test token's certificates. */
    String TRUST_BUNDLE = "test-token";

    /** The security profile: {@code default}, {@code strict} or {@code compat}. */
    String profile() default "default";

    /** The labels of further key pairs, on P-256 and with certificates, that exist before the application starts. */
    String[] keys() default {};
}
