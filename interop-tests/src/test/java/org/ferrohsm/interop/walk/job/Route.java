// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.EddsaParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;

/**
 * One way to ask for the signature of a file: an interface, a format, a mechanism, and what the job makes of the file first.
 *
 * @param call gives the signature as OpenSSL or gpg reads it, or fails
 */
record Route(String name, boolean isOpenPgp, Call call) {
    private static final byte[] DIGEST_INFO = HexFormat.of().parseHex("3031300d060960864801650304020105000420");
    private static final PssParameters PSS = new PssParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, 32);

    interface Call {
        byte[] sign(Project project, Path file) throws Exception;
    }

    private record Form(String name, UnaryOperator<byte[]> of) {}

    private static final List<Form> FORMS = List.of(
            new Form("the file", file -> file),
            new Form("its digest", Route::sha256),
            new Form("its DigestInfo", Route::digestInfo));

    static List<Route> of(ProjectKey key) {
        List<Route> routes = new ArrayList<>();
        for (String way : List.of("--pin env:PIN", "--server")) {
            routes.add(command(key, "bare", "--in", way));
            routes.add(command(key, "bare", "--files", way));
            if (key.isCertified()) {
                routes.add(command(key, "openpgp", "--in", way));
                routes.add(command(key, "openpgp-binary", "--files", way));
            }
        }
        if (key.isMlDsa()) {
            routes.addAll(byMu(key.label(), "its mu", (mu, file) -> mu.of(file)));
            routes.addAll(byMu(key.label(), "its mu with a context", (mu, file) -> mu.of(file, (byte) 1)));
            routes.addAll(byMu(key.label(), "the file as mu", (mu, file) -> file));
            return routes;
        }
        for (Form form : FORMS) {
            mechanisms(key).forEach(mechanism -> routes.add(pkcs11(key, mechanism, form)));
        }
        for (Form form : FORMS.subList(0, 2)) {
            for (boolean prehashed : List.of(false, true)) {
                routes.add(vault(key, form, prehashed));
                routes.add(http(key, form, prehashed));
                routes.add(java(key, form, prehashed));
            }
        }
        return routes;
    }

    /** Each interface that takes an external mu. */
    static List<Route> byMu(String label, String form, BiFunction<Mu, byte[], byte[]> of) {
        Call mu = (project, file) -> of.apply(Mu.of(project.node, label), Files.readAllBytes(file));
        return List.of(
                new Route(
                        "PKCS#11 with " + form,
                        false,
                        (project, file) -> project.sign(
                                label, MechanismCall.of(Ckm.CKM_ML_DSA_EXTERNAL_MU), mu.sign(project, file))),
                posting("HTTP with " + form, "keys/" + label + "/sign", "{'mu': '%s'}", mu, "/signature"),
                posting(
                        "a set with " + form,
                        "keys/" + label + "/sign-files",
                        "{'hash': 'mu', 'files': [{'name': '" + Plot.NAME + "', 'digest': '%s'}]}",
                        mu,
                        "/signatures/0"),
                posting(
                        "Vault's API with " + form,
                        "/v1/transit/sign/" + label + "/mldsa-mu",
                        "{'input': '%s', 'prehashed': true}",
                        mu,
                        "/data/signature"));
    }

    private static Route posting(String name, String path, String body, Call input, String field) {
        return new Route(
                name,
                false,
                (project, file) -> Web.bytes(project.web
                        .post(path, body.formatted(Web.base64(input.sign(project, file))))
                        .succeeded()
                        .json()
                        .at(field)));
    }

    private static List<MechanismCall> mechanisms(ProjectKey key) {
        if (key.isRsa()) {
            return List.of(
                    MechanismCall.of(Ckm.CKM_SHA256_RSA_PKCS),
                    MechanismCall.of(Ckm.CKM_RSA_PKCS),
                    MechanismCall.of(Ckm.CKM_RSA_X_509),
                    new MechanismCall(Ckm.CKM_RSA_PKCS_PSS, PSS));
        }
        return key.isEc()
                ? List.of(MechanismCall.of(Ckm.CKM_ECDSA_SHA256), MechanismCall.of(Ckm.CKM_ECDSA))
                : List.of(
                        MechanismCall.of(Ckm.CKM_EDDSA),
                        new MechanismCall(Ckm.CKM_EDDSA, new EddsaParameters(false, new byte[] {1})));
    }

    private static Route command(ProjectKey key, String format, String option, String way) {
        return new Route(
                "key sign --format " + format + " " + option + " " + way, !format.equals("bare"), (project, file) -> {
                    Path out = Path.of(file + ".sig");
                    Files.deleteIfExists(out);
                    project.node
                            .run(
                                    "key sign {} --format {} " + way
                                            + (way.equals("--server") ? " " + project.web.url() : "")
                                            + (option.equals("--in") ? " --in {} --out {}" : " --files {}"),
                                    key.label(),
                                    format,
                                    file,
                                    out)
                            .succeeded();
                    return Files.readAllBytes(out);
                });
    }

    private static Route pkcs11(ProjectKey key, MechanismCall mechanism, Form form) {
        return new Route(Ckm.name(mechanism.type()) + " of " + form.name, false, (project, file) -> {
            byte[] signature = project.sign(key.label(), mechanism, form.of.apply(Files.readAllBytes(file)));
            return key.isEc() ? DerSignature.toDer(signature) : signature;
        });
    }

    private static Route vault(ProjectKey key, Form form, boolean prehashed) {
        return new Route(
                "Vault's API with " + form.name + (prehashed ? ", prehashed" : ""),
                false,
                (project, file) -> Web.bytes(project.web
                        .post(
                                "/v1/transit/sign/" + key.label(),
                                "{'input': '%s', 'prehashed': %b}"
                                        .formatted(Web.base64(form.of.apply(Files.readAllBytes(file))), prehashed))
                        .succeeded()
                        .json()
                        .at("/data/signature")));
    }

    private static Route http(ProjectKey key, Form form, boolean prehashed) {
        String field = prehashed ? "digest" : "data";
        return new Route(
                "HTTP with " + form.name + " as " + field,
                false,
                (project, file) -> Web.bytes(project.web
                        .post(
                                "keys/" + key.label() + "/sign",
                                "{'%s': '%s'%s}"
                                        .formatted(
                                                field,
                                                Web.base64(form.of.apply(Files.readAllBytes(file))),
                                                key.isEc() ? ", 'format': 'der'" : ""))
                        .succeeded()
                        .json()
                        .path("signature")));
    }

    private static Route java(ProjectKey key, Form form, boolean prehashed) {
        String hash = prehashed ? "NONEwith" : "SHA256with";
        String algorithm = key.isRsa() ? hash + "RSA" : key.isEc() ? hash + "ECDSA" : "Ed25519";
        return new Route("Java's " + algorithm + " of " + form.name, false, (project, file) -> {
            KeyStore store = KeyStore.getInstance("FERROHSM", project.provider);
            store.load(null, Node.PIN.toCharArray());
            Signature signature = Signature.getInstance(algorithm, project.provider);
            signature.initSign((PrivateKey) store.getKey(key.label(), null));
            signature.update(form.of.apply(Files.readAllBytes(file)));
            return signature.sign();
        });
    }

    /** Empty if the call is refused, or waits for votes. */
    Optional<byte[]> signature(Project project, Path file) {
        try {
            return Optional.of(call.sign(project, file));
        } catch (Exception | AssertionError e) {
            return Optional.empty();
        }
    }

    static byte[] sha256(byte[] data) {
        return HostJce.sha256().digest(data);
    }

    static byte[] digestInfo(byte[] data) {
        return OpenPgp.join(DIGEST_INFO, sha256(data));
    }
}
