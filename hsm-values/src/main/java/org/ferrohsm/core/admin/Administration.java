// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * The administrative operations that one application can call, with that application's rights. A {@code session} is the
 * handle of one of its sessions. Every operation throws {@link org.ferrohsm.core.fault.HsmException} if it fails.
 *
 * <p>The names and signatures of these interfaces are part of the daemon's protocol: add operations, never change one.
 */
public final class Administration {
    /** The interface of each group of operations, by its name in the protocol. */
    public static final Map<String, Class<?>> GROUPS = Map.ofEntries(
            Map.entry("tokens", TokenOperations.class),
            Map.entry("keys", KeyOperations.class),
            Map.entry("governance", GovernanceOperations.class),
            Map.entry("audit", AuditOperations.class),
            Map.entry("store", StoreOperations.class),
            Map.entry("seals", SealOperations.class),
            Map.entry("clients", ClientOperations.class),
            Map.entry("issuers", IssuerOperations.class),
            Map.entry("service", ServiceOperations.class),
            Map.entry("clientKeys", ClientKeyOperations.class),
            Map.entry("named", NamedKeyOperations.class),
            Map.entry("changes", ChangeOperations.class),
            Map.entry("people", PeopleOperations.class),
            Map.entry("webhooks", WebhookOperations.class),
            Map.entry("overview", OverviewOperations.class),
            Map.entry("cosigners", CosignerOperations.class),
            Map.entry("authorities", AuthorityOperations.class),
            Map.entry("kmip", KmipOperations.class),
            Map.entry("protection", ProtectionOperations.class),
            Map.entry("findings", FindingOperations.class),
            Map.entry("recovery", RecoveryOperations.class),
            Map.entry("credentials", CredentialOperations.class));

    private final BiFunction<String, Class<?>, Object> source;
    private final Map<String, Object> made = new ConcurrentHashMap<>();

    /** Asks {@code source} for a group, by name and interface, when it is first used: a proxy for each would delay every command. */
    public Administration(BiFunction<String, Class<?>, Object> source) {
        this.source = source;
    }

    /** The group with one of the names in {@link #GROUPS}. */
    public Object group(String name) {
        return made.computeIfAbsent(name, absent -> source.apply(name, Objects.requireNonNull(GROUPS.get(name))));
    }

    public TokenOperations tokens() {
        return (TokenOperations) group("tokens");
    }

    public KeyOperations keys() {
        return (KeyOperations) group("keys");
    }

    public GovernanceOperations governance() {
        return (GovernanceOperations) group("governance");
    }

    public AuditOperations audit() {
        return (AuditOperations) group("audit");
    }

    public StoreOperations store() {
        return (StoreOperations) group("store");
    }

    public SealOperations seals() {
        return (SealOperations) group("seals");
    }

    public ClientOperations clients() {
        return (ClientOperations) group("clients");
    }

    public IssuerOperations issuers() {
        return (IssuerOperations) group("issuers");
    }

    public ServiceOperations service() {
        return (ServiceOperations) group("service");
    }

    public ClientKeyOperations clientKeys() {
        return (ClientKeyOperations) group("clientKeys");
    }

    public NamedKeyOperations named() {
        return (NamedKeyOperations) group("named");
    }

    public ChangeOperations changes() {
        return (ChangeOperations) group("changes");
    }

    public PeopleOperations people() {
        return (PeopleOperations) group("people");
    }

    public WebhookOperations webhooks() {
        return (WebhookOperations) group("webhooks");
    }

    public OverviewOperations overview() {
        return (OverviewOperations) group("overview");
    }

    public CosignerOperations cosigners() {
        return (CosignerOperations) group("cosigners");
    }

    public AuthorityOperations authorities() {
        return (AuthorityOperations) group("authorities");
    }

    public KmipOperations kmip() {
        return (KmipOperations) group("kmip");
    }

    public ProtectionOperations protection() {
        return (ProtectionOperations) group("protection");
    }

    public FindingOperations findings() {
        return (FindingOperations) group("findings");
    }

    public RecoveryOperations recovery() {
        return (RecoveryOperations) group("recovery");
    }

    public CredentialOperations credentials() {
        return (CredentialOperations) group("credentials");
    }
}
