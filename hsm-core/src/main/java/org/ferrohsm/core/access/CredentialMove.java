// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.admin.CredentialOperations.Reissued;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.CredentialLogins;

/**
 * The rows that give the service's credentials to another account, and new secrets to those whose files are lost. Each keeps its
 * client, its identity and its end (ADR 90).
 */
public final class CredentialMove {
    private final Registry.Rows rows;
    private final Session officer;
    private final String account;
    private final Predicate<String> hasFile;
    private final SecureRandom random;

    private final Map<String, byte[]> changed = new TreeMap<>();
    private final Map<String, String> newIds = new HashMap<>();
    private final List<String> moved = new ArrayList<>();
    private final List<ServiceFile> files = new ArrayList<>();
    private final List<String> stranded = new ArrayList<>();

    /** {@code hasFile} says of a credential's id whether its file is on the machine or in the token. */
    public CredentialMove(
            Registry.Rows rows, Session officer, String account, Predicate<String> hasFile, SecureRandom random) {
        this.rows = rows;
        this.officer = officer;
        this.account = account;
        this.hasFile = hasFile;
        this.random = random;
    }

    /** The id of the credential with this secret. */
    public static String idOf(String secret) {
        return Credential.idOf(Credential.digestOf(secret));
    }

    /** Plans it for these clients, or for all if there are none, and returns the rows by name. */
    public Map<String, byte[]> plan(List<String> clients) {
        for (String name : clients) {
            if (ClientRow.find(rows, name).isEmpty()) {
                throw Clients.unknown(name);
            }
        }
        rows.all(ClientRow.KIND).stream()
                .map(ClientRow::decode)
                .filter(row ->
                        clients.isEmpty() || clients.contains(row.client().name()))
                .forEach(this::plan);
        for (Claim claim : rows.all(Claim.KIND).stream().map(Claim::decode).toList()) {
            if (claim.credentials().stream().anyMatch(newIds::containsKey)) {
                changed.put(claim.row(), claim.withNewIds(newIds).encode());
            }
        }
        changed.putAll(ClientReview.withNewIds(rows, newIds));
        return changed;
    }

    /** What the plan does. */
    public Reissued result() {
        return new Reissued(moved, files, stranded);
    }

    private void plan(ClientRow row) {
        String client = row.client().name();
        Map<String, FileForm> forms = FileForms.of(rows, client);
        List<Credential> held = row.credentials().stream()
                .filter(each -> ServiceAccounts.isHeld(each.info(), rows.state().now()))
                .toList();
        Map<String, Credential> next = new HashMap<>();
        for (Credential old : held) {
            Credential credential = needsSecret(old, held, forms) ? renewed(client, old, forms) : old;
            if (!credential.info().id().equals(old.info().id())
                    || !old.info().presenter().equals(Optional.of(account))) {
                next.put(old.info().id(), forAccount(credential));
                moved.add(credential.info().id());
            }
        }
        List<String> web = held.stream()
                .filter(each ->
                        each.certificate() && each.info().kmipCertificate().isEmpty())
                .map(each -> each.info().id())
                .toList();
        if (!web.isEmpty() && web.stream().noneMatch(hasFile.or(newIds::containsKey))) {
            stranded.add(client);
        }
        if (!next.isEmpty()) {
            List<Credential> all = row.credentials().stream()
                    .map(each -> next.getOrDefault(each.info().id(), each))
                    .toList();
            Registry.Change stored = row.with(all).stored("", false).orElseThrow();
            changed.put(stored.row(), Objects.requireNonNull(stored.content()));
        }
        if (forms.keySet().stream().anyMatch(newIds::containsKey)) {
            Map<String, FileForm> after = new TreeMap<>();
            forms.forEach((id, form) -> after.put(newIds.getOrDefault(id, id), form));
            changed.putAll(FileForms.row(client, after));
        }
    }

    /** After a renewal, only the credential that ends last gets a file. */
    private boolean needsSecret(Credential credential, List<Credential> held, Map<String, FileForm> forms) {
        CredentialInfo info = credential.info();
        FileForm form = forms.get(info.id());
        return !hasFile.test(info.id())
                && (info.kmipCertificate().isPresent()
                        || (form != null
                                && held.stream()
                                        .filter(other -> form.equals(
                                                forms.get(other.info().id())))
                                        .noneMatch(other -> other.expires() > credential.expires())));
    }

    private Credential renewed(String client, Credential old, Map<String, FileForm> forms) {
        Optional<String> fingerprint = old.info().kmipCertificate();
        String secret;
        if (fingerprint.isPresent()) {
            secret = Credential.newKmipSecret(officer.slot(), client, fingerprint.get(), random);
            files.add(new ServiceFile(KmipFile.name(fingerprint.get()), account, KmipFile.text(secret)));
        } else {
            FileForm form = Objects.requireNonNull(forms.get(old.info().id()));
            secret = Credential.newSecret(officer.slot(), client, true, random);
            files.add(new ServiceFile(client + form.extension(), account, form.before() + secret + form.after()));
        }
        newIds.put(old.info().id(), idOf(secret));
        byte[] wrapped = CredentialLogins.wrapFor(officer.access(), secret, random);
        return new Credential(Credential.digestOf(secret), true, old.expires(), old.account(), wrapped);
    }

    private Credential forAccount(Credential credential) {
        String stored = credential
                .info()
                .kmipCertificate()
                .map(fingerprint -> CredentialInfo.kmipAccount(fingerprint, account))
                .orElse(account);
        return new Credential(
                credential.digest(),
                credential.certificate(),
                credential.expires(),
                Optional.of(stored),
                credential.wrappedKey());
    }
}
