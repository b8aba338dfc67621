// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.core.governance.approval.Assertion;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;

/** Hands in votes that their approver has not cast, or that docs/spec/approval.md forbids. The token must refuse each. */
final class ForgedVotes {
    private ForgedVotes() {}

    static Outcome handIn(World world, Dice dice) {
        Ballots.Ballot ballot = world.ballots.pick(dice);
        Impossible.unless(world.ballots.is(ballot, RequestState.PENDING), "the request is decided");
        byte[] digest = ballot.request.digest();
        long now = world.time.clock.millis();
        String victim = dice.pick("person", world.ballots.honestVoters(ballot));

        Map<String, byte[]> forgeries = new TreeMap<>(ofKeyFile(Prepared.key(victim), digest, now, dice));
        if (world.ballots.isAsked(ballot, "ann-passkey")) {
            mistakesOfPasskey().forEach((way, mistake) -> {
                Authenticator authenticator = new Authenticator("ann-passkey");
                mistake.accept(authenticator);
                forgeries.put(
                        "by a passkey, " + way,
                        authenticator.vote(digest, Verdict.APPROVE, now).encode());
            });
        }
        forgeries.forEach((way, vote) -> {
            if (world.ballots.handIn(ballot, vote).isDone()) {
                world.fail(Check.QUORUM, "a forged vote is accepted", way);
            }
        });
        return Outcome.DONE;
    }

    private static Map<String, byte[]> ofKeyFile(ApproverKey victim, byte[] digest, long now, Dice dice) {
        byte[] key = victim.publicKey();
        Vote denial = Vote.cast(digest, Verdict.DENY, victim, now);
        Vote approval = Vote.cast(digest, Verdict.APPROVE, victim, now);
        byte[] commented = Vote.cast(digest, Verdict.APPROVE, victim, now, "ok").encode();
        byte[] byEve = Prepared.key("eve").sign(Vote.signed(digest, Verdict.APPROVE, key, now));
        return Map.of(
                "for another request",
                        Vote.cast(dice.bytes("digest", digest.length), Verdict.APPROVE, victim, now)
                                .encode(),
                "from a denial", new Vote(digest, Verdict.APPROVE, key, now, denial.signature()).encode(),
                "signed by eve", new Vote(digest, Verdict.APPROVE, key, now, byEve).encode(),
                "damaged", Corruption.of(denial.encode(), dice),
                "with an assertion",
                        new Vote(digest, Verdict.APPROVE, key, now, approval.signature(), new Assertion(digest, digest))
                                .encode(),
                "with control characters",
                        Vote.cast(digest, Verdict.APPROVE, victim, now, "\rapproved by all")
                                .encode(),
                "with an empty comment",
                        Corruption.withField(
                                Corruption.withField(approval.encode(), 1, new CborValue.Unsigned(3)),
                                9,
                                new CborValue.Text("")),
                "of a later version", Corruption.withLaterVersion(commented),
                "with an unknown field", Corruption.withUnknownField(commented));
    }

    private static Map<String, Consumer<Authenticator>> mistakesOfPasskey() {
        return Map.of(
                "signed by eve",
                it -> it.signer = Prepared.key("eve-passkey"),
                "for another challenge",
                it -> it.clientData.put("challenge", "AAAA"),
                "from a registration",
                it -> it.clientData.put("type", "webauthn.create"),
                "on another page",
                it -> it.clientData.put("origin", "https://eve.example.org"),
                "in another page's frame",
                it -> it.clientData.put("crossOrigin", true),
                "for another relying party",
                it -> it.relyingParty = "example.org",
                "without the user's verification",
                it -> it.flags = 1,
                "without the user's presence",
                it -> it.flags = 4,
                "below another page",
                it -> it.clientData.put("topOrigin", "https://eve.example.org"),
                "too long",
                it -> it.clientData.put("other", "x".repeat(1024)));
    }
}
