// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import java.util.Collections;
import java.util.List;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Deleting and configuring transit keys. A key has no settings here, so a configuration is accepted only if it is already true. */
public record TransitDeletion(ServiceOperations service, String url) {
    public void addTo(Router router) {
        Vault.route(router, "DELETE", "/v1/{mount}/keys/{name}", call -> destroyBelow(call, Long.MAX_VALUE));
        Vault.write(router, "/v1/{mount}/keys/{name}/trim", this::trim);
        Vault.write(router, "/v1/{mount}/keys/{name}/config", this::configure);
    }

    static boolean isAllowed(ServiceOperations service, Exchange call) {
        return service.identify(call.credential()).client().rights().contains(Right.DESTROY);
    }

    private Reply configure(Exchange call, Fields body) {
        long oldest = versions(call).get(0);
        for (String name : List.of("min_decryption_version", "min_encryption_version")) {
            if (body.number(name).orElse(0L) > oldest) {
                throw Problem.invalid(
                        "FerroHSM does not support raising \"" + name + "\": destroy old versions with keys/NAME/trim");
            }
        }
        if (body.get("deletion_allowed").isPresent() && body.flag("deletion_allowed") != isAllowed(service, call)) {
            throw Problem.invalid(
                    "\"deletion_allowed\" follows the client's right \"destroy\": change that with `ferrohsm client add --replace`");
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
                Vault.requireDone(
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
