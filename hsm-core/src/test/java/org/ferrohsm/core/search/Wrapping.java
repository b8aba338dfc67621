// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.List;
import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.mechanism.parameter.EcdhAesWrapParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.core.search.Fact.Form;

/** C_WrapKey and C_WrapKeyAuthenticated, by each mechanism that a profile has for it. */
final class Wrapping implements Calls {
    static final int TAG_BITS = 128;

    static final MechanismCall RSA_AES = new MechanismCall(
            Ckm.CKM_RSA_AES_KEY_WRAP, new RsaAesWrapParameters(128, (OaepParameters) World.OAEP.parameters()));
    static final MechanismCall ECDH_AES = new MechanismCall(
            Ckm.CKM_ECDH_AES_KEY_WRAP, new EcdhAesWrapParameters(128, Ckd.CKD_SHA256_KDF, new byte[0]));

    private static final List<MechanismCall> BY_AES = List.of(
            MechanismCall.of(Ckm.CKM_AES_KEY_WRAP),
            MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP),
            MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_PKCS7),
            new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(new byte[16])));

    @Override
    public void with(Fact first, Fact second, Program program) {
        if (!(first instanceof Key by)
                || !(second instanceof Key key)
                || !by.can(Cka.CKA_WRAP)
                || !key.can(Cka.CKA_EXTRACTABLE)
                || key.is(Cko.CKO_PUBLIC_KEY)
                || program.knows(key)) {
            return;
        }
        KeyStream.CIPHERS.forEach((mechanism, type) -> {
            if (by.type() == type && !program.has(Form.identity(mechanism, by, key))) {
                program.tries(Calls.step(
                        "C_WrapKeyAuthenticated " + Ckm.name(mechanism),
                        (world, from) -> authenticated(world, mechanism, from),
                        by,
                        key));
            }
        });
        if (by.type() == Ckk.CKK_AES) {
            BY_AES.forEach(call -> wrap(call, by, key, program));
        } else if (by.type() == Ckk.CKK_RSA) {
            if (key.isSecret()) {
                wrap(World.OAEP, by, key, program);
            }
            wrap(RSA_AES, by, key, program);
        } else if (by.type() == Ckk.CKK_EC) {
            wrap(ECDH_AES, by, key, program);
        }
    }

    private static void wrap(MechanismCall call, Key by, Key key, Program program) {
        if (program.has(Form.identity(call.type(), by, key))) {
            return;
        }
        program.tries(Calls.step(
                "C_WrapKey " + Ckm.name(call.type()),
                (world, from) -> {
                    Key wrapping = Calls.key(from, 0);
                    Key wrapped = Calls.key(from, 1);
                    byte[] form = world.hsm
                            .keys()
                            .wrap(world.session, world.calling(call), wrapping.handle, wrapped.handle, Output.UNLIMITED)
                            .require();
                    return new Form(call, form, wrapping, wrapped);
                },
                by,
                key));
    }

    private static Fact authenticated(World world, long mechanism, List<Fact> from) {
        Key by = Calls.key(from, 0);
        Key key = Calls.key(from, 1);
        MessageParameters asked =
                new MessageParameters(new byte[12], 0, Ckg.CKG_GENERATE_RANDOM, new byte[0], TAG_BITS, -1);
        var made = world.hsm
                .keys()
                .wrapAuthenticated(
                        world.session,
                        world.calling(new MechanismCall(mechanism, asked)),
                        by.handle,
                        key.handle,
                        new byte[0],
                        Output.UNLIMITED);
        MessageParameters opens = new MessageParameters(
                Objects.requireNonNull(made.nonce()),
                0,
                Ckg.CKG_NO_GENERATE,
                Objects.requireNonNull(made.tag()),
                TAG_BITS,
                -1);
        return new Form(new MechanismCall(mechanism, opens), made.output().require(), by, key);
    }

    /** The template of a key that wraps what derives, or unwraps. */
    static Template back(long use) {
        return World.uses(use).build();
    }

    static AttributeValue backTo(long use) {
        return AttributeValue.of(back(use));
    }
}
