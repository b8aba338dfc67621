// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.key.Platform;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenProfile;
import org.jspecify.annotations.Nullable;

/**
 * AES and ChaCha20 by keys of the token. Data given at once go in one call in whatever session is free; data in parts are streamed
 * through a session that is held until the end.
 */
public final class SecretKeyCipher extends OpaqueCipher {
    private static final byte[] NOTHING = new byte[0];

    private final CipherMode mode;
    private final ByteArrayOutputStream aad = new ByteArrayOutputStream();
    private @Nullable ObjectReference key;
    private boolean encrypting;
    private byte[] iv = NOTHING;
    private int tagBits = CipherMode.FULL_TAG;
    private boolean used;
    private @Nullable ObjectReference lastKey;
    private final ByteArrayOutputStream collected = new ByteArrayOutputStream();
    private @Nullable HeldSession stream;
    /** Set where the token generates the IV. */
    private @Nullable TokenIvMessage message;

    private int pending;
    /** Whether the two buffers may hold anything. Asking them takes a lock, which short messages would notice. */
    private boolean buffered;

    public SecretKeyCipher(CipherMode mode) {
        this.mode = mode;
    }

    @Override
    void init(int opmode, Key given, @Nullable AlgorithmParameterSpec spec)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (opmode != Cipher.ENCRYPT_MODE && opmode != Cipher.DECRYPT_MODE) {
            throw new UnsupportedOperationException(
                    "this cipher cannot wrap keys; use AES/KW, AES/KWP or RSA with OAEP");
        }
        if (!(given instanceof OpaqueSecretKey secret)) {
            throw new InvalidKeyException("not a FerroHSM key; import it, or use another provider");
        }
        if (secret.keyType() != mode.keyKind().keyType()) {
            throw new InvalidKeyException(
                    "the cipher needs a key of type " + mode.keyKind().algorithm());
        }
        boolean encrypt = opmode == Cipher.ENCRYPT_MODE;
        secret.require(encrypt ? KeyUsage.ENCRYPT : KeyUsage.DECRYPT);
        if (spec instanceof GCMParameterSpec gcm) {
            mode.checkTag(gcm.getTLen(), secret.reference().token());
        }
        reset();
        Token token = secret.reference().token();
        boolean isStrict = mode.isAuthenticated() && encrypt && Faults.keyed(token::profile) == TokenProfile.STRICT;
        boolean byToken = isStrict && spec == null;
        byte[] nextIv = byToken ? NOTHING : iv(encrypt, token, spec);
        // With the setting gcm.iv, zeros ask the token for an IV.
        if (isStrict && !Arrays.equals(nextIv, new byte[nextIv.length])) {
            throw new InvalidAlgorithmParameterException(
                    "a strict token must generate the IV: initialise the cipher without parameters, and call getIV");
        }
        if (mode.isAuthenticated() && encrypt && !byToken) {
            if (secret.reference().equals(lastKey) && Arrays.equals(nextIv, iv)) {
                throw new InvalidAlgorithmParameterException("the IV has been used with this key");
            }
            lastKey = secret.reference();
        }
        tagBits = spec instanceof GCMParameterSpec gcm ? gcm.getTLen() : CipherMode.FULL_TAG;
        key = secret.reference();
        encrypting = encrypt;
        iv = nextIv;
        message = byToken ? new TokenIvMessage(mode, secret.reference()) : null;
        used = false;
    }

    private byte[] iv(boolean encrypt, Token token, @Nullable AlgorithmParameterSpec spec)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (spec != null) {
            return mode.iv(spec);
        }
        if (mode.ivLength() == 0) {
            return NOTHING;
        }
        if (!encrypt) {
            throw new InvalidAlgorithmParameterException("decryption needs the IV");
        }
        return Faults.keyed(() -> token.call(session -> session.random(mode.ivLength())));
    }

    @Override
    @Nullable
    Class<? extends AlgorithmParameterSpec> parameterKind() {
        return mode.parameterKind();
    }

    @Override
    MechanismCall wrapping() {
        throw new IllegalStateException("the cipher is not set up for wrapping");
    }

    @Override
    ObjectReference key() {
        if (key == null) {
            throw new IllegalStateException("the cipher is not initialised");
        }
        return key;
    }

    @Override
    byte @Nullable [] update(byte[] input, int offset, int length, int room) {
        ObjectReference current = key();
        if (mode.isWhole() || message != null) {
            requireFreshIv();
            buffered = true;
            collected.write(input, offset, length);
            pending += length;
            return NOTHING;
        }
        byte[] part = Arrays.copyOfRange(input, offset, offset + length);
        Output output = Faults.plain(() -> {
            HeldSession held = stream;
            if (held == null) {
                requireFreshIv();
                held = new HeldSession(this, current.token(), kind());
                stream = held;
                start(current, held.session(), 0);
            }
            return partly(held.session(), part, room);
        });
        byte[] bytes = output.bytes();
        if (bytes != null) {
            pending += part.length - bytes.length;
        }
        return bytes;
    }

    @Override
    byte[] finish(byte[] input, int offset, int length) throws IllegalBlockSizeException, BadPaddingException {
        ObjectReference current = key();
        Token token = current.token();
        byte[] last = last(input, offset, length);
        HeldSession held = stream;
        try {
            if (held == null) {
                requireFreshIv();
                if (message != null) {
                    return message.encrypt(buffered ? aad.toByteArray() : NOTHING, last);
                }
                return token.call(session -> {
                    start(current, session, last.length);
                    return whole(session, last);
                });
            }
            byte[] head = partly(held.session(), last, Output.UNLIMITED).require();
            byte[] tail = rest(held.session());
            held.finished();
            stream = null;
            return joined(head, tail);
        } catch (HsmException e) {
            if (mode.isAuthenticated() && e.fault() == Fault.ENCRYPTED_DATA_INVALID) {
                AEADBadTagException badTag = new AEADBadTagException(e.getMessage());
                badTag.initCause(e);
                throw badTag;
            }
            if (Faults.of(e) instanceof BadPaddingException) {
                throw Faults.as(BadPaddingException.class, BadPaddingException::new, e);
            }
            throw Faults.as(IllegalBlockSizeException.class, IllegalBlockSizeException::new, e);
        } finally {
            reset();
            used = true;
        }
    }

    /** What was collected with {@code input} behind it; the caller's own array where that is all, since nobody changes it. */
    private byte[] last(byte[] input, int offset, int length) {
        if (buffered && collected.size() > 0) {
            collected.write(input, offset, length);
            return collected.toByteArray();
        }
        return offset == 0 && length == input.length ? input : Arrays.copyOfRange(input, offset, offset + length);
    }

    @Override
    protected void engineUpdateAAD(byte[] src, int offset, int length) {
        if (!mode.isAuthenticated()) {
            throw new UnsupportedOperationException("this mode does not support AAD");
        }
        key();
        requireFreshIv();
        if (stream != null || collected.size() > 0) {
            throw new IllegalStateException("call updateAAD before update");
        }
        buffered = true;
        aad.write(src, offset, length);
    }

    @Override
    protected void engineUpdateAAD(ByteBuffer src) {
        byte[] bytes = new byte[src.remaining()];
        src.get(bytes);
        engineUpdateAAD(bytes, 0, bytes.length);
    }

    @Override
    protected int engineGetBlockSize() {
        return mode.blockSize();
    }

    /** An upper bound. */
    @Override
    protected int engineGetOutputSize(int length) {
        int total = Math.addExact(pending, length);
        int tag = mode.isAuthenticated() ? tagBits / 8 : 0;
        if (encrypting) {
            int padding = mode.padding() == 0 ? 0 : mode.padding() - total % mode.padding();
            return Math.addExact(total, padding + tag);
        }
        return Math.max(0, total - tag);
    }

    @Override
    boolean needsFullRoom() {
        return encrypting || mode.padding() == 0 || stream != null;
    }

    @Override
    protected byte @Nullable [] engineGetIV() {
        byte[] current = currentIv();
        return current.length == 0 ? null : current.clone();
    }

    @Override
    protected @Nullable AlgorithmParameters engineGetParameters() {
        byte[] current = currentIv();
        AlgorithmParameterSpec spec = current.length == 0 ? null : mode.spec(current, tagBits);
        return spec == null ? null : Platform.parameters(mode.parametersName(), spec);
    }

    private byte[] currentIv() {
        return message == null ? iv : Faults.plain(message::iv);
    }

    @Override
    protected int engineGetKeySize(Key given) throws InvalidKeyException {
        if (!(given instanceof OpaqueSecretKey secret)) {
            throw new InvalidKeyException("not a FerroHSM key");
        }
        return 8 * Faults.keyed(secret::valueLength);
    }

    /** In the authenticated modes a key and IV that have encrypted once must not do so again (NIST SP 800-38D section 8). */
    private void requireFreshIv() {
        if (used && encrypting && mode.isAuthenticated()) {
            throw new IllegalStateException("the IV has been used with this key: initialise the cipher again");
        }
    }

    private OperationKind kind() {
        return encrypting ? OperationKind.ENCRYPT : OperationKind.DECRYPT;
    }

    private void start(ObjectReference current, Session session, int length) {
        int plain = encrypting || !mode.isAuthenticated() ? length : Math.max(0, length - tagBits / 8);
        MechanismCall call = mode.call(iv, buffered ? aad.toByteArray() : NOTHING, tagBits, plain);
        current.with(session, handle -> {
            if (encrypting) {
                session.encryptInit(call, handle);
            } else {
                session.decryptInit(call, handle);
            }
            return true;
        });
    }

    private Output partly(Session session, byte[] part, int room) {
        return encrypting ? session.encryptUpdate(part, room) : session.decryptUpdate(part, room);
    }

    private byte[] whole(Session session, byte[] data) {
        if (!encrypting) {
            return session.decrypt(data);
        }
        // In one call nothing with nothing authenticated beside it would be taken for a cancellation.
        return data.length == 0 ? session.encryptFinal() : session.encrypt(data);
    }

    private byte[] rest(Session session) {
        return encrypting ? session.encryptFinal() : session.decryptFinal();
    }

    private void reset() {
        HeldSession held = stream;
        if (held != null) {
            held.abandon();
            stream = null;
        }
        if (message != null) {
            message.release();
        }
        if (buffered) {
            aad.reset();
            collected.reset();
            buffered = false;
        }
        pending = 0;
    }

    static byte[] joined(byte[] head, byte[] tail) {
        byte[] all = Arrays.copyOf(head, head.length + tail.length);
        System.arraycopy(tail, 0, all, head.length, tail.length);
        return all;
    }
}
