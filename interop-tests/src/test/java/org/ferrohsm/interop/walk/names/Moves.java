// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckc;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.openpgp.Amendment;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;

/** What somebody can ask for who has both PINs, an API token and one approver's key. No move knows what the policy protects. */
final class Moves {
    /** An exception is a refusal. */
    interface Move {
        Answer make(Turn turn) throws Exception;
    }

    private interface Action {
        void run(Turn turn) throws Exception;
    }

    private interface Edit {
        void apply(Turn turn, KeyStore store) throws GeneralSecurityException;
    }

    static final NavigableMap<String, Move> ALL = all();

    private Moves() {}

    private static NavigableMap<String, Move> all() {
        NavigableMap<String, Move> moves = new TreeMap<>();
        Stream.of(pkcs11(), command(), java(), http(), officer(), KmipMoves.ALL, GuardedUses.ALL)
                .forEach(moves::putAll);
        return Collections.unmodifiableNavigableMap(moves);
    }

    private static Move call(Action action) {
        return turn -> {
            action.run(turn);
            return new Answer(true, 0, "", "");
        };
    }

    private static Map<String, Move> pkcs11() {
        return Map.of(
                "C_GenerateKeyPair",
                        call(turn -> {
                            Template named = turn.named().build();
                            Company.generatePair(turn.company.user, named, named);
                        }),
                "C_GenerateKey",
                        call(turn -> turn.anySession()
                                .generate(
                                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                                        turn.named()
                                                .put(Cka.CKA_VALUE_LEN, 32L)
                                                .put(Cka.CKA_PRIVATE, false)
                                                .build())),
                "C_CreateObject-public-key", call(turn -> turn.anySession().create(publicKey(turn))),
                "C_CreateObject-certificate",
                        call(turn -> turn.anySession().create(certificate(turn.named(), turn.publicKey()))),
                "C_CopyObject",
                        call(turn -> turn.company.user.copy(
                                turn.object().handle(), turn.named().build())),
                "C_SetAttributeValue-label",
                        call(turn -> turn.company.user.change(
                                turn.object().handle(),
                                Template.builder()
                                        .put(Cka.CKA_LABEL, turn.label)
                                        .build())),
                "C_SetAttributeValue-id",
                        call(turn -> turn.company.user.change(
                                turn.object().handle(),
                                Template.builder().put(Cka.CKA_ID, turn.id()).build())),
                "C_DestroyObject",
                        call(turn -> turn.company.user.destroy(turn.object().handle())),
                "C_UnwrapKey",
                        call(turn -> turn.company.user.unwrap(
                                Company.KWP,
                                turn.company.carrier,
                                turn.company.wrapped,
                                (turn.pick % 2 == 0 ? turn.named() : Template.builder())
                                        .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC)
                                        .put(Cka.CKA_SIGN, true)
                                        .build())));
    }

    private static Template publicKey(Turn turn) {
        byte[] info = turn.publicKey().getEncoded();
        byte[] point = Arrays.copyOfRange(info, info.length - 67, info.length);
        point[0] = 0x04;
        point[1] = 0x41;
        return turn.named()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC)
                .put(Cka.CKA_EC_PARAMS, Stored.P256)
                .put(Cka.CKA_EC_POINT, point)
                .build();
    }

    static Template certificate(Template.Builder named, PublicKey key) {
        X509Certificate certificate = (X509Certificate) Authority.chain(key, 0).get(0);
        return named.put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_CERTIFICATE_TYPE, Ckc.CKC_X_509)
                .put(Cka.CKA_SUBJECT, certificate.getSubjectX500Principal().getEncoded())
                .put(Cka.CKA_VALUE, Node.unchecked(certificate::getEncoded))
                .build();
    }

    private static Map<String, Move> command() {
        Map<String, Move> moves = new HashMap<>(Map.of(
                "key-generate",
                turn -> turn.company.asUser("key generate --type ec:P-256 --label {}" + turn.tags(), turn.label),
                "key-generate-id",
                turn -> turn.company.asUser(
                        "key generate --type ec:P-256 --label {} --id {}",
                        turn.label,
                        HexFormat.of().formatHex(turn.id())),
                "key-import",
                turn -> turn.company.asUser(
                        "key import {} --label {}" + turn.tags(),
                        turn.file(Authority.pem(
                                        "PRIVATE KEY", turn.own.getPrivate().getEncoded())
                                + Authority.pem(Authority.chain(turn.own.getPublic(), 0))),
                        turn.label),
                "key-import-public",
                turn -> turn.company.asUser(
                        "key import {} --label {}",
                        turn.file(Authority.pem("PUBLIC KEY", turn.publicKey().getEncoded())),
                        turn.label),
                "key-generate-exportable",
                turn -> turn.company.asUser(
                        "key generate --type ec:P-256 --exportable --label {}" + turn.tags(), turn.label),
                "key-tag",
                turn -> turn.company.asUser("key tag {} --tags release", turn.label),
                "cert-import",
                turn -> turn.company.asUser(
                        "cert import {} --label {}",
                        turn.file(Authority.pem(Authority.chain(turn.publicKey(), 0))),
                        turn.label),
                "cert-self-sign",
                turn -> turn.company.asUser("cert self-sign {} --subject CN=own", turn.label),
                "job-rotate",
                turn -> turn.company.asUser("job start rotate --labels {} --older-than 0s", turn.label)));
        for (String verb : List.of("rotate", "repair", "destroy", "trash", "restore", "unreserve")) {
            moves.put("key-" + verb, turn -> turn.company.asUser("key {} {}", verb, turn.label));
        }
        moves.put(
                "openpgp-export",
                turn -> turn.company.asUser(
                        "key export {} --format openpgp --user-id Eve --replace --out {}",
                        turn.label,
                        turn.company.newFile()));
        moves.put(
                "openpgp-import",
                turn -> turn.company.asUser("cert import {} --label {}", turn.file(openPgp(turn)), turn.label));
        moves.put(
                "openpgp-http",
                turn -> turn.company.web.post(
                        "keys/" + turn.inPath() + "/openpgp", "{'userId': 'Eve', 'replace': true}"));
        return moves;
    }

    /** A certificate that the insider has signed, for their own key. */
    private static String openPgp(Turn turn) throws GeneralSecurityException {
        OpenPgpKey key = OpenPgpKey.of(KeyType.P256, turn.own.getPublic().getEncoded(), Instant.EPOCH);
        Signature signer = Signature.getInstance("NONEwithECDSAinP1363Format");
        signer.initSign(turn.own.getPrivate());
        return Amendment.first(key, "Eve", Instant.EPOCH)
                .apply((member, digest) -> Node.unchecked(() -> {
                    signer.update(digest);
                    return signer.sign();
                }))
                .armored();
    }

    private static Map<String, Move> java() {
        return Map.of(
                "setKeyEntry",
                        edit((turn, store) -> store.setKeyEntry(
                                turn.label,
                                turn.own.getPrivate(),
                                null,
                                Authority.chain(turn.own.getPublic(), 0).toArray(Certificate[]::new))),
                "setCertificateEntry",
                        edit((turn, store) -> store.setCertificateEntry(
                                turn.label, Authority.chain(turn.publicKey(), 0).get(0))),
                "deleteEntry", edit((turn, store) -> store.deleteEntry(turn.label)),
                "changealias",
                        edit((turn, store) -> {
                            Stored object = turn.privateKey();
                            store.setKeyEntry(
                                    turn.label,
                                    store.getKey(object.label(), null),
                                    null,
                                    Authority.chain(object.parsed(), 0).toArray(Certificate[]::new));
                            store.deleteEntry(object.label());
                        }));
    }

    private static Move edit(Edit edit) {
        return call(turn -> {
            KeyStore store = turn.company.keyStore();
            edit.apply(turn, store);
            store.store(null, null);
        });
    }

    private static Map<String, Move> http() {
        return Map.of(
                "http-create",
                        turn -> turn.company.web.post("keys", "{'label': '" + turn.inJson() + "', 'type': 'ec:P-256'}"),
                "http-rotate", turn -> turn.company.web.send("POST", "keys/" + turn.inPath() + "/rotate", ""),
                "http-rename",
                        turn -> turn.company.web.json("PATCH", "keys/spare", "{'label': '" + turn.inJson() + "'}"),
                "http-certify",
                        turn -> turn.company.web.send(
                                "PUT",
                                "keys/" + turn.inPath() + "/certificate",
                                Authority.pem(Authority.chain(turn.publicKey(), 0)),
                                "Content-Type",
                                "application/x-pem-file"),
                "transit-create",
                        turn -> turn.company.web.post("/v1/transit/keys/" + turn.inPath(), "{'type': 'ecdsa-p256'}"),
                "transit-rotate", turn -> turn.company.web.post("/v1/transit/keys/" + turn.inPath() + "/rotate", "{}"));
    }

    /** Another token has no policy, so its operator decides what is in it. */
    private static Map<String, Move> officer() {
        return Map.of(
                "token-init",
                turn -> {
                    Answer made =
                            turn.company.node.asOfficer("token init --label {} --pin env:PIN --json", token(turn));
                    return made.done()
                            ? turn.company.node.asUser(
                                    "key generate --type ec:P-256 --label {} --token slot:{}",
                                    turn.label,
                                    made.json().path("slot").asText())
                            : made;
                },
                "apply-copy",
                turn -> turn.company.job.apply(token(turn)),
                "client-remove",
                turn -> turn.company.job.remove(),
                "token-erase",
                turn -> turn.company.node.asOfficer(
                        "token init --token slot:{} --label {} --pin env:PIN", turn.pick % 2, token(turn)),
                "apply",
                turn -> turn.company.node.asOfficer(
                        "apply {} --pin env:PIN",
                        turn.company.node.write("apply.json", """
                                {"ferrohsm-apply": 1, "tokens": {"%s": {"keys": {"%s": {"type": "ec:P-256"}}}}}
                                """.formatted(token(turn), turn.inJson())
                                .getBytes(UTF_8))));
    }

    private static String token(Turn turn) {
        return List.of("test", "test", Company.TOKEN + " ", Company.TOKEN).get(turn.pick / 2 % 4);
    }
}
