// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.session.Session;

/** Each pair of calls that protect something with one nonce under one key value: by a key and a copy, in two sessions. */
final class RepeatedNonces {
    private static final byte[] NONE = new byte[0];

    /** A call with a nonce. */
    private record Way(String name, Consumer<byte[]> call) {}

    private final World world;
    private final List<Way> ways = new ArrayList<>();

    RepeatedNonces(World world) {
        this.world = world;
        long[] uses = world.rules.has(Rule.ONE_ROLE)
                ? new long[] {Cka.CKA_ENCRYPT}
                : new long[] {Cka.CKA_ENCRYPT, Cka.CKA_SIGN};
        long key = world.aes(World.only(uses).put(Cka.CKA_SENSITIVE, true));
        long copy = world.hsm.objects().copy(world.session, key, Template.EMPTY);
        for (Session session : List.of(world.session, world.token.session())) {
            String which = session == world.session ? "session 1" : "session 2";
            ways(which + " by the key", session, key);
            ways(which + " by its copy", session, copy);
        }
    }

    private void ways(String where, Session session, long key) {
        ways.add(new Way("C_Encrypt CKM_AES_GCM in " + where, iv -> {
            world.hsm.crypto().encryptInit(session, call(Ckm.CKM_AES_GCM, iv), key);
            world.hsm.crypto().encrypt(session, iv, Output.UNLIMITED);
        }));
        ways.add(new Way("C_Sign CKM_AES_GMAC in " + where, iv -> {
            world.hsm.crypto().signInit(session, call(Ckm.CKM_AES_GMAC, iv), key);
            world.hsm.crypto().sign(session, iv, Output.UNLIMITED);
        }));
        ways.add(new Way("C_EncryptMessage CKM_AES_GCM in " + where, iv -> {
            MessageParameters message = new MessageParameters(iv, 0, Ckg.CKG_NO_GENERATE, NONE, 128, -1);
            world.hsm.messages().encryptInit(session, new MechanismCall(Ckm.CKM_AES_GCM, message), key);
            try {
                world.hsm.messages().whole(session, OperationKind.MESSAGE_ENCRYPT, message, NONE, iv, Output.UNLIMITED);
            } finally {
                world.hsm.messages().finish(session, OperationKind.MESSAGE_ENCRYPT);
            }
        }));
    }

    private static MechanismCall call(long mechanism, byte[] iv) {
        return new MechanismCall(mechanism, new GcmParameters(iv, NONE, 128));
    }

    /** The pairs that are let through. */
    List<String> find() {
        List<String> found = new ArrayList<>();
        int number = 0;
        for (Way first : ways) {
            for (Way second : ways) {
                byte[] iv = ByteBuffer.allocate(12).putInt(++number).array();
                if (succeeds(first, iv) && succeeds(second, iv)) {
                    found.add(first.name + ", then " + second.name);
                }
            }
        }
        return found;
    }

    private static boolean succeeds(Way way, byte[] iv) {
        try {
            way.call.accept(iv);
            return true;
        } catch (HsmException e) {
            return false;
        }
    }
}
