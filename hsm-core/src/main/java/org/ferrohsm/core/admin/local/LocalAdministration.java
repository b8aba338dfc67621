// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.access.SignIns;
import org.ferrohsm.core.access.Viewer;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.boot.ClientServices;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;

/** One application's access to a runtime, shared by the implementations of its operations. */
public record LocalAdministration(HsmRuntime runtime, Application application) {
    /** The operations. They keep no state, so they can be created for each call. */
    public Administration operations() {
        if (application.caller().remote() != null) {
            // Java's key store needs the named keys, which apply the client's labels and rights.
            return Proxies.of(
                    (proxy, method, arguments) -> {
                        throw Fault.ACTION_PROHIBITED.because(
                                "a remote client cannot administer the store: do that on a node");
                    },
                    new LocalNamedKeys(this));
        }
        return new Administration((name, type) -> group(name));
    }

    private Object group(String name) {
        return switch (name) {
            case "tokens" -> new LocalTokens(this);
            case "keys" -> new LocalKeys(this);
            case "governance" -> new LocalGovernance(this);
            case "audit" -> new LocalAudit(this);
            case "store" -> new LocalStore(this);
            case "seals" -> new LocalSeals(this);
            case "clients" -> new LocalClients(this);
            case "issuers" -> new LocalIssuers(this);
            case "service" -> new LocalService(this);
            case "clientKeys" -> new LocalClientKeys(this);
            case "named" -> new LocalNamedKeys(this);
            case "changes" -> new LocalChanges(this);
            case "people" -> new LocalPeople(this);
            case "webhooks" -> new LocalWebhooks(this);
            case "overview" -> new LocalOverview(this);
            case "cosigners" -> new LocalCosigners(this);
            case "authorities" -> new LocalAuthorities(this);
            case "kmip" -> new LocalKmip(this);
            case "protection" -> new LocalProtection(this);
            case "findings" -> new LocalFindings(this);
            case "recovery" -> new LocalRecovery(this);
            case "credentials" -> new LocalCredentials(this);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Throws DEVICE_ERROR once a self-test has failed. */
    @Override
    public HsmRuntime runtime() {
        runtime.engines().errorState().requireNone();
        return runtime;
    }

    /** For the operations that show where the store is, and which self-test has failed. */
    HsmRuntime evenIfStopped() {
        return runtime;
    }

    Session session(long handle) {
        return runtime().sessions().require(application, handle);
    }

    UUID token(long session) {
        return session(session).access().token();
    }

    /** The runtime, for an action that no PIN protects: without a daemon, it takes access to the store's files. */
    HsmRuntime asOfficer(String action) {
        application.caller().requireOfficer(action);
        return runtime();
    }

    ClientServices services() {
        return runtime().clientServices();
    }

    <T> T asClient(String credential, Function<ClientCall, T> work) {
        if (credential.startsWith(KmipFile.PREFIX)) {
            throw asKmipClient(credential, caller -> caller.refuse("has a credential that works only for KMIP"));
        }
        return asKmipClient(credential, work);
    }

    /** For the operations that take the credential of a KMIP certificate too. */
    <T> T asKmipClient(String credential, Function<ClientCall, T> work) {
        if (SignIns.isPersonal(credential)) {
            throw asViewer(
                    credential,
                    person -> person.refuse("has only signed in, which is not enough for this call: use an API token"));
        }
        return services().logins().as(application, credential, work);
    }

    /** For reading about keys and suspending them, which a person with the right {@code suspend} can do too. */
    <T> T asKeyViewer(String credential, Function<ClientCall, T> work) {
        return SignIns.isPersonal(credential)
                ? asViewer(
                        credential,
                        person -> services().logins().asPerson(application, person, SignIns.addedTo(credential), work))
                : asClient(credential, work);
    }

    /** For the operations that a person who has signed in can call too. */
    <T> T asViewer(String credential, Function<Viewer, T> work) {
        return SignIns.isPersonal(credential)
                ? services().signIns().as(application.caller(), credential, work)
                : asClient(credential, work::apply);
    }
}
