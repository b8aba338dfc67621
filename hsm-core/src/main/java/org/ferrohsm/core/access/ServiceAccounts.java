// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.governance.ledger.RowSealer;
import org.ferrohsm.core.seal.RootKey;

/** The accounts under which a service must run for a store's credentials to work, each with its clients. */
public final class ServiceAccounts {
    private static final String ROWS = "governance/service/" + ClientRow.KIND;

    private final SortedMap<String, SortedSet<String>> clients = new TreeMap<>();
    private final long now;

    public ServiceAccounts(long now) {
        this.now = now;
    }

    /** Whether a credential is valid, and only a service under one account can present it. */
    static boolean isHeld(CredentialInfo credential, long now) {
        return credential.expires() > now && credential.account().isPresent() && !credential.isRemote();
    }

    public void add(String client, List<CredentialInfo> credentials) {
        credentials.stream()
                .filter(each -> isHeld(each, now))
                .flatMap(each -> each.presenter().stream())
                .forEach(account -> clients.computeIfAbsent(account, absent -> new TreeSet<>())
                        .add(client));
    }

    /** Takes any entry of a backup. This is advice, so the entry is not compared with the token's governance. */
    public void add(RootKey first, UUID scope, String name, Supplier<byte[]> value) {
        if (name.startsWith(ROWS)) {
            ClientRow row = ClientRow.decode(RowSealer.openEntry(first, scope, name, value.get()));
            add(
                    row.client().name(),
                    row.credentials().stream().map(Credential::info).toList());
        }
    }

    public SortedMap<String, SortedSet<String>> clients() {
        return clients;
    }
}
