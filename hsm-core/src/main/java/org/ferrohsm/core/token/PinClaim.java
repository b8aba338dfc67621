// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Optional;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * A PIN as a caller gives it, with the holder that it is claimed for.
 *
 * @param holder whose
 * @param pin to be closed with the claim
 */
public record PinClaim(Holder holder, SecretBytes pin) implements AutoCloseable {
    /** What {@code holder} gives, with their name before it or without. */
    public static PinClaim of(Holder holder, SecretBytes pin) {
        Optional<SecretBytes> rest = holder.isNamed() ? pin.after(holder.name() + ":") : Optional.empty();
        return new PinClaim(holder, rest.orElseGet(pin::copy));
    }

    @Override
    public void close() {
        pin.close();
    }
}
