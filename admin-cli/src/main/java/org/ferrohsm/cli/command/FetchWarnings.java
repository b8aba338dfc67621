// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.FetchRules.Fetcher;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/** Warns before a change that takes held keys from a KMIP client. The session is the SO's. */
public record FetchWarnings(Invocation invocation, Hsm hsm, Session session) {

    public void byPolicy(PolicyDocument policy) {
        FetchRules.losses(UnknownNames.policy(hsm, session), policy, clients()).forEach(this::warn);
    }

    /** {@code after} is empty if the client is removed. */
    public void byChangeOf(String name, Optional<Client> after) {
        clients().stream().filter(client -> client.name().equals(name)).forEach(before -> {
            FetchRules.loss(before, after).ifPresent(this::warn);
            after.flatMap(client -> lossByOwners(before, client)).ifPresent(this::warn);
        });
    }

    private Optional<String> lossByOwners(Client before, Client after) {
        Optional<PolicyDocument> policy = UnknownNames.policy(hsm, session);
        return policy.flatMap(same -> FetchRules.loss(policy, Fetcher.of(before), same, Fetcher.of(after)));
    }

    private List<Client> clients() {
        return hsm.admin().clients().list(session.handle()).stream()
                .map(ClientInfo::client)
                .toList();
    }

    private void warn(String loss) {
        invocation.remark("Warning: " + loss + ". A server notices that only at its next start.");
    }
}
