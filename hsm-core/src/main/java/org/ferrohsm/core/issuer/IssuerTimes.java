// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.util.function.UnaryOperator;
import org.ferrohsm.core.governance.TimeCorrection;

/** What setting a token's time back means for issuers: a key whose state began in the future begins it now, so no notice is cut short. */
public final class IssuerTimes {
    private IssuerTimes() {}

    public static void correct(TimeCorrection plan) {
        UnaryOperator<IssuerKey> redated = key -> new IssuerKey(
                key.kid(),
                key.state(),
                key.publicKey(),
                key.sealed(),
                key.since().notAfter(plan.now()),
                key.seconds());
        for (Issuer issuer :
                plan.rows().all(Issuer.KIND).stream().map(Issuer::decode).toList()) {
            if (issuer.keys().anyMatch(key -> plan.isFuture(key.since().millis()))) {
                new Issuer(
                                issuer.settings(),
                                redated.apply(issuer.active()),
                                redated.apply(issuer.next()),
                                issuer.retired().stream().map(redated).toList())
                        .stored("", false)
                        .ifPresent(plan::put);
                plan.tell("the issuer " + issuer.settings().name() + " counts the time to its next rotation from now");
            }
        }
    }
}
