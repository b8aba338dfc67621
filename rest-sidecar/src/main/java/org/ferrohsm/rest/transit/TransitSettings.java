// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.DestroyAll;
import org.ferrohsm.core.admin.KeyAction.DestroyBelow;
import org.ferrohsm.core.admin.KeyDetails;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.rest.api.KeyCalls;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Configuring, trimming and deleting keys. */
public record TransitSettings(ServiceOperations service, KeyCalls calls, Supplier<Optional<String>> unsaved) {
    private static final long UNCHANGED = -1;

    public void addTo(Router router) {
        Vault.route(
                router, "DELETE", "/v1/{mount}/keys/{name}", call -> Vault.changing(() -> delete(VaultCall.of(call))));
        Vault.write(router, "/v1/{mount}/keys/{name}/trim", "min_available_version", this::trim);
        Vault.write(
                router,
                "/v1/{mount}/keys/{name}/config",
                "min_decryption_version min_encryption_version auto_rotate_period deletion_allowed",
                this::configure);
    }

    private Reply delete(VaultCall call) {
        if (!service.deletionAllowed(call.credential(), call.name())) {
            throw Problem.invalid(
                    "deletion is not allowed for this key: set \"deletion_allowed\" at keys/NAME/config first");
        }
        return KeyCalls.withEffects(Reply.empty(204), change(call, new DestroyAll()));
    }

    /** Only what changes needs a right, so clients can send all settings each time. */
    private Reply configure(VaultCall call) {
        KeyView key = KeyView.read(service, call);
        KeyDetails now = key.details();
        long encryption = minEncryption(call, key);
        long decryption = minDecryption(call, key);
        long period = call.seconds("auto_rotate_period")
                .filter(wanted ->
                        wanted != now.rotateAfter() || now.rotationPaused().isPresent())
                .orElse(UNCHANGED);
        long lowestEncrypting = encryption == UNCHANGED ? key.minEncryption() : encryption;
        if ((encryption != UNCHANGED || decryption != UNCHANGED)
                && lowestEncrypting > 0
                && lowestEncrypting < (decryption == UNCHANGED ? now.minDecryption() : decryption)) {
            throw Problem.invalid("\"min_encryption_version\" cannot be below \"min_decryption_version\": raise both");
        }
        boolean deletion = call.body().flag("deletion_allowed");
        boolean changesDeletion = call.body().get("deletion_allowed").isPresent() && deletion != now.deletionAllowed();
        Optional<CallResult> effects = Optional.empty();
        // Retiring cannot be undone, so nothing may be refused after it.
        if ((encryption != UNCHANGED || decryption != UNCHANGED || period != UNCHANGED)
                && (!changesDeletion
                        || service.identify(call.credential()).client().rights().contains(Right.DESTROY))) {
            effects = Optional.of(
                    change(call, new Configure(ifChanged(encryption), ifChanged(decryption), ifChanged(period))));
        }
        if (changesDeletion) {
            service.allowDeletion(call.credential(), call.name(), deletion);
        }
        effects.flatMap(result -> unsaved.get()).ifPresent(call.warnings()::add);
        Reply reply = KeyView.read(service, call).answer(call);
        return effects.map(result -> KeyCalls.withEffects(reply, result)).orElse(reply);
    }

    private static long minEncryption(VaultCall call, KeyView key) {
        long present = key.minEncryption();
        long wanted = call.body().number("min_encryption_version").orElse(UNCHANGED);
        String retired = "\"min_encryption_version\" cannot be lowered: the versions below " + present
                + " are out of use, and that cannot be undone";
        if (wanted > 0 && wanted < present) {
            throw Problem.invalid(retired);
        }
        // In Vault, 0 is the default, so clients send it with other settings.
        if (wanted == 0 && present > key.oldest()) {
            call.warnings().add(retired);
        }
        return wanted > 0 && (wanted > key.oldest() || wanted < key.details().minDecryption()) ? wanted : UNCHANGED;
    }

    private static long minDecryption(VaultCall call, KeyView key) {
        long wanted = call.body().number("min_decryption_version").orElse(UNCHANGED);
        if (wanted == 0) {
            wanted = key.oldest();
            call.warnings().add("versions begin at 1, so \"min_decryption_version\" is now the oldest one");
        }
        if (wanted != UNCHANGED && wanted < key.oldest()) {
            throw Problem.invalid("\"min_decryption_version\" cannot be lowered so far: the versions below "
                    + key.oldest() + " are destroyed, archived or in the trash");
        }
        return wanted == key.details().minDecryption() ? UNCHANGED : wanted;
    }

    private Reply trim(VaultCall call) {
        KeyView key = KeyView.read(service, call);
        long first = call.number("min_available_version");
        if (first < key.oldest() || first > key.newest()) {
            throw Problem.invalid(
                    "\"min_available_version\" must be a version from " + key.oldest() + " to " + key.newest());
        }
        CallResult effects = change(call, new DestroyBelow(first));
        return KeyCalls.withEffects(KeyView.read(service, call).answer(call), effects);
    }

    private static Optional<Long> ifChanged(long setting) {
        return Optional.of(setting).filter(value -> value != UNCHANGED);
    }

    private CallResult change(VaultCall call, KeyAction change) {
        return calls.performNow(call.exchange(), KeyRequest.of(call.name(), change), true);
    }
}
