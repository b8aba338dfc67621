// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that repeat a call under a rule with {@code "same-signature": "again"}. */
@Tag("slow")
class SameSignatureTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 1}]},
             "rules": [{"name": "release", "keys": {"labels": ["release", "derived"]}, "operations": ["sign"],
                        "same-signature": "again", "approvals": [{"group": "all", "count": 1}]}]}
            """;

    @TempDir
    Path folder;

    private Site site;
    private Web ci;
    private Web other;
    private Web reader;
    private Person ann;

    @BeforeEach
    void open() throws Exception {
        site = new Site(folder);
        ci = site.client("ci", "*", Right.SIGN);
        other = site.client("other", "*", Right.SIGN, Right.CREATE);
        other.create("release", "ec:P-256");
        other.post("/v1/transit/keys/derived", "{'type':'ed25519','derived':true}")
                .expect(200);
        reader = site.client("reader", "none", Right.REVIEW);
        ann = new Person(site, reader, "ann", "all", WebSignature.ES256);
        approved(() -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8)));
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void each_route_gives_its_client_the_first_answer_again_and_nothing_else() {
        assertComesAgain(() -> ci.post("keys/release/sign", "{'data':'AAAA'}"), 202);
        assertComesAgain(() -> ci.post("keys/release/sign-files", "{'files':[{'name':'a','data':'AAAA'}]}"), 202);
        assertComesAgain(() -> ci.post("/v1/transit/sign/release", "{'input':'AAAB'}"), 403);
        assertComesAgain(() -> ci.post("/v1/transit/sign/derived", "{'input':'AAAB','context':'YQ=='}"), 403);

        other.post("keys/release/sign", "{'data':'AAAA'}").expect(202);
        ci.post("keys/release/sign-files", "{'files':[{'name':'b','data':'AAAA'}]}")
                .expect(202);
        ci.post("/v1/transit/sign/derived", "{'input':'AAAB','context':'Yg=='}").expect(403);
    }

    @Test
    void a_new_client_with_the_name_of_a_removed_one_gets_none_of_its_signatures() {
        assertComesAgain(() -> ci.post("keys/release/sign", "{'data':'AAAA'}"), 202);
        assertComesAgain(() -> other.post("keys/release/sign", "{'data':'AAAA'}"), 202);

        site.admin.clients().remove(site.so, "ci");
        approved(() -> site.admin.clients().put(site.so, Site.ownedByOlga("ci", "*", Right.SIGN), false));
        approved(() -> ci = site.with(
                site.admin.clients().createCredential(site.so, "ci", 1).secret()));

        ci.post("keys/release/sign", "{'data':'AAAA'}").expect(202);
        other.post("keys/release/sign", "{'data':'AAAA'}").expect(200);
    }

    private void assertComesAgain(Supplier<Web.Answer> call, int waiting) {
        call.get().expect(waiting);
        ann.vote(reader.get("requests?state=pending").text("items/0/id"), Verdict.APPROVE)
                .expect(200);
        assertEquals(signatures(call), signatures(call));
    }

    /** Vault's answers also have an id, which is new each time. */
    private static String signatures(Supplier<Web.Answer> call) {
        return call.get().expect(200).body().replaceAll("\"request_id\":\"[^\"]*\"", "");
    }

    private void approved(Runnable change) {
        ann.vote(String.valueOf(assertThrows(HsmException.class, change::run).request()), Verdict.APPROVE);
        change.run();
    }
}
