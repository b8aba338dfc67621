// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.io.IOException;
import java.lang.reflect.Method;
import java.security.KeyStore;
import java.util.Objects;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.apache.tomcat.util.net.SSLUtil;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ReflectionUtils;

/**
 * Gives Tomcat and Jetty the key managers of the token's bundles, also on the management port. Spring Boot gives them only a
 * bundle's key store, from which they read the key once. Other servers use the key managers anyway.
 */
final class WebServers implements ApplicationListener<ApplicationEvent> {
    /** Goes by names, because Spring Boot 3 and 4 have these classes in different packages. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (!event.getClass().getName().endsWith("WebServerInitializedEvent")) {
            return;
        }
        Object server = event.getSource();
        Method tomcat = ReflectionUtils.findMethod(server.getClass(), "getTomcat");
        Method jetty = ReflectionUtils.findMethod(server.getClass(), "getServer");
        // Only a servlet container is known to give each handshake a thread of its own, which may wait.
        boolean waits = event.getClass().getSimpleName().startsWith("Servlet");
        if (tomcat != null) {
            OfTomcat.follow(get(tomcat, server), waits);
        } else if (jetty != null && jetty.getReturnType().getName().startsWith("org.eclipse.jetty.")) {
            OfJetty.follow(get(jetty, server), waits);
        }
    }

    private static Object get(Method getter, Object server) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(getter, server));
    }

    /** A class for each server, since an application has only one of them. */
    private static final class OfTomcat {
        static void follow(Object server, boolean waits) {
            for (var connector : ((Tomcat) server).getService().findConnectors()) {
                for (var host : connector.findSslHostConfigs()) {
                    for (var certificate : host.getCertificates()) {
                        if (keyStore(certificate) instanceof TokenBundle.Store store) {
                            SslBundle bundle = store.bundle(waits);
                            SslManagerBundle managers = bundle.getManagers();
                            certificate.setSslContext(SSLUtil.createSSLContext(
                                    managers.createSslContext(bundle.getProtocol()),
                                    (X509KeyManager) managers.getKeyManagers()[0],
                                    (X509TrustManager) managers.getTrustManagers()[0]));
                        }
                    }
                }
            }
        }

        private static @Nullable KeyStore keyStore(SSLHostConfigCertificate certificate) {
            try {
                return certificate.getCertificateKeystore();
            } catch (IOException e) {
                // Tomcat has looked for a file, so this certificate is not from a bundle.
                return null;
            }
        }
    }

    private static final class OfJetty {
        static void follow(Object server, boolean waits) {
            for (var connector : ((Server) server).getConnectors()) {
                SslConnectionFactory ssl = connector.getConnectionFactory(SslConnectionFactory.class);
                if (ssl != null && ssl.getSslContextFactory().getKeyStore() instanceof TokenBundle.Store store) {
                    reload(ssl.getSslContextFactory(), store.bundle(waits));
                }
            }
        }

        private static void reload(SslContextFactory factory, SslBundle bundle) {
            try {
                factory.reload(stopped -> stopped.setSslContext(bundle.createSslContext()));
            } catch (Exception e) {
                throw new IllegalStateException("cannot give Jetty the token's key", e);
            }
        }
    }
}
