// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKey;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.ferrohsm.core.keyring.VersionedKeys.NewKey;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;

/** The calls with clients' keys, in this process. */
record LocalClientKeys(LocalAdministration hsm) implements ClientKeyOperations {
    @Override
    public ClientKey describe(String credential, String label) {
        return hsm.asKeyViewer(
                credential, caller -> hsm.services().versionedKeys().describe(caller, label));
    }

    @Override
    public ClientKeyPage search(String credential, KeyFilter filter, Optional<UUID> id, long from, long limit) {
        return hsm.asKeyViewer(
                credential,
                caller -> id.isPresent()
                        ? hsm.services().search().withId(caller, filter, id.get())
                        : hsm.services().search().list(caller, filter, from, limit));
    }

    @Override
    public ClientKey create(
            String credential,
            String label,
            String type,
            List<KeyUsage> usage,
            List<String> tags,
            Conditions conditions) {
        return hsm.asClient(
                credential,
                caller -> hsm.services()
                        .versionedKeys()
                        .create(caller, new NewKey(label, KeySpec.parse(type), Set.copyOf(usage), tags), conditions));
    }

    @Override
    public CallResult perform(String credential, KeyRequest request, CallTerms terms) {
        return hsm.asClient(credential, caller -> hsm.services().calls().perform(caller, request, terms));
    }

    @Override
    public byte[] releaseNonce(String credential) {
        return hsm.asClient(credential, hsm.services().releases()::nonce);
    }

    @Override
    public Released release(String credential, ReleaseCall call) {
        return hsm.asClient(credential, caller -> hsm.services().releases().release(caller, call));
    }

    @Override
    public Optional<String> openPgpCertificate(String credential, String label, long version) {
        return hsm.asClient(
                credential,
                caller -> hsm.runtime()
                        .files()
                        .certificates()
                        .find(caller.session(), hsm.services().certificates().version(caller, label, version))
                        .map(OpenPgpCertificate::armored));
    }

    @Override
    public Optional<RequestedFiles> requestedFiles(String credential, UUID request) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().files(caller, request));
    }
}
