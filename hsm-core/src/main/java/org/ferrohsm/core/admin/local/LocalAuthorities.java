// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.revocation.CaKey;
import org.ferrohsm.core.revocation.RevocationLists;
import org.ferrohsm.core.revocation.Revocations;

/** Certificate authorities in this process. */
record LocalAuthorities(LocalAdministration hsm) implements AuthorityOperations {
    @Override
    public Issued register(long session, UUID key, byte[] certificate) {
        return revocations().register(authority(session, key), certificate);
    }

    @Override
    public IssuedPage issued(long session, UUID key, long from) {
        return revocations().issued(authority(session, key), from);
    }

    @Override
    public Issued revoke(long session, UUID key, String serialNumber, RevocationReason reason) {
        return revocations().revoke(authority(session, key), serialNumber, reason);
    }

    @Override
    public Issued unrevoke(long session, UUID key, String serialNumber) {
        return revocations().unrevoke(authority(session, key), serialNumber);
    }

    @Override
    public long merge(long session, UUID key, byte[] list) {
        return lists().merge(authority(session, key), list);
    }

    @Override
    public long omitEnded(long session, UUID key, long before) {
        return revocations().omitEnded(authority(session, key), before);
    }

    @Override
    public byte[] prepare(long session, UUID key, long days, ListHash hash, Optional<byte[]> earlier) {
        return lists().prepare(authority(session, key), days, hash, earlier);
    }

    @Override
    public byte[] sign(long session, UUID key, byte[] unsigned) {
        return lists().sign(authority(session, key), unsigned);
    }

    @Override
    public AuthorityStatus status(long session, UUID key) {
        return revocations().status(authority(session, key));
    }

    @Override
    public List<AuthorityStatus> monitor(String credential) {
        return hsm.asViewer(credential, viewer -> {
            viewer.require(Right.MONITOR);
            return hsm.services().authorities().inUse(viewer.token());
        });
    }

    @Override
    public Optional<byte[]> published(String id) {
        return hsm.services().authorities().published(id);
    }

    private CaKey authority(long session, UUID key) {
        return CaKey.of(
                hsm.runtime().lifecycle().named(),
                hsm.session(session),
                key,
                hsm.runtime().engines());
    }

    private Revocations revocations() {
        return hsm.services().revocations();
    }

    private RevocationLists lists() {
        return new RevocationLists(revocations(), hsm.runtime().crypto());
    }
}
