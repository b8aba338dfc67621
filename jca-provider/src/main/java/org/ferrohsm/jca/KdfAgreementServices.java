// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.jca.engine.FerroKeyAgreement;
import org.ferrohsm.jca.engine.KdfKeyAgreement;
import org.ferrohsm.jca.key.EcOpaqueKey;
import org.ferrohsm.jca.key.MontgomeryOpaqueKey;
import org.ferrohsm.jca.key.OctetCurve;
import org.ferrohsm.jca.key.OpaqueKey;

/** Key agreements with a KDF, under Bouncy Castle's names and the object identifiers of RFC 5753 section 7.1.4. */
final class KdfAgreementServices {
    private final List<ServiceRow> rows = new ArrayList<>();

    private KdfAgreementServices() {}

    static List<ServiceRow> rows() {
        KdfAgreementServices services = new KdfAgreementServices();
        services.cms("SHA1", Ckd.CKD_SHA1_KDF, "1.3.133.16.840.63.0.2", "1.3.133.16.840.63.0.3");
        services.cms("SHA224", Ckd.CKD_SHA224_KDF, "1.3.132.1.11.0", "1.3.132.1.14.0");
        services.cms("SHA256", Ckd.CKD_SHA256_KDF, "1.3.132.1.11.1", "1.3.132.1.14.1");
        services.cms("SHA384", Ckd.CKD_SHA384_KDF, "1.3.132.1.11.2", "1.3.132.1.14.2");
        services.cms("SHA512", Ckd.CKD_SHA512_KDF, "1.3.132.1.11.3", "1.3.132.1.14.3");
        services.openPgp("SHA256", Ckd.CKD_SHA256_KDF_SP800);
        services.openPgp("SHA384", Ckd.CKD_SHA384_KDF_SP800);
        services.openPgp("SHA512", Ckd.CKD_SHA512_KDF_SP800);
        return List.copyOf(services.rows);
    }

    /** The token's prime curves have cofactor 1, so standard and cofactor Diffie-Hellman are the same. */
    private void cms(String hash, long kdf, String standardOid, String cofactorOid) {
        List<String> aliases = List.of(
                "ECCDHwith" + hash + "KDF", standardOid, "OID." + standardOid, cofactorOid, "OID." + cofactorOid);
        add("ECDHwith" + hash + "KDF", aliases, EcOpaqueKey.class, FerroKeyAgreement::ecdh, kdf);
    }

    private void openPgp(String hash, long kdf) {
        add("ECCDHwith" + hash + "CKDF", List.of(), EcOpaqueKey.class, FerroKeyAgreement::ecdh, kdf);
        add(
                "X25519with" + hash + "CKDF",
                List.of(),
                MontgomeryOpaqueKey.class,
                () -> FerroKeyAgreement.xdh(OctetCurve.X25519),
                kdf);
    }

    private void add(
            String name,
            List<String> aliases,
            Class<? extends OpaqueKey> keys,
            Supplier<FerroKeyAgreement> agreement,
            long kdf) {
        rows.add(ServiceRow.keyed(
                "KeyAgreement",
                name,
                List.of(Ckm.CKM_ECDH1_DERIVE),
                aliases,
                keys,
                source -> new KdfKeyAgreement(agreement.get(), kdf)));
    }
}
