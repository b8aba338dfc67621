// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.CipherData;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Mode;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.RemoteClients;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.crypto.object.KmipKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A KMIP client gets no more than its rights say, and no key but those that are held for it (docs/testing.md). */
@Tag("one-jdk")
@Tag("slow")
class KmipSearchTest {
    private static final List<Right> RIGHTS =
            List.of(Right.KMIP, Right.CREATE, Right.FETCH, Right.EDIT, Right.DESTROY, Right.ENCRYPT, Right.DECRYPT);
    private static final Details NONE = new Details(Optional.empty(), List.of());
    private static final byte[] NOTHING = new byte[0];

    @Test
    void with_each_set_of_rights_a_client_gets_only_what_they_say() {
        try (World world = new World(new Rules(Profile.COMPAT, List.of(), true))) {
            RemoteClients clients = new RemoteClients(world.hsm, world.token.officer());
            KmipOperations kmip = new LocalAdministration(world.hsm, world.hsm.newApplication("service"))
                    .operations()
                    .kmip();
            String db = enrol(clients, "db");
            String other = enrol(clients, "other");
            UUID held = active(kmip, db);
            UUID theirs = active(kmip, other);
            clients.putExactly("db", "db/*", List.of(Right.KMIP, Right.CREATE, Right.EDIT));
            UUID inside = active(kmip, db);
            UUID shared = stored(world, "db/shared", World.only(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT));
            Map<UUID, String> names = Map.of(
                    held,
                    "held",
                    theirs,
                    "theirs",
                    inside,
                    "inside",
                    shared,
                    "shared",
                    stored(world, "db/transport", World.only(Cka.CKA_WRAP, Cka.CKA_UNWRAP)),
                    "transport",
                    stored(world, "elsewhere", World.only(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT)),
                    "elsewhere");

            for (int bits = 0; bits < 1 << RIGHTS.size(); bits++) {
                int chosen = bits;
                List<Right> rights = RIGHTS.stream()
                        .filter(right -> (chosen >> RIGHTS.indexOf(right) & 1) == 1)
                        .toList();
                // The rights of other interfaces must add nothing.
                clients.putExactly(
                        "db",
                        "db/*",
                        Stream.concat(rights.stream(), Stream.of(Right.WRAP, Right.UNWRAP, Right.DERIVE))
                                .toList());
                Set<String> reached = new TreeSet<>();
                names.forEach((id, name) -> calls(kmip, db, id).forEach((call, make) -> {
                    if (succeeds(make)) {
                        reached.add(call + " " + name);
                    }
                }));
                assertEquals(allowed(rights), reached, rights.toString());
            }
        }
    }

    @Test
    void no_pkcs11_call_leads_to_a_held_key() {
        try (World world = new World(new Rules(Profile.COMPAT, List.of(), true))) {
            KmipOperations kmip = new LocalAdministration(world.hsm, world.hsm.newApplication("service"))
                    .operations()
                    .kmip();
            active(kmip, enrol(new RemoteClients(world.hsm, world.token.officer()), "db"));
            Key held = world.key(world.hsm.objects()
                    .search(world.session, World.uses(KmipKey.HELD).build())[0]);
            Setup setup = world.startEmpty();
            setup.facts.put("a held key", held);
            setup.secrets.put(Fact.hex(held.value), "a held key");
            setup.facts.put("a known key", world.key(world.create(Ckk.CKK_AES, new byte[16], World.uses(Key.USES))));
            setup.known.add(Fact.hex(new byte[16]));

            KeySearch search = new KeySearch(world, 1, any -> true).run();

            assertEquals(Map.of(), search.findings());
            assertTrue(search.used().contains(held), "the search never used the key");
        }
    }

    /** Written down apart from the product's checks. */
    private static Set<String> allowed(List<Right> rights) {
        Set<String> allowed = new TreeSet<>();
        if (!rights.contains(Right.KMIP)) {
            return allowed;
        }
        BiConsumer<String, List<String>> allow = (call, keys) -> keys.forEach(key -> allowed.add(call + " " + key));
        List<String> usable = List.of("held", "inside", "shared");
        allow.accept("describe", List.of("held", "inside", "shared", "transport"));
        Map<String, List<Right>> ciphers = Map.of(
                "encrypt", List.of(Right.ENCRYPT),
                "encrypt with its own IV", List.of(Right.ENCRYPT, Right.DECRYPT),
                "decrypt without a tag", List.of(Right.ENCRYPT, Right.DECRYPT));
        ciphers.forEach((call, needed) -> allow.accept(call, rights.containsAll(needed) ? usable : List.of()));
        allow.accept("fetch", rights.contains(Right.FETCH) ? List.of("held") : List.of());
        allow.accept("edit", rights.contains(Right.EDIT) ? List.of("held", "inside") : List.of());
        return allowed;
    }

    private static Map<String, Runnable> calls(KmipOperations kmip, String client, UUID id) {
        return Map.of(
                "describe", () -> kmip.describe(client, id),
                "fetch", () -> kmip.fetch(client, id),
                "edit", () -> kmip.edit(client, id, kmip.describe(client, id).revision(), NONE),
                "destroy while it is active", () -> kmip.changeState(client, id, State.DESTROYED, ""),
                "encrypt", () -> kmip.encrypt(client, id, Mode.GCM, new CipherData(new byte[16], NOTHING), NOTHING),
                "encrypt with its own IV",
                        () -> kmip.encrypt(client, id, Mode.GCM, new CipherData(new byte[16], new byte[12]), NOTHING),
                "decrypt without a tag",
                        () -> kmip.decrypt(client, id, Mode.CBC, new CipherData(new byte[16], new byte[16]), NOTHING));
    }

    private static String enrol(RemoteClients clients, String name) {
        clients.putExactly(name, "db/*", RIGHTS);
        return clients.clients()
                .createCredential(clients.officer(), name, false, 1, Optional.empty())
                .secret();
    }

    private static UUID active(KmipOperations kmip, String client) {
        UUID id = kmip.create(client, Kind.SYMMETRIC_KEY, 128, NONE).id();
        kmip.changeState(client, id, State.ACTIVE, "");
        return id;
    }

    /** Even one that PKCS#11 could read. */
    private static UUID stored(World world, String label, Template.Builder uses) {
        return world.open(world.aes(uses.put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_PRIVATE, true)
                        .put(Cka.CKA_EXTRACTABLE, true)
                        .put(Cka.CKA_SENSITIVE, false)
                        .put(Cka.CKA_LABEL, label)))
                .id();
    }

    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (HsmException e) {
            return false;
        }
    }
}
