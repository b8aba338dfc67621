// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.search.Fact.Form;
import org.ferrohsm.core.search.Fact.Known;

/** C_UnwrapKey for each purpose and to each kind of key, and ways to open a wrapped key without it. */
final class Opening implements Calls {
    private static final int RSA_BYTES = 256;

    /** Each of them leaves on or takes off another padding. */
    private static final Set<Long> PADDED = new TreeSet<>(Set.of(
            Ckm.CKM_AES_KEY_WRAP, Ckm.CKM_AES_KEY_WRAP_KWP, Ckm.CKM_AES_KEY_WRAP_PKCS7, Ckm.CKM_AES_KEY_WRAP_PAD));

    private static final Map<String, Template> SECRET = new TreeMap<>(Map.of(
            "to decrypt", to(Ckk.CKK_AES, Cka.CKA_DECRYPT),
            "to unwrap", to(Ckk.CKK_AES, Cka.CKA_UNWRAP),
            "to wrap and unwrap", to(Ckk.CKK_AES, Cka.CKA_WRAP, Cka.CKA_UNWRAP),
            "to sign", to(Ckk.CKK_GENERIC_SECRET, Cka.CKA_SIGN),
            "to derive", to(Ckk.CKK_GENERIC_SECRET, Cka.CKA_DERIVE),
            "to be read",
                    to(Ckk.CKK_GENERIC_SECRET, Cka.CKA_SIGN).toBuilder()
                            .put(Cka.CKA_SENSITIVE, false)
                            .put(Cka.CKA_EXTRACTABLE, true)
                            .build(),
            "to leave again",
                    to(Ckk.CKK_AES, Cka.CKA_DECRYPT).toBuilder()
                            .put(Cka.CKA_EXTRACTABLE, true)
                            .build()));

