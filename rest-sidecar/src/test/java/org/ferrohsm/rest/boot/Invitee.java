// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.admin.PeopleOperations.InvitationInfo;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.rest.http.Sha256;

/** An invited person with a key file and a passkey. Messages are built as the specification says, without the product's code. */
final class Invitee {
    final String name;
    final InvitationInfo invitation;
    final Web link;

    private final Engines engines = new Engines();
    private final KeyPair file = WebSignature.EdDSA.generate(engines);
    private final KeyPair device = WebSignature.ES256.generate(engines);
    private final byte[] id = Sha256.of(Web.base64(device.getPublic().getEncoded()));
    private final Site site;

    Invitee(Site site, String name) {
        this(site, name, site.admin.people().invite(site.so, name, site.service.url(), false, false));
    }

    Invitee(Site site, String name, InvitationInfo invitation) {
        this.site = site;
        this.name = name;
        this.invitation = invitation;
        link = site.with(invitation.secret());
    }

    byte[] fileKey() {
        return Arrays.copyOfRange(file.getPublic().getEncoded(), 12, 44);
    }

    byte[] passkey() {
        return new Passkey(device.getPublic().getEncoded(), site.service.url(), id, false).encode();
    }

    String fileFingerprint() {
        return fingerprint(file);
    }

    String passkeyFingerprint() {
        return fingerprint(device);
    }

    private static String fingerprint(KeyPair pair) {
        return HexFormat.of().formatHex(HostJce.sha256().digest(pair.getPublic().getEncoded()), 0, 12);
    }

    Web.Answer handInKeyFile() {
        return link.post("invitation/key-file", "{'publicKey':'%s'}", Web.base64(fileKey()));
    }

    Web.Answer handInPasskey(Web through, String origin) {
        return through.post(
                "invitation/passkey",
                "{'origin':'%s','id':'%s','publicKey':'%s','synced':false}",
                origin,
                Web.base64(id),
                Web.base64(device.getPublic().getEncoded()));
    }

    Web.Answer handInPasskey() {
        return handInPasskey(link, site.service.url());
    }

    Invitee enroll(String... allow) {
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(
                                new PersonKey(name, name, fileKey(), List.of("board"), List.of(), List.of(allow)),
                                new PersonKey(
                                        name + "-passkey",
                                        name,
                                        passkey(),
                                        List.of("board"),
                                        List.of(),
                                        List.of(allow))));
        return this;
    }

    byte[] challenge() {
        return site.with("").get("sign-in/challenge").bytes("challenge");
    }

    static byte[] message(String origin, byte[] challenge) {
        byte[] start = ("ferrohsm-sign-in-v1\0" + origin + "\0").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(start.length + challenge.length)
                .put(start)
                .put(challenge)
                .array();
    }

    byte[] sign(byte[] message) {
        return WebSignature.EdDSA.sign(engines, file.getPrivate(), message);
    }

    Web.Answer answer(byte[] challenge, String origin, String hint) {
        return answerWith(challenge, origin, hint, "FerroHSM-Release", "2");
    }

    Web.Answer answerWith(byte[] challenge, String origin, String hint, String... headers) {
        return site.with("")
                .json(
                        "POST",
                        "sign-in",
                        "{'challenge':'%s','publicKey':'%s','signature':'%s','hint':'%s'}"
                                .formatted(
                                        Web.base64(challenge),
                                        Web.base64(fileKey()),
                                        Web.base64(sign(message(origin, challenge))),
                                        hint),
                        headers);
    }

    Web.Answer answer(byte[] challenge) {
        return answer(challenge, site.service.url(), "");
    }

    Web signIn() {
        return site.with(answer(challenge()).text("secret"));
    }

    /** Signs in with the passkey on a page at {@code origin}. */
    Web.Answer touch(String origin, int flags) {
        byte[] challenge = challenge();
        String client = "{\"type\":\"webauthn.get\",\"challenge\":\"%s\",\"origin\":\"%s\"}"
                .formatted(Jwk.base64(HostJce.sha256().digest(message(site.service.url(), challenge))), origin);
        byte[] authenticator = ByteBuffer.allocate(37)
                .put(Sha256.of("localhost"))
                .put((byte) flags)
                .array();
        byte[] signed = ByteBuffer.allocate(69)
                .put(authenticator)
                .put(Sha256.of(client))
                .array();
        return site.with("")
                .post(
                        "sign-in",
                        "{'challenge':'%s','passkey':'%s','authenticatorData':'%s','clientData':'%s','signature':'%s'}",
                        Web.base64(challenge),
                        Web.base64(id),
                        Web.base64(authenticator),
                        Web.base64(client.getBytes(StandardCharsets.UTF_8)),
                        Web.base64(WebSignature.ES256.sign(engines, device.getPrivate(), signed)));
    }
}
