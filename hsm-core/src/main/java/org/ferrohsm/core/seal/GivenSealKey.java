// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;

/** Opens a backup with the text of a seal key's file, which somebody has given with {@code --secret}. */
public final class GivenSealKey {
    private GivenSealKey() {}

    /** Empty if {@code secrets} are something else. {@link SealSlot#reopen} tells which seal has opened. */
    public static Optional<RootKey> open(SecretBytes secrets, RootEntry entry, String location) {
        if (!SealKeyText.resembles(secrets)) {
            return Optional.empty();
        }
        Path origin = Path.of("--secret");
        try (SealKey key = new SealKey(secrets.use(text -> SealKeyText.parse(text, origin)), origin.toString())) {
            SealSlot slot = entry.slots().stream()
                    .filter(each -> each.root().isSealedWith(key))
                    .findFirst()
                    .orElseThrow(() -> Fault.GENERAL_ERROR.because(
                            location + " is sealed, and the key that was given is not one of its seals"));
            return Optional.of(RootKey.unwrap(slot.wrappedRoot(), key, location)
                    .verifying(entry, location)
                    .remembering(key));
        }
    }
}
