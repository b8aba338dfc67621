// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.provider.SealProviders;

/**
 * Judges whether seals would open the store after a restart or the loss of this machine. That one opens now does not show this.
 *
 * @param isOwnCredential whether an API token belongs to a client of this store
 */
public record SealReview(SealProviders providers, Predicate<String> isOwnCredential) {
    private static final String IN_THIS_STORE =
            "its key is in this store, so it can open neither the store after a restart nor a backup: use a key that is kept elsewhere";

    /** Refuses a new seal that could only open a store that is open already. */
    void requireIndependent(String name, SealType type) {
        if (dependsOnThisStore(name, type)) {
            throw Fault.ACTION_PROHIBITED.because("the seal " + name + " cannot be used: " + IN_THIS_STORE);
        }
    }

    SealOperations.Check check(SealSlot slot) {
        return dependsOnThisStore(slot.name(), slot.type())
                ? new SealOperations.Check(slot.name(), SealOperations.Health.FAILED, IN_THIS_STORE)
                : providers.check(slot);
    }

    /** See {@link SealOperations#recovery}. */
    public List<SealOperations.Recovery> recovery(List<SealSlot> slots) {
        return slots.stream()
                .map(slot -> dependsOnThisStore(slot.name(), slot.type())
                        ? new SealOperations.Recovery(
                                slot.name(), false, "opens no backup, because its key is in this store", List.of())
                        : providers.recovery(slot))
                .toList();
    }

    /** See {@link SealOperations#warnings}. */
    public List<String> warnings(List<SealSlot> slots) {
        List<String> warnings = new ArrayList<>();
        Map<String, String> firstWithKey = new HashMap<>();
        boolean attested = slots.stream().anyMatch(slot -> slot.type().isAttested());
        for (SealSlot slot : slots) {
            providers.warnings(slot).forEach(warning -> warnings.add("the seal " + slot.name() + ": " + warning));
            if (attested && !slot.type().isAttested() && slot.type() != SealType.SHARES) {
                warnings.add("the " + slot.type() + " seal " + slot.name()
                        + " opens the store without evidence: remove it, and rotate the root key");
            }
            String twin = firstWithKey.putIfAbsent(slot.fingerprint(), slot.name());
            if (twin != null) {
                warnings.add("the seals " + twin + " and " + slot.name()
                        + " have the same key, so neither replaces the other if it is lost or stolen");
            }
        }
        List<SealSlot> automatic =
                slots.stream().filter(slot -> !slot.type().isManual()).toList();
        if (!automatic.isEmpty() && automatic.stream().allMatch(providers::belongsToAnotherMachine)) {
            warnings.add(
                    "no seal that opens unattended is configured on this machine, so the store stays sealed after"
                            + " a restart: add one with `ferrohsm seal add`, or replace a lost one (docs/runbooks/lost-seal.md)");
        }
        return warnings;
    }

    private boolean dependsOnThisStore(String name, SealType type) {
        return providers.transitToken(name, type).filter(isOwnCredential).isPresent();
    }
}
