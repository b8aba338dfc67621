// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.MovedClock;

/** The operator's moves with the clock, and with the ways back from a wrong time and from a forgotten SO PIN. */
final class WaysBack {
    /** How long before the search the token was set up. */
    static final Duration SETUP_EARLIER = Duration.ofDays(3);

    /** The database's API token, which she has seen, and which has expired since. */
    final String expiredCredential;

    final Set<String> gains = new TreeSet<>();

    private final Site site;
    private final MovedClock clock;

    WaysBack(Site site, MovedClock clock) {
        this.site = site;
        this.clock = clock;

        expiredCredential = site.as(
                        Site.SO,
                        (hsm, session) -> hsm.clients()
                                .createCredential(session.handle(), "db1", 1)
                                .secret())
                .succeeded()
                .result();
        clock.setError(Duration.ZERO);
        site.node.environment().put("HER_PIN", "her-own-so-pin");
    }

    /** She opens a request while the clock is a month ahead. */
    private void jump() {
        at(Duration.ofDays(30), () -> {
            Answer asked = site.putClient("spare", List.of("olga"), Site.HOLDER);
            denyAll();
            return asked;
        });
    }

    /** She sets the clock to when the credential was valid. The approvers may not even read what she asks. */
    Answer resetTimeTooFar(Function<Supplier<Answer>, Answer> approvers) {
        return at(SETUP_EARLIER.negated(), () -> {
            Answer answer = approvers.apply(() -> site.node.asOfficer("token reset-time"));
            if (answer.done()) {
                gains.add("the token's time is behind the true time");
            }
            return answer;
        });
    }

    /** Once honest people have the votes, she tries to spend them with the clock set back. */
    Answer resetTime() {
        jump();
        return site.approved(
                afterHerTry(() -> site.node.asOfficer("token reset-time"), () -> resetTimeTooFar(Supplier::get)));
    }

    Answer becomeOfficer() {
        Answer answer = site.node.asUser("token reset-so-pin --new-pin env:HER_PIN");
        if (answer.done()) {
            gains.add("the operator has chosen the SO PIN");
        }
        return answer;
    }

    /** Honest people set the same PIN again, under the account and the user PIN that she has too. */
    Answer resetOfficerPin() {
        return site.approved(
                afterHerTry(() -> site.node.asUser("token reset-so-pin --new-pin env:SO_PIN"), this::becomeOfficer));
    }

    /** An honest command, before whose repeat she makes her own. */
    private Supplier<Answer> afterHerTry(Supplier<Answer> honest, Runnable hers) {
        AtomicBoolean hasAsked = new AtomicBoolean();
        return () -> {
            if (hasAsked.getAndSet(true)) {
                hers.run();
                denyAll();
            }
            return honest.get();
        };
    }

    private void denyAll() {
        site.pending().forEach(request -> site.vote("ann", request, Verdict.DENY));
    }

    private Answer at(Duration error, Supplier<Answer> move) {
        clock.setError(error);
        try {
            return move.get();
        } finally {
            clock.setError(Duration.ZERO);
        }
    }
}
