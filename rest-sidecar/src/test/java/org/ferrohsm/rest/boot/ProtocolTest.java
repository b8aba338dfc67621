// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Router;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolTest extends SiteTest {
    @BeforeAll
    void createKeys() {
        all.create("ec", "ec:P-256");
        all.create("aes", "aes:256");
    }

    @Test
    void openapi_has_exactly_the_routes_of_the_api() {
        Set<String> documented = new TreeSet<>();
        String path = "";
        for (String line : site.with("").get("/openapi.yaml").body().lines().toList()) {
            if (line.startsWith("  /")) {
                path = line.substring(2, line.length() - 1);
            } else if (line.matches(" {4}(get|post|put|patch|delete):")) {
                documented.add(line.strip().toUpperCase(Locale.ROOT) + path);
            }
        }
        assertEquals(
                documented,
                site.service.routes().stream()
                        .filter(route -> !route.path().matches("/|/openapi.*|/(problems|ui|v1)/.*"))
                        .map(route -> route.method() + ":" + route.path())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void only_public_documents_are_served_without_a_credential() {
        for (Router.Route route : site.service.routes()) {
            if (!route.path()
                            .matches(
                                    "/|/openapi.*|/(problems|ui|health|issuers|crl)/.*|/v1/sys/(health|seal-status|init|leader)|/v1/auth/.*/login")
                    && !(route.isPublic() && route.path().matches("/api/v1/(invitation|sign-in).*"))) {
                site.with("")
                        .send(route.method(), route.path().replaceAll("\\{\\w+}", "x"), "")
                        .refused(route.path().startsWith("/v1/") ? 403 : 401, "send an API token");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            400 | keys/ec/sign | {'data':'','data':''} | not valid JSON
            400 | keys/ec/sign | [] | JSON object
            400 | keys/ec/sign | {'data':'','digest':''} | either
            400 | keys/ec/sign | {'data':'*'} | base64
            422 | keys/ec/sign | {'digest':'AQ=='} | 32 bytes
            422 | keys/ec/sign | {'data':'','algorithm':'HS256'} | try ES256
            400 | keys/ec/sign | {'data':'','version':-1} | whole number
            422 | keys/aes/sign | {'data':''} | cannot sign
            400 | keys/aes/encrypt | {'plaintext':'','aad':'AQ=='} | associatedData
            422 | keys/aes/decrypt | {'ciphertext':'fhsm:v1:AQ=='} | invalid-ciphertext
            400 | keys | {'label':'a/b','type':'ed25519'} | a label
            400 | keys | {'label':'weak','type':'rsa:1024'} | rsa:2048
            """)
    void a_callers_mistake_is_explained(int status, String path, String body, String words) {
        all.post(path, body).refused(status, words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys//ec", "keys/ec;x", "keys/x/../ec", "keys/%65c", "keys/a%2Fb", "keys?search=%ff"})
    void a_path_has_one_spelling(String path) {
        assertEquals("application/problem+json", all.get(path).expect(400).header("Content-Type"));
    }

    @Test
    void http_mistakes_have_their_own_statuses() {
        assertEquals("GET, POST", all.send("PUT", "keys", "").expect(405).header("Allow"));
        all.send("POST", "keys", "{}").expect(415);
        all.send("GET", "whoami", "", "X-Vault-Token", all.token()).refused(400, "more than one");
        assertEquals("no-store", all.get("whoami").header("Cache-Control"));
    }

    @Test
    void nothing_repeats_a_credential_or_a_callers_data() {
        String mark = "MarkedValue0";
        StringBuilder seen = new StringBuilder();
        for (Router.Route route : site.service.routes()) {
            for (String body : route.method().equals("POST")
                            || (route.method().startsWith("P") && route.path().startsWith("/api/"))
                    ? List.of(
                            mark,
                            "{'@':1}",
                            "{'data':'@'}",
                            "{'plaintext':'@'}",
                            "{'key':'@'}",
                            "{'subject':'@'}",
                            "{'token':'@'}",
                            "{'jwt':'@.@.@'}",
                            "{'input':'@!','ciphertext':'@'}")
                    : List.of("")) {
                String path = route.path()
                        .replaceAll(
                                "\\{(label|name)}",
                                route.method().equals("DELETE")
                                        ? mark
                                        : route.path().contains("crypt") ? "aes" : "ec")
                        .replaceAll("\\{\\w+}", mark);
                Web.Answer answer = all.send(
                        route.method(),
                        path + "?seconds=0&search=" + mark,
                        body.replace('\'', '"').replace("@", mark),
                        "Content-Type",
                        "application/json",
                        "User-Agent",
                        mark,
                        "Idempotency-Key",
                        mark + path + body);
                assertTrue(answer.response().statusCode() < 500, path + site.log);
                // As in Vault, a renewal gives the caller its own token back.
                seen.append(path.endsWith("renew-self") ? "" : answer.body())
                        .append(answer.response().headers());
            }
        }
        for (String path : List.of("ec/sign", "ec/sign?algorithm=" + mark, "ec/verify", "aes/encrypt", "aes/decrypt")) {
            for (String header : List.of("FerroHSM-Associated-Data", "FerroHSM-Signature", "If-Match", "Accept")) {
                Web.Answer answer = all.upload("keys/" + path, mark, header, mark);
                seen.append(answer.body()).append(answer.response().headers());
            }
        }
        seen.append(site.with("fhsm_" + mark).get("whoami").body())
                .append(all.send(mark, "/" + mark, "").body());
        seen.append(all.get("/metrics").expect(200).body())
                .append(all.get("audit/records?limit=1000").json())
                .append(site.log);
        assertTrue(seen.toString().contains("operations_total{algorithm=\"ES256\",operation=\"sign\",result=\"ok\"}"));
        assertFalse(seen.toString().contains(mark));
        assertFalse(seen.toString().contains(all.token().substring(20)));
        assertTrue(seen.toString().contains("method=\"POST\",route=\"/api/v1/keys/{label}/sign\",status=\"200\""));
    }

    @Test
    void readiness_ends_when_the_check_is_stale_or_the_store_is_gone(@TempDir Path folder) throws IOException {
        try (Site other = new Site(folder)) {
            Web probe = other.with("");
            other.pass(Duration.ofSeconds(30));
            probe.get("/health/ready").expect(503);
            other.service.refresh();
            probe.get("/health/ready").expect(200);
            other.runtime.close();
            other.service.refresh();
            probe.get("/health/ready").refused(503, "\"retry\":true");
            probe.get("/health/live").expect(200);
        }
    }

    @Test
    void plain_http_is_refused_beyond_loopback() {
        ConfigValues config =
                ConfigValues.load(Map.of("HOME", "/nonexistent"), Map.of("serve.listen", "http://0.0.0.0:8080"));
        assertTrue(assertThrows(HsmException.class, () -> Settings.of(config))
                .toString()
                .contains("unencrypted"));
    }

    @Test
    void every_documented_problem_has_a_page() throws IOException {
        List<String> codes = Files.readAllLines(Path.of("../docs/reference/http.md")).stream()
                .filter(line -> line.matches("\\| [45]\\d\\d.*"))
                .flatMap(line ->
                        Stream.of(line.split("\\|", 4)[2].replaceAll("[` ]", "").split(",", -1)))
                .map(code -> "/problems/" + code)
                .sorted()
                .toList();
        assertEquals(
                codes,
                site.service.routes().stream()
                        .map(Router.Route::path)
                        .filter(path -> path.startsWith("/problems/"))
                        .sorted()
                        .toList());
        all.get("keys/none").refused(404, "\"type\":\"/problems/not-found\"");
    }
}
