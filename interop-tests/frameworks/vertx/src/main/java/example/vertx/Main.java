// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.vertx;

import example.common.Checks;
import example.common.Restarts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import java.security.KeyStore;
import java.security.Security;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;

/** An HTTPS server that picks one of the token's keys by its alias. */
public final class Main {
    public static void main(String[] arguments) throws Exception {
        Restarts.of(Main::serve);
    }

    private static void serve() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            KeyCertOptions keys = KeyCertOptions.wrap(keyManagers("web"));
            HttpServer server = await(
                    vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(keys))
                            .requestHandler(request -> request.response().end("hello"))
                            .listen(0, "127.0.0.1"));
            Checks.expect("hello", Checks.fetch(server.actualPort()));
            Checks.expect(true, Checks.token(Security.getProvider("FerroHSM")).isKeyEntry("office"));
        } finally {
            await(vertx.close());
        }
    }

    /** KeyStoreOptions would copy the key into a PKCS#12 store, so this filters by alias the way it does. */
    private static KeyManagerFactory keyManagers(String alias) throws Exception {
        KeyStore token = Checks.token(Security.getProvider("FerroHSM"));
        for (String other : Collections.list(token.aliases())) {
            if (!other.equals(alias)) {
                token.deleteEntry(other);
            }
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(token, null);
        return managers;
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
    }
}
