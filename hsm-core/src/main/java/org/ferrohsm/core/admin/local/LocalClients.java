// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.RemoteProgram;

/** Clients and credentials in this process. */
record LocalClients(LocalAdministration hsm) implements ClientOperations {
    @Override
    public List<ClientInfo> list(long session) {
        return hsm.asOfficer("list a token's clients")
                .clientServices()
                .clients()
                .list(hsm.token(session));
    }

    @Override
    public Connections connections(long session) {
        HsmRuntime runtime = hsm.asOfficer("list who is connected");
        UUID token = hsm.token(session);
        List<ConnectedProgram> programs = new ArrayList<>();
        for (Application application : runtime.applications()) {
            if (application.caller().remote() instanceof RemoteProgram program
                    && program.token().equals(token)) {
                programs.add(new ConnectedProgram(
                        program.name(),
                        program.credentialId(),
                        application.name(),
                        program.address(),
                        program.since(),
                        program.connections(),
                        application.sessions(program.slot()).size()));
            }
        }
        programs.sort(Comparator.comparing(ConnectedProgram::client).thenComparingLong(ConnectedProgram::since));
        return new Connections(runtime.config().node(), programs);
    }

    @Override
    public List<String> unfetchableKeys(long session) {
        List<Client> clients = list(session).stream().map(ClientInfo::client).toList();
        return hsm.services()
                .kmipKeys()
                .unfetchable(
                        hsm.session(session), hsm.runtime().governance().activePolicy(hsm.token(session)), clients);
    }

    @Override
    public void put(long session, Client client, boolean replace) {
        if (client.rights().contains(Right.AUDIT_ALL)) {
            hsm.asOfficer("let a client read the records of all tokens");
        }
        if (client.rights().contains(Right.BACKUP)) {
            hsm.asOfficer("let a client fetch backups of all tokens");
        }
        hsm.services().clients().put(hsm.session(session), client, replace);
        if (!replace) {
            // A client of this name may have existed before the token was initialised again.
            hsm.services().calls().forget(hsm.session(session), client.name());
        }
    }

    @Override
    public void remove(long session, String name) {
        hsm.services().clients().remove(hsm.session(session), name);
        hsm.services().calls().forget(hsm.session(session), name);
    }

    @Override
    public NewCredential createCredential(long session, String client, long days) {
        return hsm.services().clients().createCredential(hsm.session(session), client, false, days, Optional.empty());
    }

    @Override
    public NewCredential createRemoteCredential(long session, String client, long days) {
        return hsm.services()
                .clients()
                .createCredential(hsm.session(session), client, false, days, Optional.of(CredentialInfo.REMOTE));
    }

    @Override
    public NewCredential createKmipCredential(
            long session, String client, String fingerprint, long expires, String account) {
        return hsm.services()
                .clients()
                .createKmipCredential(hsm.session(session), client, fingerprint, expires, account);
    }

    @Override
    public void revokeCredential(long session, String client, String id) {
        hsm.services().clients().revokeCredential(hsm.session(session), client, id);
    }

    @Override
    public List<EnrolledEvidence> evidence(long session, String client) {
        return hsm.asOfficer("list a client's evidence")
                .clientServices()
                .releases()
                .enrolments()
                .of(hsm.token(session), client)
                .evidence();
    }

    @Override
    public void addEvidence(long session, String client, EnrolledEvidence evidence) {
        hsm.services().releases().enrolments().add(hsm.session(session), client, evidence);
    }

    @Override
    public void removeEvidence(long session, String client, String name) {
        hsm.services().releases().enrolments().remove(hsm.session(session), client, name);
    }

    @Override
    public List<IdentityInfo> identities(long session) {
        return hsm.asOfficer("list a token's identities")
                .clientServices()
                .claims()
                .list(hsm.token(session));
    }

    @Override
    public void releaseIdentity(long session, String id) {
        hsm.services().claims().release(hsm.session(session), id);
    }

    @Override
    public void checkCaller(String credential, Identity bound, List<Identity> others) {
        hsm.asClient(credential, caller -> {
            hsm.services().claims().check(caller, bound, others);
            return true;
        });
    }
}
