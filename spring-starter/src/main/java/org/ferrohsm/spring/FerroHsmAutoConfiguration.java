// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import org.ferrohsm.jca.FerroHsmProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Gives a Spring Boot application the provider, its key store, SSL bundles and a health indicator. */
@AutoConfiguration
public final class FerroHsmAutoConfiguration {
    private static final String HEALTH_ENABLED = "management.health.ferrohsm.enabled";

    FerroHsmAutoConfiguration() {}

    @Bean
    @Fallback
    KeyStore ferroHsmKeyStore(FerroHsmProvider provider) throws GeneralSecurityException, IOException {
        KeyStore keys = KeyStore.getInstance("FERROHSM", provider);
        keys.load(null, null);
        return keys;
    }

    @Bean
    TokenBundles ferroHsmSslBundles(@Qualifier("ferroHsmKeyStore") KeyStore keys, Environment environment) {
        return new TokenBundles(keys, FerroHsmProperties.of(environment).ssl().bundle(), Clock.systemUTC());
    }

    @Bean
    WebServers ferroHsmWebServers() {
        return new WebServers();
    }

    /** A test, or an application with a provider of its own, has no use for these. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(FerroHsmProvider.class)
    static final class RealToken {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static RegisteredProvider ferroHsmRegistration(Environment environment) {
            return new RegisteredProvider(environment);
        }

        /**
         * Spring creates post-processors first, and destroys beans in reverse order, after the web server has drained. So the
         * provider outlives every bean, also one that only finds it by name.
         */
        @Bean
        static BeanPostProcessor ferroHsmComesFirst(RegisteredProvider registration) {
            return new BeanPostProcessor() {};
        }

        @Bean(destroyMethod = "")
        FerroHsmProvider ferroHsmProvider(RegisteredProvider registration) {
            return registration.provider();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(SanitizingFunction.class)
    static final class Endpoints {
        @Bean
        SanitizingFunction ferroHsmPinSanitizer(Environment environment) {
            return new PinSanitizer(FerroHsmProperties.of(environment), System.getenv());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthOfBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "ferrohsmHealthIndicator")
        HealthIndicator ferrohsmHealthIndicator(FerroHsmProvider provider, TokenBundles bundles) {
            return () -> {
                TokenHealth health = TokenHealth.of(provider, bundles);
                return Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnBooleanProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthOfBoot3 {
        @Bean
        @ConditionalOnMissingBean(name = "ferrohsmHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator ferrohsmHealthIndicator(
                FerroHsmProvider provider, TokenBundles bundles) {
            return () -> {
                TokenHealth health = TokenHealth.of(provider, bundles);
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
