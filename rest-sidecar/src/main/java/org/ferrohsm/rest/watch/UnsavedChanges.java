// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Tells callers that a stop is in force although no place of {@code backup.to} has it yet. */
public record UnsavedChanges(StoreOperations store, Log log) {
    /** How the routes end that suspend, retire, deny or destroy, besides those of {@link #METHODS}. */
    private static final List<String> STOPS = List.of("/state", "/suspend", "/votes", "/trim");

    /** A PATCH can give a key the tags that bring it under a rule. */
    private static final List<String> METHODS = List.of("DELETE", "PATCH");

    /** To be called after the change. */
    public Optional<String> warning() {
        try {
            Optional<String> warning = store.saveChanges();
            warning.ifPresent(log::say);
            return warning;
        } catch (HsmException e) {
            // The change is made, and must not be reported as failed.
            return Optional.of("the change is in force, but the daemon has not said whether it is saved");
        }
    }

    /** Adds the warning to the reply of a route that has stopped something. */
    public Reply addTo(Reply reply, Router.Route route) {
        boolean stops = !route.method().equals("GET")
                && reply.status() < 300
                && reply.status() != 202
                && (METHODS.contains(route.method()) || STOPS.stream().anyMatch(route.path()::endsWith));
        return stops ? warning().map(reply::warning).orElse(reply) : reply;
    }
}
