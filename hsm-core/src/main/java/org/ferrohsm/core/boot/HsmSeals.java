// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.maintenance.SealService;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.ShareHolders;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.provider.ShareDigests;
import org.ferrohsm.core.seal.provider.Unsealer;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.TokenStore;

/** The seals of a store that is not open. */
public record HsmSeals(HsmConfig config) {
    /** The seals that the store claims to have; empty if it is new. */
    public Optional<RootEntry> peek() {
        if (config.storeFile().filter(Files::notExists).isPresent()) {
            return Optional.empty();
        }
        try (TokenStore store = config.openStore()) {
            return new UncheckedStore(store).read(RootKey::find).map(entry -> RootEntry.parse(entry, store.location()));
        }
    }

    /** Whether the store exists, and this process could not open it without people or a repair. */
    public boolean isSealed() {
        try {
            peek().ifPresent(entry ->
                    new Unsealer(config.seals()).open(entry, config.store()).close());
            return false;
        } catch (HsmException e) {
            return true;
        }
    }

    /** A new store's only seal, and the file with the verification key of its audit log. */
    public record Created(SealOperations.Recovery seal, List<String> warnings, Path auditKey) {}

    /** Creates a store with this seal instead of the default one, so that no key file has ever protected its root key. */
    public Created initialize(String name, Optional<String> askedType, SecretBytes secret, String program) {
        return initialize(name, askedType, secret, List.of(), program);
    }

    /** The same, where {@code holders} are those of the shares in {@code secret}. */
    public Created initialize(
            String name, Optional<String> askedType, SecretBytes secret, List<String> holders, String program) {
        SealType type = config.seals().typeOf(name, askedType);
        if (type == SealType.TPM) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a TPM cannot be the only seal: start with another, and add the TPM afterwards");
        }
        if (type.isAttested()) {
            throw Fault.ACTION_PROHIBITED.because(
                    "an attested seal cannot be the only one: start with shares, and add it afterwards");
        }
        if (config.values().dropIn().filter(DropInStore::hasSubfolders).isPresent()) {
            throw Fault.ACTION_PROHIBITED.because(
                    "each token of the drop-in gets a seal key of its own: create the token, and then use `ferrohsm seal add`");
        }
        if (peek().isPresent()) {
            throw alreadyExists();
        }
        config.seals().pin().refuseNewStore("the store");
        SecureRandom random = new Engines().random();
        try (RootKey root = RootKey.generate(random)) {
            SealProviders.NewSeal first = config.seals().create(name, type, secret, root);
            RootEntry entry = RootEntry.of(List.of(first.slot()), root);
            ShareHolders held = ShareDigests.holders(first.slot(), holders, 0);

            AuditEvent event = SealService.describe(
                            AuditEvent.of(AuditAction.SEAL_CHANGE).actor(Machine.actor(program)),
                            "create the store with " + first.describe() + held.describe(),
                            entry)
                    .build();
            UUID log = write(
                    entry,
                    held,
                    event,
                    config.auditSettings(root, config.surroundings().clock(), config.surroundings()::nanos, random));
            return new Created(
                    config.seals().recovery(first.slot()),
                    config.seals().warnings(first.slot()),
                    config.auditKeyFolder().resolve(VerificationKey.fileName(log)));
        }
    }

    private UUID write(RootEntry entry, ShareHolders holders, AuditEvent event, AuditSettings settings) {
        try (TokenStore store = config.openStore()) {
            return new UncheckedStore(store).write(tx -> {
                if (!entry.replace(tx, null)) {
                    throw alreadyExists();
                }
                holders.write(tx, entry.slots().get(0));
                try (AuditLog audit = AuditLog.begin(tx, store, settings, new ArrayList<>())) {
                    audit.append(tx, event);
                    return audit.id();
                }
            });
        }
    }

    private static HsmException alreadyExists() {
        return Fault.ARGUMENTS_BAD.because(
                "the store already exists: use `ferrohsm seal add`, or name a new store with --store");
    }
}
