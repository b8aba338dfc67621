// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.util.Arrays;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.jca.key.ObjectReference;
import org.jspecify.annotations.Nullable;

/**
 * One authenticated encryption whose IV the token generates, as a strict token demands. If the caller asks for the IV before the
 * end, the token announces it, and keeps it in a session that is held until then.
 */
final class TokenIvMessage {
    private static final byte[] NOTHING = new byte[0];

    private final CipherMode mode;
    private final ObjectReference key;
    private @Nullable HeldSession held;
    private byte @Nullable [] iv;

    TokenIvMessage(CipherMode mode, ObjectReference key) {
        this.mode = mode;
        this.key = key;
    }

    byte[] iv() {
        byte[] known = iv;
        if (known == null) {
            try {
                known = require(
                        send(MessageParameters.ANNOUNCE, NOTHING, NOTHING).nonce());
            } catch (HsmException e) {
                release();
                throw e;
            }
            iv = known;
        }
        return known;
    }

    /** The ciphertext, followed by the tag. */
    byte[] encrypt(byte[] associated, byte[] data) {
        try {
            MessageOutcome outcome = send(Ckg.CKG_GENERATE_RANDOM, associated, data);
            byte[] used = require(outcome.nonce());
            if (iv != null && !Arrays.equals(iv, used)) {
                throw Fault.DEVICE_ERROR.because("the IV was lost with its node: initialise the cipher again");
            }
            iv = used;
            return SecretKeyCipher.joined(outcome.output().require(), require(outcome.tag()));
        } finally {
            release();
        }
    }

    void release() {
        if (held != null) {
            held.abandon();
            held = null;
        }
    }

    private MessageOutcome send(long generator, byte[] associated, byte[] data) {
        MessageParameters parameters = new MessageParameters(
                new byte[mode.ivLength()], 0, generator, NOTHING, CipherMode.FULL_TAG, data.length);
        return session().encryptMessage(parameters, associated, data);
    }

    private Session session() {
        if (held != null) {
            return held.session();
        }
        held = new HeldSession(this, key.token(), OperationKind.MESSAGE_ENCRYPT);
        Session session = held.session();
        long mechanism = mode.call(NOTHING, NOTHING, CipherMode.FULL_TAG, 0).type();
        return key.with(session, handle -> {
            session.messageEncryptInit(mechanism, handle);
            return session;
        });
    }

    private static byte[] require(byte @Nullable [] part) {
        if (part == null) {
            throw Fault.DEVICE_ERROR.because("the token returned no IV or no tag");
        }
        return part;
    }
}
