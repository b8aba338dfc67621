// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.governance.approval.Assertion;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.primitive.HostJce;

/** A browser with an approver's passkey, as docs/spec/approval.md describes it. A forger changes one of its fields before it signs. */
final class Authenticator {
    private static final String HOST = "hsm.example.org";
    private static final String SUFFIX = "-passkey";
    private static final byte PRESENT_AND_VERIFIED = 0x05;
    private static final byte[] PURPOSE = "ferrohsm-approval-vote-v2\0".getBytes(UTF_8);

    /** The length of the authenticator's data: the relying party's hash, the flags and a counter. */
    private static final int LENGTH = 37;

    /** What replaces or adds to the members of the client data. */
    final Map<String, Object> clientData = new TreeMap<>();

    String relyingParty = HOST;
    byte flags = PRESENT_AND_VERIFIED;
    ApproverKey signer;

    private final String voter;

    Authenticator(String voter) {
        this.voter = voter;
        signer = Prepared.key(voter);
    }

    static boolean isPasskey(String voter) {
        return voter.endsWith(SUFFIX);
    }

    static String personOf(String voter) {
        return voter.replace(SUFFIX, "");
    }

    static Passkey passkey(String voter) {
        byte[] publicKey =
                PemBlock.read(Prepared.file(voter + ".key.pub"), voter).get(0).content();
        return new Passkey(publicKey, "https://" + HOST, voter.getBytes(UTF_8), false);
    }

    Vote vote(byte[] request, Verdict verdict, long time) {
        byte[] challenge = sha256(ByteBuffer.allocate(PURPOSE.length + request.length + 1 + Long.BYTES)
                .put(PURPOSE)
                .put(request)
                .put((byte)
                        (List.of(Verdict.APPROVE, Verdict.DENY, Verdict.REVOKE).indexOf(verdict) + 1))
                .putLong(time)
                .array());
        Map<String, Object> members = new TreeMap<>(Map.of(
                "type",
                "webauthn.get",
                "origin",
                "https://" + HOST,
                "challenge",
                Base64.getUrlEncoder().withoutPadding().encodeToString(challenge)));
        members.putAll(clientData);
        byte[] client = unchecked(() -> Rules.JSON.writeValueAsBytes(members));
        byte[] device = ByteBuffer.allocate(LENGTH)
                .put(sha256(relyingParty.getBytes(UTF_8)))
                .put(flags)
                .array();
        byte[] signature = signer.sign(ByteBuffer.allocate(LENGTH + challenge.length)
                .put(device)
                .put(sha256(client))
                .array());
        return new Vote(request, verdict, Prepared.publicKey(voter), time, signature, new Assertion(device, client));
    }

    private static byte[] sha256(byte[] bytes) {
        return HostJce.sha256().digest(bytes);
    }
}
