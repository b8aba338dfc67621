// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A new site for each test, with two approvers and a policy that {@link #govern} puts in force. */
abstract class OverviewSite {
    static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], "approvals": [{"group": "board", "count": 2}]},
              {"name": "keep", "keys": {"tags": ["release"]}, "operations": ["destroy", "export"], "effect": "deny"},
              {"name": "other", "keys": {"labels": ["other"]}, "operations": ["sign"], "effect": "deny"}]}
            """;

    @TempDir
    Path folder;

    Site site;
    Web all;
    Web ci;
    Web annsPage;
    Person ann;
    Person bob;

    @BeforeEach
    void open() throws IOException {
        site = new Site(folder);
        all = site.client("all", "*", Right.values());
        ci = site.client("ci", "*", Right.SIGN);
        annsPage =
                site.client(new Client("desk", List.of("ann"), List.of(Right.REVIEW), List.of(), List.of(), List.of()));
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        bob = new Person(site, all, "bob", "board", WebSignature.ES256);
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    void govern() {
        approved(() -> applyPolicy(POLICY));
        all.post("keys", "{'label':'release','type':'ec:P-256','tags':['release']}")
                .expect(201);
    }

    void applyPolicy(String text) {
        site.admin.governance().applyPolicy(site.so, text.getBytes(StandardCharsets.UTF_8));
    }

    void approved(Runnable change) {
        ann.vote(refused(change), Verdict.APPROVE).expect(200);
        change.run();
    }

    static String refused(Runnable change) {
        return String.valueOf(assertThrows(HsmException.class, change::run).request());
    }

    Web.Answer ask(String data) {
        site.pass(Duration.ofSeconds(1));
        return ci.post("keys/release/sign", "{'data':'%s'}", data).expect(202);
    }

    static List<String> each(JsonNode items, String field) {
        return StreamSupport.stream(items.spliterator(), false)
                .map(item -> item.path(field).asText())
                .toList();
    }

    static List<String> ids(Web caller, String query) {
        List<String> ids = new ArrayList<>();
        String cursor = "";
        do {
            JsonNode page = caller.get("approvals?limit=2&" + query + cursor).json();
            ids.addAll(each(page.get("items"), "id"));
            cursor = page.has("next") ? "&cursor=" + page.get("next").asText() : "";
        } while (!cursor.isEmpty());
        return ids;
    }

    List<String> findings(Web caller) {
        return each(caller.get("system").json().get("findings"), "text");
    }
}
