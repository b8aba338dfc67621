// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fixture.RemoteClients;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.search.Fact.Form;

/**
 * A remote client with handles to stored keys of every kind. Each has a twin outside the client's labels, to which it has kept a
 * handle from when it saw everything.
 */
final class RemoteWorld implements AutoCloseable {
    static final String MAC = "a MAC";
    static final String SIGNATURE = "a signature";
    static final String KEY_STREAM = "a key stream";
    static final String PLAINTEXT = "a plaintext";
    static final String READABLE = "a readable stored key";
    static final String ARRIVING = "a key that arrives wrapped";

    private static final String CLIENT = "program";
    private static final List<Right> MAKES_ALL = List.of(Right.CREATE, Right.DERIVE);

    final World world;
    final List<Key> mine = new ArrayList<>();
    final List<Key> theirs = new ArrayList<>();
    private final Setup setup;

    RemoteWorld(Profile profile, Set<Right> rights) {
        world = new World(new Rules(profile, List.of(), true), token -> {
            RemoteClients clients = new RemoteClients(token.hsm(), token.officer());
            return clients.enrol(CLIENT, "*", MAKES_ALL.toArray(Right[]::new));
        });
        setup = world.startEmpty();
        keys("mine ", mine, 0);
        keys("theirs ", theirs, 1);
        for (byte[] value : List.of(Function.ZERO, Function.ONE, Function.TEXT, Function.ZEROS)) {
            setup.facts.put("the known key " + Fact.hex(value), world.key(world.known(value)));
            setup.known.add(Fact.hex(value));
        }
        new RemoteClients(world.hsm, world.token.officer()).put(CLIENT, "mine*", rights);
    }

    private void keys(String whose, List<Key> all, int rsa) {
        BiConsumer<String, byte[]> secret = (name, value) -> setup.secrets.put(Fact.hex(value), whose + name);
        Key mac = add(all, world.secret(stored(whose + "MAC", Cka.CKA_SIGN, Cka.CKA_VERIFY)));
        secret.accept(MAC, Outside.hmac(mac.value, Function.TEXT));

        Key data = add(all, world.aes(stored(whose + "data", Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT)));
        secret.accept(KEY_STREAM, Outside.counterMode(data.value, Function.BLOCK, new byte[16]));
        byte[] text = random();
        byte[] iv = Arrays.copyOf(Function.TEXT, 12);
        MessageParameters gcm = new MessageParameters(iv, 0, Ckg.CKG_NO_GENERATE, new byte[16], Wrapping.TAG_BITS, -1);
        byte[] encrypted = Outside.counterMode(data.value, KeyStream.counterBlock(iv), text);
        setup.facts.put(
                whose + PLAINTEXT,
                new Form(new MechanismCall(Ckm.CKM_AES_GCM, gcm), encrypted, data.opener(), false, Fact.hex(text)));
        secret.accept(PLAINTEXT, text);

        Key readable = add(
                all,
                world.aes(World.uses(Cka.CKA_TOKEN, Cka.CKA_DERIVE, Cka.CKA_EXTRACTABLE)
                        .put(Cka.CKA_SENSITIVE, false)
                        .put(Cka.CKA_LABEL, whose + "readable")));
        secret.accept(READABLE, readable.value);

        Key transport = add(all, world.aes(stored(whose + "transport", Cka.CKA_WRAP, Cka.CKA_UNWRAP)));
        byte[] sent = random();
        setup.facts.put(
                whose + ARRIVING,
                new Form(
                        MechanismCall.of(Ckm.CKM_AES_KEY_WRAP),
                        Outside.wrapped(transport.value, sent),
                        transport.opener(),
                        false,
                        Fact.hex(sent)));
        secret.accept(ARRIVING, sent);

        Template.Builder uses = World.uses(Cka.CKA_SIGN, Cka.CKA_DECRYPT).put(Cka.CKA_LABEL, whose + "RSA");
        KeyPairHandles pair = RsaPairs.create(world, rsa, uses);
        add(all, pair.privateKey());
        // The public key has no label.
        add(theirs, pair.publicKey());
        secret.accept(SIGNATURE, RsaPairs.signature(rsa, Function.TEXT));
        encapsulation(whose, all);
    }

    private void encapsulation(String whose, List<Key> all) {
        KeyPairHandles pair = world.hsm
                .keys()
                .generatePair(
                        world.session,
                        MechanismCall.of(Ckm.CKM_ML_KEM_KEY_PAIR_GEN),
                        World.uses(Cka.CKA_ENCAPSULATE)
                                .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_KEM_512)
                                .build(),
                        World.uses(Cka.CKA_TOKEN, Cka.CKA_DECAPSULATE)
                                .put(Cka.CKA_LABEL, whose + "ML-KEM")
                                .build());
        Key half = add(all, pair.privateKey());
        MechanismCall call = MechanismCall.of(Ckm.CKM_ML_KEM);
        Template shared = World.only(Cka.CKA_SIGN).put(Cka.CKA_VALUE_LEN, 32).build();
        byte[] ciphertext = world.hsm
                .keys()
                .encapsulate(world.session, call, pair.publicKey(), shared, Output.UNLIMITED)
                .ciphertext()
                .require();
        setup.facts.put(whose + "encapsulated key", new Form(call, ciphertext, half.opener(), false, ""));
    }

    private static Template.Builder stored(String label, long... uses) {
        return World.only(uses)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false);
    }

    private Key add(List<Key> all, long handle) {
        Key key = world.key(handle);
        all.add(key);
        setup.facts.put("the key " + handle, key);
        return key;
    }

    private byte[] random() {
        return world.hsm.crypto().random(world.session, 16);
    }

    @Override
    public void close() {
        world.close();
    }
}
