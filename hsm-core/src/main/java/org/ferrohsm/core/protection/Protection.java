// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.admin.ProtectionOperations.Standing;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.UncheckedStore;

/** The verdict on the keys under a token's quorum. Every interface that shows one gets it from {@link #report}. */
public final class Protection {
    /**
     * What a verdict needs to know of a token, besides its keys.
     *
     * @param pins those who have one
     * @param unconfirmedOwners the owners of clients whose PIN the SO may know
     * @param unapprovedCredentials by client, the ids of those that can fetch keys and have had no votes
     */
    public record TokenFacts(
            ActivePolicy active,
            Profile profile,
            Set<Holder> pins,
            List<ClientInfo> clients,
            Set<String> unconfirmedOwners,
            Map<String, List<String>> unapprovedCredentials) {}

    /** Where the facts come from. Each method throws DEVICE_ERROR if the token has stopped. */
    public interface Sources {
        /** Empty for a token without a policy. */
        Optional<TokenFacts> token(long slot, UUID token);

        Deployment deployment();
    }

    private final NamedKeys named;
    private final UncheckedStore store;
    private final Sources sources;

    /** The last survey of each token, which serves callers without a login for as long as it is current. */
    private final Map<UUID, KeySurvey> surveys = new ConcurrentHashMap<>();

    public Protection(NamedKeys named, UncheckedStore store, Sources sources) {
        this.named = named;
        this.store = store;
        this.sources = sources;
    }

    /**
     * The verdicts of one token.
     *
     * @param user a session in which a user has logged in, without which no key can be read
     * @param allKeys whether to read every key; otherwise the cost does not grow with their number
     */
    public Report report(long slot, UUID token, Optional<Session> user, boolean allKeys, Audience audience) {
        try {
            return sources.token(slot, token)
                    .filter(facts -> facts.active.policy().hasQuorum())
                    .map(facts -> new Verdicts(facts, sources.deployment(), audience)
                            .report(survey(token, facts.active, user, allKeys)))
                    .orElse(Report.NONE);
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            Gap stopped = audience.read(Condition.RUNNING.fails(
                    "the token has stopped, or is damaged (" + e.getMessage() + ")",
                    "see docs/operate/troubleshooting.md"));
            return new Report(
                    List.of(new KeyVerdict("the token's keys", Standing.NOT_PROTECTED, List.of(stopped))),
                    true,
                    false,
                    "");
        }
    }

    private Optional<KeySurvey> survey(UUID token, ActivePolicy active, Optional<Session> user, boolean allKeys) {
        byte[] stamp = store.read(tx -> StateRoot.stamp(tx, token));
        Optional<KeySurvey> known =
                Optional.ofNullable(surveys.get(token)).filter(last -> last.isCurrent(stamp, active));
        if (user.isEmpty() || (known.isPresent() && !allKeys)) {
            return known;
        }
        KeySurvey fresh = new KeySurvey(named, user.get(), active, stamp, allKeys);
        // After a logout, the private keys would seem to be gone.
        if (!user.get().access().seesPrivate()) {
            return known;
        }
        surveys.put(token, fresh);
        return Optional.of(fresh);
    }
}
