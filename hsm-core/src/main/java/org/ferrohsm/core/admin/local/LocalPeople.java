// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.core.access.SignIns;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.service.GovernanceService;

/** Invitations and sign-ins in this process. */
record LocalPeople(LocalAdministration hsm) implements PeopleOperations {
    @Override
    public InvitationInfo invite(long session, String person, String origin, boolean needsKeyFile, boolean again) {
        return hsm.services().invitations().invite(hsm.session(session), person, origin, needsKeyFile, again);
    }

    @Override
    public List<InvitationInfo> invitations(long session) {
        return hsm.services().invitations().list(hsm.session(session));
    }

    @Override
    public InvitationInfo confirm(long session, String person, String fingerprint) {
        return hsm.services().invitations().confirm(hsm.session(session), person, fingerprint);
    }

    @Override
    public void cancel(long session, String person) {
        hsm.services().invitations().cancel(hsm.session(session), person);
    }

    @Override
    public void enroll(long session, List<PersonKey> keys) {
        Approver[] approvers = keys.stream()
                .map(key -> new Approver(
                        key.name(),
                        key.person(),
                        key.key(),
                        new TreeSet<>(key.groups()),
                        new TreeSet<>(key.accounts()),
                        new TreeSet<>(key.allow())))
                .toArray(Approver[]::new);
        hsm.runtime().governance().enroll(hsm.session(session), approvers);
    }

    @Override
    public void remove(long session, String person) {
        hsm.runtime().governance().removePerson(hsm.session(session), person);
    }

    @Override
    public List<PersonKey> keys(long session) {
        return hsm.runtime().governance().people(hsm.token(session)).all().stream()
                .map(one -> new PersonKey(
                        one.name(),
                        one.person(),
                        one.key(),
                        List.copyOf(one.groups()),
                        List.copyOf(one.accounts()),
                        List.copyOf(one.allow())))
                .toList();
    }

    @Override
    public InvitationInfo invitation(String secret) {
        return hsm.services().invitations().show(secret);
    }

    @Override
    public void handInKeyFile(String secret, byte[] publicKey) {
        hsm.services().invitations().handInKeyFile(hsm.application().caller(), secret, publicKey);
    }

    @Override
    public Optional<SignIn> handInPasskey(String secret, NewPasskey passkey) {
        return hsm.services().invitations().handInPasskey(hsm.application().caller(), secret, passkey);
    }

    @Override
    public byte[] challenge() {
        return hsm.services().signIns().challenge();
    }

    @Override
    public SignIn signIn(String origin, Proof proof, String hint) {
        return hsm.services().signIns().signIn(hsm.application().caller(), origin, proof, hint);
    }

    @Override
    public Standing standing(String credential, UUID id) {
        GovernanceService governance = hsm.runtime().governance();
        return hsm.asViewer(credential, caller -> {
            caller.require(Right.REVIEW);
            RequestRecord record = governance
                    .request(caller.token(), id)
                    .orElseThrow(() -> Fault.OBJECT_HANDLE_INVALID.because("there is no request with that id"));
            return new Standing(
                    record.encode(), governance.voters(caller.token()).encode());
        });
    }

    @Override
    public void signOut(String credential) {
        if (!SignIns.isPersonal(credential)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "only a person can sign out: end a client's credential with `ferrohsm client revoke`");
        }
        hsm.services().signIns().signOut(hsm.application().caller(), credential);
    }
}
