// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/** Finds the held keys that their client would be refused. Those that somebody has suspended, archived or destroyed are meant to be. */
final class UnfetchableKeys {

    private record Refusal(String client, String reason) {}

    private UnfetchableKeys() {}

    /** A sentence for each client and reason. */
    static List<String> of(Session session, Optional<ActivePolicy> policy, List<Client> clients, Instant now) {
        Map<Refusal, List<String>> labels = new LinkedHashMap<>();
        Template held = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(KmipKey.HELD, true)
                .build();
        for (long handle : session.access().find(held)) {
            HsmObject key = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
            String client = KmipKey.client(key.attributes());
            denial(client, key, clients, policy, now)
                    .ifPresent(reason -> labels.computeIfAbsent(new Refusal(client, reason), first -> new ArrayList<>())
                            .add(KeyWording.quoted(key)));
        }
        List<String> sentences = new ArrayList<>();
        labels.forEach((refusal, keys) -> sentences.add("the client " + refusal.client + " cannot fetch its key "
                + keys.get(0) + (keys.size() == 1 ? "" : " and " + (keys.size() - 1) + " more") + ": "
                + refusal.reason));
        return sentences;
    }

    private static Optional<String> denial(
            String name, HsmObject key, List<Client> clients, Optional<ActivePolicy> policy, Instant now) {
        Optional<Client> client =
                clients.stream().filter(each -> each.name().equals(name)).findFirst();
        if (client.isEmpty()) {
            return Optional.of("it has been removed");
        }
        if (!FetchRules.canFetch(client.get())) {
            return Optional.of("it lacks the right kmip or fetch");
        }
        if (!Glob.matchesAny(client.get().keys(), NamedKey.nameOf(key))) {
            return Optional.of("the label is not among its keys");
        }
        RequesterId requester = RequesterId.ofClient(name, client.get().owners());
        return policy.flatMap(active ->
                FetchRules.denial(active.policy(), requester, GovernedAction.facts(key), key.attributes()::flag, now));
    }
}
