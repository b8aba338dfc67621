// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Signatures of files, OpenPGP certificates, and the files of a request. */
public record FileRoutes(KeyCalls calls) {
    private static final String CERTIFICATE = "/api/v1/keys/{label}/openpgp";

    /** Has room for the most data in base64, and the longest names. */
    private static final int MAX_BODY = 4 << 20;

    public void addTo(Router router) {
        router.add("POST", "/api/v1/keys/{label}/sign-files", this::sign);
        router.add("GET", CERTIFICATE, this::certificate);
        router.add("POST", CERTIFICATE, this::certify);
        router.add("GET", "/api/v1/requests/{id}/files", this::requested);
    }

    private Reply sign(Exchange call) {
        Fields body = call.fields(MAX_BODY, "format", "hash", "pss", "files", "version", "id");
        JsonNode files = body.get("files")
                .filter(list -> list.isArray() && !list.isEmpty() && list.size() <= FileInput.MAX_FILES)
                .orElseThrow(() -> Problem.invalid("\"files\" must be a list of 1 to 1,000 files"));
        String format = body.choice(
                "format",
                Arrays.stream(SignatureFormat.values()).map(Object::toString).toArray(String[]::new));
        SignFiles order = new SignFiles(
                SignatureFormat.named(format).orElseThrow(),
                body.choice("hash", "sha256", "sha384", "sha512", Scheme.MU),
                body.flag("pss"),
                files.valueStream().map(FileRoutes::file).toList());
        return answer(call, body, order);
    }

    private static FileInput file(JsonNode item) {
        Fields fields = new Fields(item, false);
        for (FileInput.Form form : FileInput.Form.values()) {
            String field = form.name().toLowerCase(Locale.ROOT);
            if (item.size() == 2 && item.has(field)) {
                return new FileInput(fields.text("name"), form, fields.bytes(field));
            }
        }
        throw Problem.invalid(
                "a file must have \"name\" and exactly one of \"digest\", \"state\", \"data\" and \"claim\"");
    }

    private Reply certify(Exchange call) {
        Fields body = call.fields("userId", "certificate", "replace", "version", "id");
        String userId = body.optionalText("userId").orElse("");
        String imported = body.optionalText("certificate").orElse("");
        if (userId.isEmpty() == imported.isEmpty()) {
            throw Problem.invalid("send either \"userId\" or \"certificate\"");
        }
        return answer(call, body, new CertifyOpenPgp(userId, imported.getBytes(UTF_8), body.flag("replace")));
    }

    private Reply answer(Exchange call, Fields body, KeyAction action) {
        return calls.answer(
                call,
                KeyRequest.of(call.label(), body.number("version").orElse(0L), action),
                VersionIds.inBody(call, body));
    }

    /** The answer to one of these calls; empty for the result of any other. */
    static Optional<Reply> reply(CallResult result) {
        ObjectNode view = Json.object().put("version", result.version()).put("algorithm", result.algorithm());
        return switch (result.algorithm()) {
            case SignFiles.RESULT ->
                Optional.of(Reply.json(view.set(
                        "signatures", Json.array(SignFiles.unpack(result.data()), each -> Json.base64("", each)))));
            case CertifyOpenPgp.RESULT ->
                Optional.of(Reply.json(view.put("certificate", new String(result.data(), US_ASCII))));
            default -> Optional.empty();
        };
    }

    private Reply certificate(Exchange call) {
        long version = call.number("version", 1, Integer.MAX_VALUE).orElse(0L);
        return Reply.text(
                "application/pgp-keys",
                calls.keys()
                        .openPgpCertificate(call.credential(), call.label(), version)
                        .orElseThrow(() -> Problem.notFound("this version of the key has no OpenPGP certificate")));
    }

    private Reply requested(Exchange call) {
        Optional<RequestedFiles> list = calls.keys().requestedFiles(call.credential(), call.id());
        ObjectNode view = Json.object();
        list.ifPresent(each -> view.put("format", each.format().toString()).put("hash", each.hash()));
        list.filter(each -> each.format().isOpenPgp()).ifPresent(each -> view.put("fingerprint", each.fingerprint()));
        list.filter(RequestedFiles::byMu).ifPresent(each -> view.put("tr", each.fingerprint()));
        return Reply.json(view.set(
                "items",
                Json.array(
                        list.map(RequestedFiles::files).orElse(List.of()),
                        file -> Json.object().put("name", file.name()).put("checksum", file.checksum()))));
    }
}
