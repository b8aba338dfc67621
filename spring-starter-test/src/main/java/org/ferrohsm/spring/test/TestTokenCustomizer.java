// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ferrohsm.spring.FerroHsmAutoConfiguration;
import org.ferrohsm.spring.FerroHsmProperties;
import org.ferrohsm.test.TestToken;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/** Puts the token of {@link WithTestToken} into a context. Tests whose customizers are equal can share a cached context. */
record TestTokenCustomizer(String profile, Set<String> keys) implements ContextCustomizer {
    private static final String STARTER = "ferroHsmInSlice";
    private static final String KEY_STORE = "ferroHsmKeyStore";

    private static @Nullable TestTokenCustomizer of(Class<?> test) {
        WithTestToken wanted = TestContextAnnotationUtils.findMergedAnnotation(test, WithTestToken.class);
        return wanted == null ? null : new TestTokenCustomizer(wanted.profile(), Set.copyOf(List.of(wanted.keys())));
    }

    private TestToken register() {
        return TestToken.builder().profile(profile).shared().register();
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
        TestToken token = register();
        Map<String, Object> properties = Map.of("ferrohsm.token", token.label(), "ferrohsm.pin", token.pin());
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("testToken", properties));

        Set<String> labels = new TreeSet<>(keys);
        FerroHsmProperties.of(context.getEnvironment()).ssl().bundle().values().stream()
                .map(FerroHsmProperties.Bundle::key)
                .filter(label -> !label.isEmpty())
                .forEach(labels::add);
        SslBundle trust = SslBundle.of(SslStoreBundle.of(null, null, certify(token, labels)));

        // As singletons, which the context does not close: the token outlives it.
        SingletonBeanRegistry beans = context.getBeanFactory();
        beans.registerSingleton("testToken", token);
        beans.registerSingleton("ferroHsmProvider", token.provider());
        SslBundleRegistrar registrar = registry -> registry.registerBundle(WithTestToken.TRUST_BUNDLE, trust);
        beans.registerSingleton("testTokenTrust", registrar);
        context.addBeanFactoryPostProcessor(factory -> completeSlice((BeanDefinitionRegistry) factory));
    }

    /** A slice such as {@code @WebMvcTest} leaves the starter out. This adds its beans for the key store and the SSL bundles. */
    private static void completeSlice(BeanDefinitionRegistry beans) {
        if (beans.containsBeanDefinition(KEY_STORE)) {
            return;
        }
        beans.registerBeanDefinition(STARTER, new RootBeanDefinition(FerroHsmAutoConfiguration.class));
        for (String name : List.of(KEY_STORE, "ferroHsmSslBundles")) {
            RootBeanDefinition bean = new RootBeanDefinition();
            bean.setFactoryBeanName(STARTER);
            bean.setFactoryMethodName(name);
            bean.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            bean.setFallback(true);
            beans.registerBeanDefinition(name, bean);
        }
    }

    /** Returns what trusts the certificates. */
    private static KeyStore certify(TestToken token, Set<String> labels) {
        try {
            for (String label : labels) {
                if (token.keyStore().getCertificate(label) == null) {
                    token.certify(label);
                }
            }
            return token.trustStore();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot create the test token's keys: " + e.getMessage(), e);
        }
    }

    /** Named in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {
        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> test, List<ContextConfigurationAttributes> attributes) {
            TestTokenCustomizer customizer = of(test);
            return customizer != null || TestContextAnnotationUtils.hasAnnotation(test, WithRealToken.class)
                    ? customizer
                    : new RealTokenGuard();
        }
    }

    /** Takes the provider's name back for a cached context, because another test's token may have it by now. */
    static final class Listener implements TestExecutionListener {
        @Override
        public void beforeTestClass(TestContext context) {
            TestTokenCustomizer customizer = of(context.getTestClass());
            if (customizer != null) {
                customizer.register();
            }
        }

        @Override
        public void beforeTestMethod(TestContext context) {
            beforeTestClass(context);
        }
    }
}
