// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import java.util.Collections;
import java.util.List;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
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
        return destroyBelow(call, Long.MAX_VALUE);
    }

    private Reply configure(Exchange call, Fields body) {
        String name = call.variable("name");
        long oldest = versions(call).get(0);
        if (body.number("min_decryption_version").orElse(0L) > oldest) {
            throw Problem.invalid(
                    "FerroHSM does not support raising \"min_decryption_version\": use `ferrohsm key archive`, or destroy old versions with keys/NAME/trim");
        }
        long first = body.number("min_encryption_version").orElse(0L);
        boolean deletion = body.flag("deletion_allowed");
        boolean changesDeletion = body.get("deletion_allowed").isPresent()
                && deletion != service.deletionAllowed(call.credential(), name);
        // Retiring cannot be undone, so nothing may be refused after it.
        if (first > oldest
                && (!changesDeletion
                        || service.identify(call.credential()).client().rights().contains(Right.DESTROY))) {
            service.retireBelow(call.credential(), name, first);
        }
        if (changesDeletion) {
            service.allowDeletion(call.credential(), name, deletion);
        }
        return Reply.empty(204);
    }

    private Reply trim(Exchange call, Fields body) {
        long newest = Collections.max(versions(call));
        return destroyBelow(
                call,
                body.number("min_available_version")
                        .filter(first -> first <= newest)
                        .orElseThrow(
                                () -> Problem.invalid("\"min_available_version\" must be a version up to " + newest)));
    }

    private Reply destroyBelow(Exchange call, long limit) {
        for (long version : versions(call)) {
            if (version < limit) {
                OperationRoutes.requireDone(
                        service.perform(
                                call.credential(),
                                KeyCall.of(Right.DESTROY, call.variable("name"), version, new byte[0], new byte[0]),
                                true,
                                call.purpose()),
                        url);
                call.charge(1);
            }
        }
        return Reply.empty(204);
    }

    private List<Long> versions(Exchange call) {
        return service.key(call.credential(), call.variable("name")).versions().stream()
                .map(KeyVersion::number)
                .toList();
    }
}
