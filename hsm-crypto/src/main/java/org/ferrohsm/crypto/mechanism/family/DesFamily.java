// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;

/** Single-length DES keys, which anybody breaks: for the oldest programs and data (PKCS#11 2.40 historical, section 2.10). */
final class DesFamily implements MechanismFamily {
    private final BlockRows rows;

    DesFamily(Engines engines) {
        this.rows = new BlockRows(BlockCipher.DES, engines);
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                rows.keyGeneration(Ckm.CKM_DES_KEY_GEN, SecretKeyType.DES),
                rows.ecb(Ckm.CKM_DES_ECB),
                rows.withIv(Ckm.CKM_DES_CBC, BlockMode.CBC),
                rows.withIv(Ckm.CKM_DES_CBC_PAD, BlockMode.CBC_PAD),
                rows.mac(Ckm.CKM_DES_MAC, ChainedMac.Kind.CBC_MAC, 4),
                rows.generalMac(Ckm.CKM_DES_MAC_GENERAL, ChainedMac.Kind.CBC_MAC),
                rows.ecbData(Ckm.CKM_DES_ECB_ENCRYPT_DATA),
                rows.cbcData(Ckm.CKM_DES_CBC_ENCRYPT_DATA));
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(rows.codec(SecretKeyType.DES));
    }
}
