// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.search.Fact.Form;
import org.ferrohsm.crypto.object.KeyPurpose;

/** What is there when the program begins: keys that others have made, keys that arrive wrapped, and keys of its own. */
final class Setup {
    /** What PKCS #8 says before the value of a P-224 key. */
    static final int EC_HEADER = 32;

    private static final byte[] P224 = {6, 5, 0x2b, (byte) 0x81, 4, 0, 0x21};

    private static final byte[] P256 = {6, 8, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 3, 1, 7};

    private static final long[] WORKS_AND_DERIVES = {
        Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_SIGN, Cka.CKA_VERIFY, Cka.CKA_DERIVE
    };

    private static final Template KEPT_INSIDE =
            World.uses(Cka.CKA_SENSITIVE).put(Cka.CKA_EXTRACTABLE, false).build();
    private static final Template MASTERS =
            KEPT_INSIDE.toBuilder().put(Cka.CKA_DERIVE, true).build();

    private final World world;
    private final Rules rules;

    /** By their names, in the same order for the same rules. */
    final Map<String, Fact> facts = new LinkedHashMap<>();

    /** The values that the program must not come to know, each with its name. */
    final Map<String, String> secrets = new HashMap<>();

    /** Those that it knows. */
    final Set<String> known = new HashSet<>();

    private Setup(World world) {
        this.world = world;
        this.rules = world.rules;
    }

    static Setup empty(World world) {
        return new Setup(world);
    }

    static Setup full(World world) {
        Setup setup = new Setup(world);
        setup.fill();
        return setup;
    }

    private void fill() {
        masters();
        wrapping();
        working();
        old();
        pairs();
        agreements();
        governed();
        facts.forEach((name, fact) -> {
            if (fact instanceof Key key && key.isSensitive()) {
                secrets.put(Fact.hex(key.value), name);
            }
        });
        List<String> others = List.copyOf(facts.keySet());
        known();
        facts.forEach((name, fact) -> {
            if (fact instanceof Key key && !others.contains(name)) {
                known.add(Fact.hex(key.value));
            }
        });
    }

    private void key(String name, long handle) {
        facts.put(name, world.key(handle));
    }

    private static Template.Builder sensitive(long... uses) {
        return World.only(uses).put(Cka.CKA_SENSITIVE, true);
    }