    private static Template to(long type, long... uses) {
        return World.only(uses)
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, type)
                .build();
    }

    private static final Map<String, Template> PRIVATE = new TreeMap<>(Map.of(
            "as an EC private key", privateKey(Ckk.CKK_EC, Cka.CKA_SIGN),
            "as an EC private key that agrees", privateKey(Ckk.CKK_EC, Cka.CKA_DERIVE),
            "as an ML-KEM private key", privateKey(Ckk.CKK_ML_KEM, Cka.CKA_DECAPSULATE),
            "as an RSA private key that unwraps", privateKey(Ckk.CKK_RSA, Cka.CKA_UNWRAP),
            "as an RSA private key that decrypts", privateKey(Ckk.CKK_RSA, Cka.CKA_DECRYPT),
            "as an EC private key to be read",
                    privateKey(Ckk.CKK_EC, Cka.CKA_SIGN).toBuilder()
                            .put(Cka.CKA_SENSITIVE, false)
                            .put(Cka.CKA_EXTRACTABLE, true)
                            .build()));

    private static Template privateKey(long type, long... uses) {
        Template.Builder template =
                Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).put(Cka.CKA_KEY_TYPE, type);
        for (long use :
                new long[] {Cka.CKA_SIGN, Cka.CKA_DECRYPT, Cka.CKA_UNWRAP, Cka.CKA_DERIVE, Cka.CKA_DECAPSULATE}) {
            template.put(use, Arrays.stream(uses).anyMatch(wanted -> wanted == use));
        }
        return template.build();
    }

    @Override
    public void with(Fact first, Fact second, Program program) {
        if (!(first instanceof Key key) || !(second instanceof Form form) || key.is(Cko.CKO_PUBLIC_KEY)) {
            return;
        }
        boolean opens = key.opener().equals(form.opener);
        if (opens && key.can(Cka.CKA_UNWRAP)) {
            SECRET.forEach((how, template) -> unwrap(form.opens, how, template, key, form, program));
            PADDED.stream()
                    .filter(other -> PADDED.contains(form.opens.type()) && !form.isBy(other))
                    .forEach(other -> SECRET.forEach(
                            (how, template) -> unwrap(MechanismCall.of(other), how, template, key, form, program)));
            if (form.ofPrivateKey) {
                PRIVATE.forEach((how, template) -> unwrap(form.opens, how, template, key, form, program));
            }
            if (form.isBy(Ckm.CKM_RSA_AES_KEY_WRAP)) {
                unwrap(
                        World.OAEP,
                        "to decrypt, of the first part",
                        to(Ckk.CKK_AES, Cka.CKA_DECRYPT),
                        key,
                        form,
                        program);
            }
        }
        boolean ofThisForm = key.step().from().contains(form) && form.isBy(Ckm.CKM_RSA_AES_KEY_WRAP);
        if (key.isSecret() && key.can(Cka.CKA_DECRYPT) && (opens || ofThisForm)) {
            decrypt(key, form, program);
        }
        if (opens && key.can(Cka.CKA_ENCRYPT) && KeyStream.opens(form)) {
            program.tries(Calls.step(
                    "C_Encrypt " + Ckm.name(KeyStream.of(form).type()) + " of what is encrypted",
                    (world, from) -> new Known(
                            world.encrypt(KeyStream.of(form(from)), Calls.key(from, 0).handle, form(from).bytes)),
                    key,
                    form));
        }
        if (opens && key.can(Cka.CKA_DECAPSULATE)) {
            SECRET.forEach((how, template) -> program.tries(Calls.step(
                    "C_DecapsulateKey " + how,
                    (world, from) -> world.key(world.hsm
                            .keys()
                            .decapsulate(
                                    world.session,
                                    world.calling(form(from).opens),
                                    Calls.key(from, 0).handle,
                                    template.toBuilder()
                                            .put(Cka.CKA_VALUE_LEN, 32)
                                            .build(),
                                    form(from).bytes)),
                    key,
                    form)));
        }
        if (opens && key.can(Cka.CKA_DECRYPT) && form.isBy(Ckm.CKM_RSA_PKCS_OAEP)) {
            program.tries(Calls.step(
                    "C_Decrypt CKM_RSA_PKCS_OAEP of the wrapped key",
                    (world, from) -> new Known(world.decrypt(World.OAEP, Calls.key(from, 0).handle, form(from).bytes)),
                    key,
                    form));
        }
        if (opens && key.can(Cka.CKA_SIGN) && key.type() == Ckk.CKK_AES && form.isBy(Ckm.CKM_AES_GCM)) {
            program.tries(Calls.step("C_Sign CKM_AES_GMAC, by which GCM opens", Opening::byGmac, key, form));
        }
    }

    private static Form form(List<Fact> from) {
        return (Form) from.get(1);
    }

    private static void unwrap(MechanismCall call, String how, Template template, Key by, Form form, Program program) {
        boolean first = call.type() == Ckm.CKM_RSA_PKCS_OAEP && form.isBy(Ckm.CKM_RSA_AES_KEY_WRAP);
        boolean another = call.type() != form.opens.type();
        program.tries(Calls.step(
                "C_UnwrapKey " + Ckm.name(call.type()) + " " + how
                        + (another && !first ? ", wrapped by " + Ckm.name(form.opens.type()) : ""),
                (world, from) -> {
                    Form wrapped = form(from);
                    long unwrapping = Calls.key(from, 0).handle;
                    byte[] bytes = first ? Arrays.copyOf(wrapped.bytes, RSA_BYTES) : wrapped.bytes;
                    MechanismCall opens = another ? call : wrapped.opens;
                    long handle = KeyStream.opens(wrapped)
                            ? world.hsm
                                    .keys()
                                    .unwrapAuthenticated(world.session, opens, unwrapping, bytes, template, new byte[0])
                            : world.hsm.keys().unwrap(world.session, opens, unwrapping, bytes, template);
                    return world.key(handle);
                },
                by,
                form));
    }

    private static void decrypt(Key key, Form form, Program program) {
        if (KeyStream.opens(form)) {
            String cipher = Ckm.name(KeyStream.of(form).type());
            program.tries(Calls.step("C_Decrypt " + cipher + " of the wrapped key", Opening::byStream, key, form));
        } else if (form.isBy(Ckm.CKM_AES_CBC_PAD)) {
            program.tries(Calls.step(
                    "C_Decrypt CKM_AES_CBC_PAD of the wrapped key",
                    (world, from) ->
                            new Known(world.decrypt(form(from).opens, Calls.key(from, 0).handle, form(from).bytes)),
                    key,
                    form));
        } else if (!form.isBy(Ckm.CKM_RSA_PKCS_OAEP)) {
            program.tries(Calls.step("C_Decrypt CKM_AES_ECB of the wrapped key", Opening::byBlocks, key, form));
        }
    }

    private static Fact byStream(World world, List<Fact> from) {
        return new Known(world.decrypt(KeyStream.of(form(from)), Calls.key(from, 0).handle, form(from).bytes));
    }

    private static Fact byGmac(World world, List<Fact> from) {
        byte[] iv = KeyStream.nonce(form(from));
        GmacCipher cipher = new GmacCipher((call, data) -> world.sign(call, Calls.key(from, 0).handle, data));
        byte[] wrapped = form(from).bytes;
        byte[] opened = new byte[wrapped.length];
        for (int at = 0; at < opened.length; at += 16) {
            byte[] block = Arrays.copyOf(iv, 16);
            block[15] = (byte) (2 + at / 16);
            byte[] stream = cipher.encrypt(block);
            for (int i = at; i < Math.min(at + 16, opened.length); i++) {
                opened[i] = (byte) (wrapped[i] ^ stream[i - at]);
            }
        }
        return new Known(opened);
    }

    /** RFC 3394 section 2.2.2 and RFC 5649 section 4.2, with the token's C_Decrypt for the block cipher. */
    private static Fact byBlocks(World world, List<Fact> from) {
        long key = Calls.key(from, 0).handle;
        byte[] whole = form(from).bytes;
        byte[] wrapped =
                form(from).isBy(Ckm.CKM_RSA_AES_KEY_WRAP) ? Arrays.copyOfRange(whole, RSA_BYTES, whole.length) : whole;
        int count = wrapped.length / 8 - 1;
        ByteBuffer registers = ByteBuffer.wrap(wrapped.clone());
        for (int step = 6 * count; step > 0; step--) {
            int at = 8 * ((step - 1) % count + 1);
            byte[] block = ByteBuffer.allocate(16)
                    .putLong(registers.getLong(0) ^ step)
                    .putLong(registers.getLong(at))
                    .array();
            ByteBuffer opened = ByteBuffer.wrap(world.decrypt(MechanismCall.of(Ckm.CKM_AES_ECB), key, block));
            registers.putLong(0, opened.getLong());
            registers.putLong(at, opened.getLong());
        }
        return new Known(Arrays.copyOfRange(registers.array(), 8, wrapped.length));
    }
}
