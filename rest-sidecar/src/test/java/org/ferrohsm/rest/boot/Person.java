// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.rest.http.Sha256;

/** An approver with a key file and a passkey, who votes over HTTP. */
final class Person {
    static final String CLIENT_DATA =
            "{'type':'webauthn.get','challenge':'@','origin':'https://hsm.example','crossOrigin':false}";

    private final Engines engines = new Engines();
    private final KeyPair file = WebSignature.EdDSA.generate(engines);
    private final byte[] fileKey = Arrays.copyOfRange(file.getPublic().getEncoded(), 12, 44);
    private final WebSignature algorithm;
    private final KeyPair passkey;
    private final byte[] id;
    private final Web web;

    Person(Site site, Web web, String name, String group, WebSignature algorithm, String... accounts) {
        this.web = web;
        this.algorithm = algorithm;
        passkey = algorithm.generate(engines);
        id = Sha256.of(name);
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey(name, name, fileKey, List.of(group), List.of(accounts), List.of())));
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey(
                                name + "-passkey",
                                name,
                                new Passkey(passkey.getPublic().getEncoded(), "https://hsm.example", id, false)
                                        .encode(),
                                List.of(group),
                                List.of(accounts),
                                List.of())));
    }

    Web.Answer vote(String request, Verdict verdict) {
        return vote(request, verdict, "", "");
    }

    /** Signs one comment, and sends another. */
    Web.Answer vote(String request, Verdict verdict, String signed, String sent) {
        byte[] digest = digest(request);
        Vote vote = new Vote(
                digest,
                verdict,
                fileKey,
                1,
                WebSignature.EdDSA.sign(engines, file.getPrivate(), Vote.signed(digest, verdict, fileKey, 1, signed)),
                null,
                sent);
        return web.send(
                "POST",
                "requests/" + request + "/votes",
                "\ufeffferrohsm-approval-vote 1 " + request + "\r\n"
                        + Web.base64(vote.encode()).replaceAll(".{72}", "$0\r\n> ") + "\n\nBest\n");
    }

    Web.Answer touch(String request) {
        return touch(request, CLIENT_DATA, "hsm.example", 5, UnaryOperator.identity());
    }

    Web.Answer touch(String request, String clientData, String party, int flags, UnaryOperator<String> tamper) {
        return touch(request, clientData, party, flags, tamper, "");
    }

    Web.Answer touch(String request, String signed, String sent) {
        return touch(
                request,
                CLIENT_DATA,
                "hsm.example",
                5,
                body -> body.replace("}", ",'comment':'" + sent + "'}"),
                signed);
    }

    private Web.Answer touch(
            String request, String clientData, String party, int flags, UnaryOperator<String> tamper, String comment) {
        byte[] said = comment.getBytes(StandardCharsets.UTF_8);
        byte[] challenge = Digests.of(
                said.length == 0 ? "ferrohsm-approval-vote-v2" : "ferrohsm-approval-vote-v3",
                ByteBuffer.allocate(41 + said.length)
                        .put(digest(request))
                        .put((byte) 1)
                        .putLong(7)
                        .put(said)
                        .array());
        String client = clientData.replace('\'', '"').replace("@", Jwk.base64(challenge));
        byte[] authenticator =
                ByteBuffer.allocate(37).put(Sha256.of(party)).put((byte) flags).array();
        byte[] signature = algorithm.sign(
                engines,
                passkey.getPrivate(),
                ByteBuffer.allocate(69)
                        .put(authenticator)
                        .put(Sha256.of(client))
                        .array());
        return web.post(
                "requests/" + request + "/votes",
                tamper.apply(
                        "{'verdict':'approve','time':7,'passkey':'%s','authenticatorData':'%s','clientData':'%s','signature':'%s'}"),
                Web.base64(id),
                Web.base64(authenticator),
                Web.base64(client.getBytes(StandardCharsets.UTF_8)),
                Web.base64(signature));
    }

    private byte[] digest(String request) {
        return HexFormat.of().parseHex(web.get("requests/" + request).text("digest"));
    }
}
