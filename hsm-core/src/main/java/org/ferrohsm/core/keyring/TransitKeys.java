// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyDetails;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeySettings;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.named.Chains;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.service.ContextKeyService;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.VersionSettings;

/** Creates and describes keys with the settings that Vault's clients know. */
public record TransitKeys(NamedKeys named, VersionedKeys versionedKeys, DeletionGuard deletion) {
    public void create(ClientCall caller, KeyOrder order) {
        AttributeSet settings = AttributeSet.EMPTY;
        if (order.rotateAfter() != 0) {
            caller.require(Right.ROTATE);
            settings = AttributeSet.builder()
                    .put(VersionSettings.ROTATE_AFTER, order.rotateAfter())
                    .build();
        }
        if (order.wrapped().isPresent() || order.publicKey().isPresent()) {
            new KeyImports(named).create(caller, order, settings);
            return;
        }
        KeySpec spec = KeySpec.parse(order.type());
        versionedKeys.create(
                caller,
                new VersionedKeys.NewKey(order.label(), spec, uses(spec.type()), List.of()),
                order.derivation(),
                settings,
                Conditions.NONE);
    }

    /** Vault's RSA keys both sign and decrypt. */
    static Set<KeyUsage> uses(KeyType type) {
        return type == KeyType.RSA ? Set.of(KeyUsage.SIGN, KeyUsage.DECRYPT) : type.usesFor(Set.of());
    }

    public void importVersion(ClientCall caller, String label, KeyOrder.Wrapped wrapped) {
        new KeyImports(named).addVersion(caller, label, wrapped);
    }

    public byte[] wrappingKey(ClientCall caller) {
        return new KeyImports(named).wrappingKey(caller);
    }

    public KeyDetails describe(ClientCall caller, String label, byte[] context) {
        VersionedKey versionedKey = versionedKeys.upToDate(caller, label);
        ClientKeyVersion newest = versionedKey.newest();
        AttributeSet attributes = newest.attributes();
        long period = VersionSettings.rotateAfter(attributes);
        return new KeyDetails(
                versionedKey.info(
                        caller,
                        named.objects(),
                        key -> Optional.of(key.stored()),
                        key -> publicKey(caller, key, context)),
                newest.derivation(),
                versionedKey.versions().stream()
                        .filter(key -> !VersionSettings.isDisabled(key.attributes()))
                        .map(ClientKeyVersion::number)
                        .findFirst()
                        .orElse(newest.number() + 1),
                period,
                period == 0 ? Optional.empty() : versionedKeys.whyPaused(caller, versionedKey),
                deletion.isAllowed(caller, label),
                !attributes.flag(Cka.CKA_LOCAL),
                VersionSettings.allowsRotation(attributes),
                newest.isPublicOnly(),
                chains(caller.session().access(), versionedKey));
    }

    public KeySettings settings(ClientCall caller, String label) {
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        long period = VersionSettings.rotateAfter(versionedKey.newest().attributes());
        return new KeySettings(
                versionedKey.newest().derivation(),
                versionedKey.versions().stream()
                        .filter(key -> VersionSettings.isDisabled(key.attributes()))
                        .map(ClientKeyVersion::id)
                        .toList(),
                period,
                period == 0 ? Optional.empty() : versionedKeys.whyPaused(caller, versionedKey));
    }

    private static byte[] publicKey(ClientCall caller, ClientKeyVersion key, byte[] context) {
        return key.type() == KeyType.ED25519 && key.derivation() != Derivation.NONE && context.length > 0
                ? ContextKeyService.publicKey(key.open(caller.session().access()), context)
                : key.publicKey();
    }

    private static List<KeyDetails.Chain> chains(TokenAccess access, VersionedKey versionedKey) {
        PartLookup parts = new PartLookup(access);
        Chains chains = new Chains(access);
        return versionedKey.versions().stream()
                .filter(key -> !key.type().isSecret())
                .flatMap(key -> parts
                        .certificate(key.open(access))
                        .map(certificate -> new KeyDetails.Chain(key.number(), chains.of(certificate)))
                        .stream())
                .toList();
    }
}
