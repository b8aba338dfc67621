// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.OverviewOperations.Arrival;
import org.ferrohsm.core.admin.OverviewOperations.HeldKey;
import org.ferrohsm.core.admin.OverviewOperations.KeyUse;
import org.ferrohsm.core.admin.OverviewOperations.KeyView;
import org.ferrohsm.core.admin.OverviewOperations.Rule;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyWording;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.KmipKey;

/** What an operator wants to know about one of a client's keys. */
public record KeyOverview(GovernanceService governance, EventLog events) {
    /** Each version costs a search of the log. */
    private static final int VERSIONS_SEARCHED = 32;

    public KeyView of(ClientCall caller, String label) {
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        return new KeyView(
                rules(caller, versionedKey.newest()),
                lastUse(caller, versionedKey),
                versionedKey.versions().stream()
                        .filter(version -> version.created().isEmpty())
                        .flatMap(version ->
                                Identities.created(version.id()).map(time -> new Arrival(version.id(), time)).stream())
                        .toList());
    }

    public static Optional<HeldKey> held(ClientCall caller, String label, ObjectService objects) {
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        AttributeSet newest =
                versionedKey.newest().open(caller.session().access()).attributes();
        if (!KmipKey.isHeld(newest)) {
            return Optional.empty();
        }
        Optional<KmipKey.Fetch> last = versionedKey.versions().stream()
                .flatMap(version -> objects.lastFetch(caller.session(), version.id()).stream())
                .map(KmipKey.Fetch::of)
                .max(Comparator.comparing(KmipKey.Fetch::time));
        return Optional.of(new HeldKey(
                KmipKey.client(newest),
                last.map(fetch -> fetch.time().toEpochMilli()),
                last.map(KmipKey.Fetch::credential)));
    }

    private List<Rule> rules(ClientCall caller, ClientKeyVersion key) {
        KeyFacts facts = GovernedAction.facts(key.open(caller.session().access()));
        List<KeyFacts> halves = new ArrayList<>(List.of(facts));
        if (!key.type().isSecret()) {
            halves.add(new KeyFacts(Set.of(), Cko.CKO_PUBLIC_KEY, facts.label()));
        }
        return governance
                .activePolicy(caller.token())
                .map(activePolicy -> PolicyWording.forKey(activePolicy.policy(), halves))
                .orElseGet(() -> List.of(PolicyWording.withoutPolicy(facts)));
    }

    /** By the versions' ids, since a label also finds the other keys that have had it. */
    private Optional<KeyUse> lastUse(ClientCall caller, VersionedKey versionedKey) {
        EventFilter uses =
                EventFilter.ALL.withToken(caller.token()).withTopic(Topic.USES).withOutcome(Outcome.DONE);
        List<ClientKeyVersion> versions = versionedKey.versions();
        Optional<Event> last = Optional.empty();
        for (int at = versions.size() - 1; at >= Math.max(0, versions.size() - VERSIONS_SEARCHED); at--) {
            EventFilter later = uses.withKey(versions.get(at).id().toString())
                    .withPeriod(last.map(event -> event.time() + 1).orElse(0L), Long.MAX_VALUE);
            List<Event> found = events.newest(later, 1);
            last = found.isEmpty() ? last : Optional.of(found.get(0));
        }
        return last.map(event -> new KeyUse(
                event.time(),
                event.action().toLowerCase(Locale.ROOT).replaceFirst("^key_|_key$", ""),
                Optional.of(event.actor()).filter(actor -> caller.has(Right.AUDIT)),
                event.times() > 0));
    }
}
