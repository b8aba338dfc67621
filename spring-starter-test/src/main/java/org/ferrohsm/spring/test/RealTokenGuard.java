// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Stops the context of a test without an annotation before it opens the real token. A context without the starter's beans, such
 * as that of a slice, starts as usual. All guards are equal, so they do not keep Spring from caching contexts.
 */
record RealTokenGuard() implements ContextCustomizer {
    /** The starter's bean that logs in. */
    private static final String REGISTRATION = "ferroHsmRegistration";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
        context.addBeanFactoryPostProcessor(beans -> {
            if (beans.containsBeanDefinition(REGISTRATION)) {
                throw new IllegalStateException(merged.getTestClass().getName()
                        + " would open the real FerroHSM token: annotate it with @WithTestToken, or with"
                        + " @WithRealToken if that is intended");
            }
        });
    }
}