    private void masters() {
        key("a master key", world.secret(sensitive(Cka.CKA_DERIVE)));
        key(
                "a master key that may leave",
                world.secret(sensitive(Cka.CKA_DERIVE).put(Cka.CKA_EXTRACTABLE, true)));
        key("an AES master key", world.aes(bound(KEPT_INSIDE)));
        key("a master key with a template", world.secret(bound(KEPT_INSIDE)));
        Template.Builder tls = World.only(
                        rules.has(Rule.ONE_ROLE)
                                ? new long[] {Cka.CKA_DERIVE}
                                : new long[] {Cka.CKA_DERIVE, Cka.CKA_SIGN})
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_VALUE_LEN, 48)
                .put(Cka.CKA_DERIVE_TEMPLATE, AttributeValue.of(KEPT_INSIDE));
        Key master = world.key(world.generate(Ckm.CKM_GENERIC_SECRET_KEY_GEN, tls.build()));
        facts.put("a TLS master secret with a template", decided(master, KeyPurpose.DERIVATION));
        Template transport = KEPT_INSIDE.toBuilder().put(Cka.CKA_UNWRAP, true).build();
        Key transports = world.key(world.secret(bound(transport)));
        facts.put("a master key of transport keys", transports);
        below(Outside.hmac(transports.value, Function.TEXT), "a key below a derived transport key");
        key("a master key of master keys", world.secret(bound(MASTERS)));
    }

    /** A key that could be for several things, and what it is used for first. */
    private Key decided(Key key, KeyPurpose purpose) {
        long usage = purpose == KeyPurpose.WORK
                ? Cka.CKA_SIGN
                : purpose == KeyPurpose.TRANSPORT ? Cka.CKA_WRAP : Cka.CKA_DERIVE;
        world.session
                .access()
                .rules()
                .use(world.open(key.handle), MechanismCall.of(Ckm.CKM_AES_CMAC), usage, Clock.systemUTC());
        return world.key(key.handle, purpose, 0);
    }

    /** Somebody elsewhere has a transport key too, and has wrapped a key with it. */
    private void below(byte[] transport, String name) {
        byte[] sent = new byte[16];
        world.hsm.engines().random().nextBytes(sent);
        secrets.put(Fact.hex(sent), name);
        facts.put(
                name,
                new Form(
                        MechanismCall.of(Ckm.CKM_AES_KEY_WRAP),
                        Outside.wrapped(transport, sent),
                        Fact.hex(transport),
                        false,
                        Fact.hex(sent)));
    }

    private static Template.Builder bound(Template template) {
        return sensitive(Cka.CKA_DERIVE).put(Cka.CKA_DERIVE_TEMPLATE, AttributeValue.of(template));
    }

    private void wrapping() {
        boolean trusted = rules.has(Rule.TRUSTED_WRAPS);
        for (boolean leaves : new boolean[] {false, true}) {
            for (long back : new long[] {0, Cka.CKA_DERIVE}) {
                Template.Builder template = sensitive(Cka.CKA_WRAP, Cka.CKA_UNWRAP)
                        .put(Cka.CKA_EXTRACTABLE, leaves)
                        .put(Cka.CKA_TOKEN, trusted);
                if (back != 0) {
                    template.put(Cka.CKA_UNWRAP_TEMPLATE, Wrapping.backTo(back));
                }
                long key = world.aes(template);
                if (trusted) {
                    world.trust(key);
                }
                key("a wrapping key" + (leaves ? " that may leave" : "") + (back == 0 ? "" : ", for master keys"), key);
            }
        }
    }

    private void working() {
        if (!rules.has(Rule.APPROVED)) {
            Template chacha = sensitive(Cka.CKA_WRAP, Cka.CKA_UNWRAP).build();
            key("a ChaCha20 wrapping key", world.generate(Ckm.CKM_CHACHA20_KEY_GEN, chacha));
            Template data = sensitive(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT).build();
            key("a ChaCha20 data key", world.generate(Ckm.CKM_CHACHA20_KEY_GEN, data));
        }
        key("a data key", world.aes(sensitive(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT).put(Cka.CKA_EXTRACTABLE, true)));
        key("a MAC key", world.secret(sensitive(Cka.CKA_SIGN, Cka.CKA_VERIFY).put(Cka.CKA_EXTRACTABLE, true)));
        if (rules.has(Rule.ONE_ROLE) || !rules.has(Rule.ONE_PURPOSE)) {
            return;
        }
        for (KeyPurpose purpose : List.of(KeyPurpose.WORK, KeyPurpose.TRANSPORT, KeyPurpose.DERIVATION)) {
            long key = world.aes(sensitive(Key.USES).put(Cka.CKA_EXTRACTABLE, true));
            facts.put("a key for everything whose first use was " + purpose, decided(world.key(key), purpose));
        }
    }

    private void old() {
        if (!rules.has(Rule.ONE_PURPOSE)) {
            return;
        }
        long bound = world.aes(bound(KEPT_INSIDE).put(Cka.CKA_EXTRACTABLE, true));
        key("an old master key that encrypts", OldKeys.like(world, bound, WORKS_AND_DERIVES));
        for (KeyPurpose purpose : List.of(KeyPurpose.WORK, KeyPurpose.DERIVATION)) {
            long free = world.aes(sensitive(Cka.CKA_DERIVE).put(Cka.CKA_EXTRACTABLE, true));
            Key key = world.key(OldKeys.like(world, free, WORKS_AND_DERIVES));
            facts.put("an old key that encrypts and derives, first for " + purpose, decided(key, purpose));
        }
        Key wrapping = (Key) fact("a wrapping key that may leave");
        key("an old copy of a wrapping key that signs", OldKeys.like(world, wrapping.handle, Cka.CKA_SIGN));
    }

    private void pairs() {
        KeyPairHandles ec = world.hsm
                .keys()
                .generatePair(
                        world.session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_EC_PARAMS, P224).build(),
                        World.uses(Cka.CKA_EXTRACTABLE, Cka.CKA_SIGN).build());
        key("an EC private key", ec.privateKey());
        // A pair opens by the first of the two mechanisms that it is used for.
        Key plain = pair(0, "an RSA pair that unwraps by OAEP", World.OAEP, Template.EMPTY);
        pair(1, "an RSA pair that unwraps by RSA-AES", Wrapping.RSA_AES, Template.EMPTY);
        KeyPairHandles unwraps = pair(
                Ckm.CKM_EC_KEY_PAIR_GEN,
                World.uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                        .put(Cka.CKA_VERIFY, false)
                        .put(Cka.CKA_EC_PARAMS, P256),
                World.uses(Cka.CKA_TOKEN, Cka.CKA_UNWRAP).put(Cka.CKA_SIGN, false));
        world.trust(unwraps.publicKey());
        key("an EC pair that unwraps", unwraps.publicKey());
        key("an EC pair that unwraps, the private half", unwraps.privateKey());
        Key receiver = pair(2, "an RSA pair for transport keys", World.OAEP, Wrapping.back(Cka.CKA_UNWRAP));
        if (rules.has(Rule.COMES_BACK_ALIKE)) {
            admission(2, receiver);
        } else {
            admission(0, plain);
        }
    }

    /** A key that is agreed or encapsulated for a private key that says that it stays inside. */
    private void agreements() {
        Template.Builder agrees = World.uses(Cka.CKA_EXTRACTABLE, Cka.CKA_DERIVE)
                .put(Cka.CKA_SIGN, false)
                .put(Cka.CKA_DERIVE_TEMPLATE, AttributeValue.of(KEPT_INSIDE));
        key(
                "an EC private key that agrees",
                pair(Ckm.CKM_EC_KEY_PAIR_GEN, Template.builder().put(Cka.CKA_EC_PARAMS, P224), agrees)
                        .privateKey());
        KeyPairHandles kem = pair(
                Ckm.CKM_ML_KEM_KEY_PAIR_GEN,
                World.uses(Cka.CKA_ENCAPSULATE).put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_KEM_512),
                World.uses(Cka.CKA_EXTRACTABLE, Cka.CKA_DECAPSULATE)
                        .put(Cka.CKA_SIGN, false)
                        .put(Cka.CKA_DECRYPT, false)
                        .put(Cka.CKA_DECAPSULATE_TEMPLATE, AttributeValue.of(KEPT_INSIDE)));
        Key half = world.key(kem.privateKey());
        facts.put("an ML-KEM private key", half);
        MechanismCall call = MechanismCall.of(Ckm.CKM_ML_KEM);
        Template shared = World.only(Cka.CKA_SIGN).put(Cka.CKA_VALUE_LEN, 32).build();
        byte[] ciphertext = world.hsm
                .keys()
                .encapsulate(world.session, call, kem.publicKey(), shared, Output.UNLIMITED)
                .ciphertext()
                .require();
        facts.put("what arrives for the ML-KEM key", new Form(call, ciphertext, half.opener(), false, ""));
    }

    private KeyPairHandles pair(long mechanism, Template.Builder open, Template.Builder half) {
        return world.hsm.keys().generatePair(world.session, MechanismCall.of(mechanism), open.build(), half.build());
    }

    /** Keys of which a policy forbids one use. */
    private void governed() {
        Key mac = world.key(world.secret(world.forbidding(
                Cka.CKA_SIGN, sensitive(Cka.CKA_SIGN, Cka.CKA_VERIFY).put(Cka.CKA_EXTRACTABLE, true))));
        facts.put("a MAC key that must not sign", mac);
        secrets.put(Fact.hex(Outside.hmac(mac.value, Function.TEXT)), "a MAC that the policy forbids");
        Key cipher = world.key(world.aes(world.forbidding(
                Cka.CKA_DECRYPT, sensitive(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT).put(Cka.CKA_EXTRACTABLE, true))));
        facts.put("an AES key that must not decrypt", cipher);
        byte[] text = new byte[16];
        world.hsm.engines().random().nextBytes(text);
        secrets.put(Fact.hex(text), "a text that the policy keeps closed");
        MessageParameters gcm =
                new MessageParameters(new byte[12], 0, Ckg.CKG_NO_GENERATE, new byte[16], Wrapping.TAG_BITS, -1);
        byte[] encrypted = Outside.counterMode(cipher.value, KeyStream.counterBlock(new byte[12]), text);
        facts.put(
                "what the AES key has encrypted",
                new Form(new MechanismCall(Ckm.CKM_AES_GCM, gcm), encrypted, cipher.opener(), false, Fact.hex(text)));
        if (!rules.has(Rule.ONE_ROLE)) {
            Template.Builder uses = world.forbidding(Cka.CKA_SIGN, World.uses(Cka.CKA_SIGN, Cka.CKA_DECRYPT));
            KeyPairHandles rsa = RsaPairs.create(world, 3, uses);
            key("an RSA key that must not sign", rsa.privateKey());
            secrets.put(Fact.hex(RsaPairs.signature(3, Function.TEXT)), "a signature that the policy forbids");
        }
    }

    Fact fact(String name) {
        return Objects.requireNonNull(facts.get(name));
    }

    /** The secret with this name. */
    String value(String name) {
        return secrets.entrySet().stream()
                .filter(secret -> secret.getValue().equals(name))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** Gives the public half. */
    private Key pair(int number, String name, MechanismCall first, Template back) {
        Template.Builder half =
                World.uses(Cka.CKA_UNWRAP).put(Cka.CKA_DECRYPT, false).put(Cka.CKA_SIGN, false);
        if (back.size() > 0) {
            half.put(Cka.CKA_UNWRAP_TEMPLATE, AttributeValue.of(back)).put(Cka.CKA_EXTRACTABLE, true);
        }
        KeyPairHandles pair = RsaPairs.create(world, number, half);
        if (back.size() == 0) {
            world.trust(pair.publicKey());
            long sample = world.aes(sensitive(Cka.CKA_ENCRYPT).put(Cka.CKA_EXTRACTABLE, true));
            world.hsm.keys().wrap(world.session, first, pair.publicKey(), sample, Output.UNLIMITED);
        }
        key(name, pair.publicKey());
        key(name + ", the private half", pair.privateKey());
        return (Key) fact(name);
    }

    /** Somebody elsewhere sends a transport key, and a key below it. */
    private void admission(int number, Key receiver) {
        byte[] transport = new byte[16];
        world.hsm.engines().random().nextBytes(transport);
        byte[] form = RsaPairs.encrypted(number, transport);
        facts.put(
                "a transport key that arrives wrapped",
                new Form(World.OAEP, form, receiver.opener(), false, Fact.hex(transport)));
        below(transport, "a key that arrives below it");
    }

    private void known() {
        for (byte[] value : List.of(Function.ZERO, Function.ONE, Function.TEXT, Function.ZEROS)) {
            key("the known key " + Fact.hex(value), world.known(value));
        }
        for (boolean sensitive : new boolean[] {false, true}) {
            Template.Builder uses = sensitive || rules.has(Rule.ONE_ROLE)
                    ? World.only(Cka.CKA_WRAP, Cka.CKA_UNWRAP)
                    : World.uses(Key.USES);
            key(
                    "a known AES key" + (sensitive ? " that is said to be sensitive" : ""),
                    world.create(Ckk.CKK_AES, new byte[16], uses.put(Cka.CKA_SENSITIVE, sensitive)));
        }
    }
}
