// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** What the verbs for seals and backups say of the seals, as far as the daemon tells this client. */
public final class SealFindings {
    private SealFindings() {}

    /** The checks, or none for a client that is not an officer. */
    public static List<SealOperations.Check> checkIfAllowed(SealOperations seals) {
        return ifAvailable(seals::check);
    }

    /** See {@link SealOperations#recovery}; empty for a client that is not an officer. */
    public static List<SealOperations.Recovery> recovery(SealOperations seals) {
        return ifAvailable(seals::recovery);
    }

    /** What is wrong with seals that work, as far as the daemon tells this client. */
    public static List<String> warnings(SealOperations seals) {
        return warnings(recovery(seals), singleWarnings(seals));
    }

    /** See {@link SealOperations#warnings}; empty where {@link #recovery} is. */
    public static List<String> singleWarnings(SealOperations seals) {
        return ifAvailable(seals::warnings);
    }

    /** Adds to the warnings about single seals the one about all of them. */
    public static List<String> warnings(List<SealOperations.Recovery> seals, List<String> single) {
        List<String> all = new ArrayList<>(single);
        if (!seals.isEmpty() && seals.stream().noneMatch(SealOperations.Recovery::portable)) {
            all.add(
                    "no seal opens a backup on another machine, so the keys would be lost with this machine: add shares with `ferrohsm seal add`, and then make a backup");
        }
        return all;
    }

    /** See {@link SealOperations#rootFingerprint}; empty where {@link #recovery} is. */
    public static Optional<String> rootFingerprint(SealOperations seals) {
        return ifAvailable(() -> List.of(seals.rootFingerprint())).stream().findFirst();
    }

    /** See {@link SealOperations#holders}; empty where {@link #recovery} is. */
    public static List<String> holders(SealOperations seals, String name) {
        return ifAvailable(() -> seals.holders(name));
    }

    /** See {@link SealOperations#nameHolders}; it does nothing for a client that is not an officer. */
    public static void nameHolders(SealOperations seals, String name, List<String> holders) {
        ifAvailable(() -> {
            seals.nameHolders(name, holders);
            return holders;
        });
    }

    /** Empty for a client that is not an officer. */
    private static <T> List<T> ifAvailable(Supplier<List<T>> operation) {
        try {
            return operation.get();
        } catch (HsmException e) {
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e;
            }
            return List.of();
        }
    }
}
