// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.backup.continuous.DamageMarks;
import org.ferrohsm.core.backup.continuous.SealReceipts;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.GivenSealKey;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.secret.SecretBytes;

/** Opens backups for {@code backup verify}, and afterwards leaves in the place what the store has to know of the result. */
public final class Verification implements SealKeySource {
    private final HsmConfig config;
    private final SecretBytes secrets;
    private final SealKeySource seals;

    /** The seals that may have opened a backup, by the names of their receipts. */
    private final Map<String, SealReceipts> candidates = new LinkedHashMap<>();

    private boolean hasOnlyBeenRefused;
    private boolean hasOpened;

    /** @param secrets what people have entered. The text of a seal key's file is tried here, and all else by {@code seals} */
    public Verification(HsmConfig config, SecretBytes secrets, SealKeySource seals) {
        this.config = config;
        this.secrets = secrets;
        this.seals = seals;
    }

    @Override
    public RootKey open(RootEntry entry, String location) {
        hasOnlyBeenRefused = !hasOpened;
        RootKey root = GivenSealKey.open(secrets, entry, location).orElseGet(() -> seals.open(entry, location));
        hasOpened = true;
        hasOnlyBeenRefused = false;
        for (SealSlot slot : entry.slots()) {
            Optional<RootKey> entered = slot.reopen(root);
            entered.ifPresent(RootKey::close);
            if (entered.isPresent() || secrets.length() == 0) {
                SealReceipts names = SealReceipts.of(slot, root);
                candidates.put(names.receipt(), names);
            }
        }
        return root;
    }

    /** Answers the store's requests for the seals that have opened a backup. Returns sentences about them. */
    public List<String> passed(Place place) {
        try {
            List<String> files = SealReceipts.in(place);
            return candidates.values().stream()
                    .filter(each -> files.contains(each.request()) && !files.contains(each.receipt()))
                    .filter(each -> secrets.length() > 0
                            || config.seals().check(each.seal()).health() == SealOperations.Health.OK)
                    .map(each -> answer(place, each))
                    .toList();
        } catch (PlaceException e) {
            return List.of("The store cannot be told which seal was verified: " + e.getMessage() + ".");
        }
    }

    private String answer(Place place, SealReceipts names) {
        String seal = "The seal " + names.seal().name();
        if (secrets.length() == 0
                && names.seal().type() == SealType.FILE
                && config.storeFile().map(Files::exists).orElse(true)) {
            return seal + " is not verified yet, because this may be the store's own key file: repeat this with"
                    + " --secret file:COPY, where COPY is the file from your safe.";
        }
        try {
            place.add(names.receipt(), new byte[0]);
            return seal + " is verified. The store learns that within a minute, from the empty file " + names.receipt()
                    + " in its place.";
        } catch (PlaceException e) {
            return seal + " is verified, but the store cannot be told (" + e.getMessage() + "): create the empty file "
                    + names.receipt() + " in its place.";
        }
    }

    /** Marks the chains that are damaged, if the failure can have that cause. Returns sentences about them. */
    public List<String> failed(Place place, HsmException failure) {
        if (failure.fault() != Fault.DATA_INVALID || hasOnlyBeenRefused) {
            return List.of();
        }
        try {
            return DamageMarks.addTo(place).stream()
                    .map(chain -> "the chain " + chain + " is now marked as damaged, so its store begins a new one")
                    .toList();
        } catch (IOException e) {
            return List.of("the store cannot be told of the damage (" + e.getMessage()
                    + "): run `ferrohsm maintain` on it, which replaces a damaged chain");
        }
    }

    @Override
    public SealKey load() {
        return seals.load();
    }

    @Override
    public SealKey loadOrCreate(SecureRandom random) {
        return load();
    }

    @Override
    public String location() {
        return seals.location();
    }
}
