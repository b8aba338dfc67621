// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.rotation.Reencryption;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** Replaces the root key while the store is in use (ADR 0022). */
public final class RootRotation {
    private final SealChanges changes;
    private final SealReview review;
    private final SealProviders providers;
    private final SecureRandom random;
    private @Nullable Reencryption pass;

    RootRotation(SealChanges changes, SealReview review, SecureRandom random) {
        this.changes = changes;
        this.review = review;
        this.providers = review.providers();
        this.random = random;
    }

    public SealOperations.RootStatus status() {
        return new UncheckedStore(changes.store()).read(tx -> Reencryption.status(tx, changes.keys()));
    }

    /** See {@link SealOperations#rotateRoot}. */
    public void start(Application application, SecretBytes secret) {
        RootKeys before = changes.keysToChange(application);
        if (before.isRotating()) {
            throw Fault.OPERATION_ACTIVE.because(
                    "the root key is already being rotated: run `ferrohsm seal rotate-root` to finish that");
        }
        before.entry().slots().forEach(this::requireWorking);
        RootKey next = before.current().successor(random);
        List<RootKey> keys = new ArrayList<>(List.of(next));
        try {
            List<SealSlot> slots = new ArrayList<>();
            for (SealSlot slot : before.entry().slots()) {
                if (slot.type().isManual()) {
                    RootKey opened = open(slot, secret);
                    keys.add(opened);
                    slots.add(slot.rewrap(opened, next, random));
                } else {
                    // A new seal key, since whoever has the old root key may have the old seal key too.
                    slots.add(providers.replace(slot, secret, next).slot());
                }
            }
            String change = "replace root key " + before.current().version() + ", and give the new one to these seals: "
                    + slots.stream().map(SealSlot::name).collect(Collectors.joining(", "));
            changes.commit(
                    application, before.entry(), before.startRotation(slots, next, random), change, keys, tx -> {});
        } finally {
            keys.forEach(RootKey::close);
        }
    }

    /** Also keeps a changed configuration from moving a seal to a key that no approver has seen. */
    private void requireWorking(SealSlot slot) {
        SealOperations.Check check = review.check(slot);
        boolean unopened =
                check.health() == SealOperations.Health.ELSEWHERE || check.health() == SealOperations.Health.MANUAL;
        if (slot.type().isAttested() && unopened) {
            if (!providers.namesKeyOf(slot)) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the seal " + slot.name() + " cannot take the new root key, because " + slot.name()
                                + ".conf is missing here, or names another key or address than the seal was made with: correct it, or run `ferrohsm seal rotate "
                                + slot.name() + "` first");
            }
        } else if (check.health() == SealOperations.Health.FAILED
                || check.health() == SealOperations.Health.ELSEWHERE) {
            throw Fault.ACTION_PROHIBITED.because("the seal " + slot.name() + " cannot take the new root key ("
                    + check.detail() + "): repair it, or remove it and add it again afterwards");
        }
    }

    private RootKey open(SealSlot slot, SecretBytes secret) {
        String refusal = "";
        try (Ceremony ceremony = new Ceremony(providers, System::nanoTime);
                SecretLines given = SecretLines.of(secret)) {
            for (SecretBytes line : given.lines()) {
                try {
                    Optional<RootKey> opened = ceremony.enter(List.of(slot), line, "");
                    if (opened.isPresent()) {
                        return opened.get();
                    }
                } catch (HsmException e) {
                    if (e.fault() != Fault.DATA_INVALID) {
                        throw e;
                    }
                    // It may be meant for another seal.
                    refusal = " (it did not accept secret " + (given.lines().indexOf(line) + 1) + ": " + e.getMessage()
                            + ")";
                }
            }
        }
        throw Fault.ACTION_PROHIBITED.because(
                "the seal " + slot.name() + " " + providers.check(slot).detail() + " to take the new root key" + refusal
                        + ": use --secret once for each passphrase or share");
    }

    /** See {@link SealOperations#reencrypt}. It needs no approval, since it only completes what was approved. */
    public synchronized SealOperations.RootStatus step(Application application) {
        RootKeys keys = changes.keysToChange(application);
        Reencryption running = pass;
        // A pass whose batch failed is ahead of the store, and would skip those rows.
        pass = null;
        if (keys.isRotating()) {
            try {
                if (running == null || !running.belongsTo(keys)) {
                    running = new Reencryption(changes.store(), keys);
                }
                running.step((tx, last) -> end(tx, last, application.caller().actor()));
                if (running.belongsTo(changes.keys())) {
                    pass = running;
                }
            } catch (StoreException e) {
                throw Transactions.fault(e);
            }
        }
        return status();
    }

    private void end(StoreWriter tx, RootKeys keys, Actor actor) {
        RootEntry after = keys.endRotation(random);
        SealChanges.replace(tx, keys.entry(), after);
        String change = "retire root key " + (after.version() - 1);
        changes.audit()
                .append(
                        tx,
                        SealService.describe(
                                        AuditEvent.of(AuditAction.SEAL_CHANGE).actor(actor), change, after)
                                .build());
    }
}
