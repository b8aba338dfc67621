// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;

/**
 * One effect of a change: what happens to a version, to a copy of a version, or to a public key or certificate by
 * itself.
 */
final class Step {
    final Action action;

    /** The named key that the object belongs to; null for a copy under another name. */
    final @Nullable NamedKey key;

    /**
     * The affected object, as it was before the change. It is null for a new key in a preview, which generates none.
     */
    final @Nullable HsmObject object;

    /** The version's number, or 0 for a public key or certificate. */
    final long number;

    /** What the description says after naming the object, such as its new label. */
    final String detail;

    /**
     * The public keys and certificates that change together with the object. Those that cannot are in {@link #staying}.
     */
    final List<HsmObject> parts = new ArrayList<>();

    final List<HsmObject> staying = new ArrayList<>();

    Step(Action action, @Nullable NamedKey key, @Nullable HsmObject object, long number, String detail) {
        this.action = action;
        this.key = key;
        this.object = object;
        this.number = number;
        this.detail = detail;
    }

    static Step of(Action action, @Nullable NamedKey key, HsmObject object, String detail) {
        return new Step(
                action, key, object, object.holdsSecret() ? Version.of(object).number() : 0, detail);
    }

    HsmObject object() {
        return Objects.requireNonNull(object);
    }

    String name() {
        return key == null ? NamedKey.nameOf(object()) : key.name();
    }

    /**
     * Returns whether this step resumes a KMIP client's key that is retired or compromised, not suspended.
     * {@link #detail} then has that state.
     */
    boolean undoesRevocation() {
        return action == Action.RESUME && !detail.isEmpty();
    }

    /**
     * Returns the state that this step gives to the key's value, and so to all its copies, or empty if it sets no such
     * state.
     */
    Optional<KeyState> valueState() {
        return switch (action) {
            case SUSPEND -> Optional.of(KeyState.SUSPENDED);
            case ACTIVATE, RESUME -> Optional.of(KeyState.ACTIVE);
            case RETIRE -> Optional.of(KeyState.RETIRED);
            case COMPROMISE -> Optional.of(KeyState.COMPROMISED);
            default -> Optional.empty();
        };
    }
}
