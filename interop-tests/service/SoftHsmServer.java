// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.util.concurrent.Executors;

/** The baseline: signs each request's body with a session key in SoftHSM2, without JSON, credentials or an audit log. */
class SoftHsmServer {
    public static void main(String[] arguments) throws Exception {
        Provider softHsm = Security.getProvider("SunPKCS11")
                .configure("--name=SoftHSM\nlibrary=/usr/lib/softhsm/libsofthsm2.so\nslotListIndex=0");
        KeyStore.getInstance("PKCS11", softHsm).load(null, System.getenv("PIN").toCharArray());
        System.setProperty("sun.net.httpserver.nodelay", "true");
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])), 0);
        for (String type : new String[] {"EC", "RSA"}) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(type, softHsm);
            generator.initialize(type.equals("EC") ? 256 : 2048);
            PrivateKey key = generator.generateKeyPair().getPrivate();
            server.createContext("/" + type, exchange -> {
                try (exchange) {
                    Signature signer = Signature.getInstance(type.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA", softHsm);
                    signer.initSign(key);
                    signer.update(exchange.getRequestBody().readAllBytes());
                    byte[] signature = signer.sign();
                    exchange.sendResponseHeaders(200, signature.length);
                    exchange.getResponseBody().write(signature);
                } catch (java.security.GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }
}
