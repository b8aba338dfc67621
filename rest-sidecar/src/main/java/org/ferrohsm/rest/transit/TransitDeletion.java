// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import java.util.List;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.rest.api.OperationRoutes;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Deleting and configuring transit keys.  */
public record TransitDeletion(ServiceOperations service, String url) {
    public void addTo(Router router) {
        Vault.route(router, "DELETE", "/v1/{mount}/keys/{name}", this::delete);
        Vault.write(router, "/v1/{mount}/keys/{name}/trim", this::trim);
        Vault.write(router, "/v1/{mount}/keys/{name}/config", this::configure);
    }

    private Reply delete(Exchange call) {
        if (!service.deletionAllowed(call.credential(), call.variable("name"))) {
            throw Problem.invalid(
                    "deletion is not allowed for this key: set \"deletion_allowed\" at keys/NAME/config first");
        }
        return change(call, KeyCall.change(Right.DESTROY, call.variable("name"), KeyCall.ALL));
    }

    private Reply configure(Exchange call, Fields body) {
        String name = call.variable("name");
        KeyInfo key = service.key(call.credential(), name);
        long oldest = key.versions().get(0).number();
        long minimum = TransitKeys.minEncryptionVersion(key);
        long decryption = body.number("min_decryption_version").orElse(0L);
        if (decryption > 0 && decryption < oldest) {
            throw Problem.invalid("\"min_decryption_version\" cannot be lowered: the versions below " + oldest
                    + " are destroyed, archived or in the trash");
        }
        // In Vault, 0 is the default and means the newest version, so clients send it with other settings.
        if (body.number("min_encryption_version")
                .filter(wanted -> wanted > 0 && wanted < minimum)
                .isPresent()) {
            throw Problem.invalid("\"min_encryption_version\" cannot be lowered: the versions below " + minimum
                    + " are out of use, and that cannot be undone");
        }
        if (decryption > oldest) {
            throw Problem.invalid(
                    "FerroHSM does not support raising \"min_decryption_version\": use `ferrohsm key archive`, or destroy old versions with keys/NAME/trim");
        }
        long first = body.number("min_encryption_version").orElse(0L);
        boolean deletion = body.flag("deletion_allowed");
        boolean changesDeletion = body.get("deletion_allowed").isPresent()
                && deletion != service.deletionAllowed(call.credential(), name);
        Reply reply = Reply.empty(204);
        // Retiring cannot be undone, so nothing may be refused after it.
        if (first > oldest
                && (!changesDeletion
                        || service.identify(call.credential()).client().rights().contains(Right.DESTROY))) {
            reply = change(call, KeyCall.below(Right.ROTATE, name, first));
        }
        if (changesDeletion) {
            service.allowDeletion(call.credential(), name, deletion);
        }
        return reply;
    }

    private Reply trim(Exchange call, Fields body) {
        List<KeyVersion> versions =
                service.key(call.credential(), call.variable("name")).versions();
        long newest = versions.get(versions.size() - 1).number();
        long first = body.number("min_available_version")
                .filter(wanted -> wanted <= newest)
                .orElseThrow(() -> Problem.invalid("\"min_available_version\" must be a version up to " + newest));
        return change(call, KeyCall.below(Right.DESTROY, call.variable("name"), first));
    }

    private Reply change(Exchange call, KeyCall change) {
        return OperationRoutes.withEffects(
                Reply.empty(204),
                OperationRoutes.requireDone(service.perform(call.credential(), change, true, call.purpose()), url));
    }
}
