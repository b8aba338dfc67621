// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.governance.ledger.RowSealer;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.entry.EntryKind;

/** The accounts under which a service must run for a store's credentials to work, each with its clients. */
public final class ServiceAccounts {
    /** What mends a problem. */
    public static final String ADVICE = "as root, run `ferrohsm client reissue`";

    private static final String ROWS = EntryKind.SERVICE_ROW.entryName(ClientRow.KIND);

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

    /** Which clients need which accounts, for a sentence that begins with "the". */
    public static String needs(SortedMap<String, SortedSet<String>> clients) {
        return clients.entrySet().stream()
                .map(each -> "credentials of " + String.join(", ", each.getValue()) + " work only for a service under "
                        + each.getKey())
                .collect(Collectors.joining(", and the "));
    }

    /** Why a service with this folder would refuse clients; empty if it would not, or if this account cannot tell. */
    public Optional<String> problemWith(Path folder) {
        if (clients.isEmpty() || !Host.hasPosixShell() || !Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try {
            String owner = Accounts.owning(folder);
            // A folder of root's, such as a pod's volume, says nothing about the service.
            return owner.equals(Caller.accountOf(0))
                    ? Optional.empty()
                    : problem(Set.of(owner), folder + " belongs to " + owner);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The same for the services that run under these accounts. */
    public Optional<String> problemWith(Set<String> running) {
        return running.isEmpty()
                ? Optional.empty()
                : problem(running, "the service runs as " + String.join(" and ", new TreeSet<>(running)));
    }

    private Optional<String> problem(Set<String> present, String why) {
        SortedMap<String, SortedSet<String>> others = new TreeMap<>(clients);
        others.keySet().removeAll(present);
        return others.isEmpty() ? Optional.empty() : Optional.of("the " + needs(others) + ", but " + why);
    }
}
