// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.JwtClaims;

/** Asks the daemon whether a caller belongs to another token than the credential that matches it, once a minute for each. */
public final class CallerChecks {
    private static final int MAX_REMEMBERED = 2_000;

    private static final long REMEMBER = TimeUnit.MINUTES.toNanos(1);

    private record Caller(String credential, Identity bound, List<Identity> others) {}

    private record JwtCaller(JwtBinding binding, List<String> audiences, List<String> claims) {}

    private final ClientOperations clients;
    private final LongSupplier nanos;
    private final Map<Record, Long> accepted = new ConcurrentHashMap<>();

    public CallerChecks(ClientOperations clients, LongSupplier nanos) {
        this.clients = clients;
        this.nanos = nanos;
    }

    /** {@code presented} has every identity of the caller's JWT or certificate, and {@code bound} is the credential's. */
    void require(String credential, Identity bound, List<Identity> presented) {
        Caller caller = new Caller(
                credential,
                bound,
                presented.stream().filter(each -> !each.equals(bound)).toList());
        unlessRemembered(caller, () -> clients.checkCaller(credential, bound, caller.others));
    }

    /** The same for a JWT. The daemon also compares the credential's file with the identity that was approved. */
    void require(IssuerOperations issuers, JwtBinding binding, JWTClaimsSet claims) {
        JwtCaller caller = new JwtCaller(
                binding,
                claims.getAudience().stream().filter(Objects::nonNull).toList(),
                JwtClaims.of(claims.getClaims()).values());
        unlessRemembered(
                caller,
                () -> issuers.checkJwtCaller(
                        binding.secret(),
                        binding.identity(),
                        binding.conditions().claims(),
                        caller.audiences,
                        caller.claims));
    }

    private void unlessRemembered(Record caller, Runnable check) {
        Long at = accepted.get(caller);
        if (at != null && nanos.getAsLong() - at < REMEMBER) {
            return;
        }
        check.run();
        if (accepted.size() >= MAX_REMEMBERED) {
            accepted.clear();
        }
        accepted.put(caller, nanos.getAsLong());
    }
}
