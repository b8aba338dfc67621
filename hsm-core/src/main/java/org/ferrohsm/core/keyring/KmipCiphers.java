// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.UUID;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KmipOperations.CipherData;
import org.ferrohsm.core.admin.KmipOperations.Mode;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;

/** Encrypts and decrypts for KMIP clients, through the ordinary services. They choose the mode, so they need a network client's rights. */
public record KmipCiphers(NamedKeys named, CryptoService crypto, KeyUses uses) {
    private static final int BLOCK_BYTES = 16;
    private static final byte[] NOTHING = new byte[0];

    public CipherData encrypt(ClientCall caller, UUID id, Mode mode, CipherData plaintext, byte[] associated) {
        Session session = caller.session();
        if (mode == Mode.GCM && plaintext.iv().length == 0) {
            Algorithm gcm = Algorithm.of(KeyType.AES, new Encrypt(plaintext.data(), associated, false));
            byte[] sealed = uses.encrypt(session, handle(caller, id, gcm.call(), Cka.CKA_ENCRYPT), gcm, associated);
            return new CipherData(
                    Arrays.copyOfRange(sealed, Algorithm.NONCE_BYTES, sealed.length),
                    Arrays.copyOf(sealed, Algorithm.NONCE_BYTES));
        }
        byte[] iv = plaintext.iv();
        if (iv.length == 0 && (mode == Mode.CBC || mode == Mode.CBC_PKCS5)) {
            iv = new byte[BLOCK_BYTES];
            named.random().nextBytes(iv);
        }
        MechanismCall call = call(mode, iv, associated);
        crypto.encryptInit(session, call, handle(caller, id, call, Cka.CKA_ENCRYPT));
        return new CipherData(
                crypto.encrypt(session, plaintext.data(), Output.UNLIMITED).require(), iv);
    }

    public byte[] decrypt(ClientCall caller, UUID id, Mode mode, CipherData ciphertext, byte[] associated) {
        MechanismCall call = call(mode, ciphertext.iv(), associated);
        crypto.decryptInit(caller.session(), call, handle(caller, id, call, Cka.CKA_DECRYPT));
        return crypto.decrypt(caller.session(), ciphertext.data(), Output.UNLIMITED)
                .require();
    }

    /** That of the half which does the work. */
    private long handle(ClientCall caller, UUID id, MechanismCall call, long usage) {
        KmipView view = new KmipView(caller, named);
        named.gate().rights().needed(caller.session(), call, usage).forEach(caller::require);
        HsmObject key = view.require(id);
        if (key.keyType() == Ckk.CKK_RSA && key.holdsSecret() == (usage == Cka.CKA_ENCRYPT)) {
            key = view.otherHalf(key)
                    .orElseThrow(() -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                            "the token does not have the other half of this key"));
        }
        return view.access().stored(KmipView.unarchived(key));
    }

    private static MechanismCall call(Mode mode, byte[] iv, byte[] associated) {
        if (mode != Mode.GCM && associated.length > 0) {
            throw Fault.MECHANISM_PARAM_INVALID.because("only GCM takes additional data");
        }
        return switch (mode) {
            case CBC -> new MechanismCall(Ckm.CKM_AES_CBC, new RawParameters(iv));
            case CBC_PKCS5 -> new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(iv));
            case GCM -> new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(iv, associated, Algorithm.TAG_BITS));
            case OAEP_SHA1 -> oaep(Ckm.CKM_SHA_1, Ckg.CKG_MGF1_SHA1, iv);
            case OAEP_SHA256 -> oaep(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, iv);
            case OAEP_SHA384 -> oaep(Ckm.CKM_SHA384, Ckg.CKG_MGF1_SHA384, iv);
            case OAEP_SHA512 -> oaep(Ckm.CKM_SHA512, Ckg.CKG_MGF1_SHA512, iv);
        };
    }

    private static MechanismCall oaep(long hash, long mgf, byte[] iv) {
        if (iv.length > 0) {
            throw Fault.MECHANISM_PARAM_INVALID.because("RSA takes no IV");
        }
        return new MechanismCall(Ckm.CKM_RSA_PKCS_OAEP, new OaepParameters(hash, mgf, Ckz.CKZ_DATA_SPECIFIED, NOTHING));
    }
}
