// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.rest.api.KeyCalls;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.tls.Pem;
import org.ferrohsm.rest.tls.RequestTemplate;

/** What may leave of a key: its public keys, its certificates, and requests for those. */
public record TransitPublicKeys(ServiceOperations service, KeyCalls calls) {
    public void addTo(Router router) {
        Vault.read(router, "/v1/{mount}/export/{type}/{name}", this::export);
        Vault.read(router, "/v1/{mount}/export/{type}/{name}/{version}", this::export);
        Vault.write(router, "/v1/{mount}/keys/{name}/csr", "csr version", this::request);
        Vault.write(router, "/v1/{mount}/keys/{name}/set-certificate", "certificate_chain version", this::certify);
        for (String path : List.of(
                "backup/{name}", "byok-export/{destination}/{name}", "byok-export/{destination}/{name}/{version}")) {
            Vault.read(router, "/v1/{mount}/" + path, call -> {
                throw secret();
            });
        }
        for (String path : List.of("restore", "restore/{name}")) {
            Vault.write(router, "/v1/{mount}/" + path, "", call -> {
                throw new Problem(
                        403,
                        "forbidden",
                        "FerroHSM cannot read Vault's backups: use keys/NAME/import, or `ferrohsm import`");
            });
        }
    }

    private static Problem secret() {
        return new Problem(403, "forbidden", "secret and private keys never leave FerroHSM: use `ferrohsm backup`");
    }

    private Reply export(VaultCall call) {
        String type = call.exchange().variable("type");
        if (type.matches("(encryption|signing|hmac|cmac)-key")) {
            throw secret();
        }
        if (!type.matches("public-key|certificate-chain")) {
            throw Problem.invalid("only public-key and certificate-chain can be exported");
        }
        KeyView key = withPublicKey(call);
        String number = call.exchange().variable("version");
        if (!number.matches("|latest|v?[1-9][0-9]{0,8}")) {
            throw Problem.invalid("the version must be a number, or latest");
        }
        String format = call.exchange().query("format").orElse("");
        if (!format.matches(key.isPure() ? "|pem|der|raw" : "|pem|der")) {
            throw Problem.invalid("\"format\" must be pem or der, or for Ed25519 and ML-DSA raw");
        }
        ObjectNode data = key.named();
        ObjectNode keys = data.putObject("keys");
        for (KeyVersion version : number.isEmpty()
                ? key.enabled()
                : List.of(key.version(number.equals("latest") ? 0 : Long.parseLong(number.replace("v", ""))))) {
            String text = type.equals("public-key") ? publicKey(key, version, format) : key.chain(version);
            if (text.isEmpty()) {
                throw Problem.invalid("version " + version.number() + " of the key has no certificate");
            }
            // Vault ends only an RSA key with a line break.
            keys.put(Long.toString(version.number()), key.type().startsWith("rsa") ? text : text.strip());
        }
        return call.answer(data);
    }

    private static String publicKey(KeyView key, KeyVersion version, String format) {
        return switch (format) {
            case "pem" -> Pem.write("PUBLIC KEY", version.publicKey());
            case "der" -> Base64.getEncoder().encodeToString(version.publicKey());
            default -> key.publicKey(version);
        };
    }

    private KeyView withPublicKey(VaultCall call) {
        KeyView key = KeyView.read(service, call);
        if (key.version(0).publicKey().length == 0) {
            throw Problem.invalid(
                    key.type().equals("ed25519")
                            ? "a derived key has a public key for each context: read keys/NAME?context=CONTEXT"
                            : "this is a secret key, which has no public key");
        }
        return key;
    }

    private Reply request(VaultCall call) {
        KeyView key = withPublicKey(call);
        KeyVersion version = key.version(call.number("version"));
        String request = new RequestTemplate(call.pem("csr", "CERTIFICATE REQUEST"), version.publicKey())
                .signedBy(bytes -> calls.performNow(
                        call.exchange(),
                        KeyRequest.of(call.name(), version.number(), new Sign(bytes, Scheme.of("", false, true))),
                        true));
        return call.answer(key.named().put("csr", request));
    }

    private Reply certify(VaultCall call) {
        KeyView key = withPublicKey(call);
        String text = call.body().text("certificate_chain");
        List<byte[]> chain = new ArrayList<>();
        try {
            for (X509Certificate certificate : Pem.certificates(text)) {
                chain.add(certificate.getEncoded());
            }
        } catch (CertificateException e) {
            throw Problem.invalid("\"certificate_chain\" must be certificates in PEM, the key's own first");
        }
        service.setCertificates(call.credential(), call.name(), call.number("version"), chain);
        return call.answer(key.named().put("certificate-chain", text));
    }
}
