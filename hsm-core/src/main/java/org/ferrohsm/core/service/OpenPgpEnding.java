// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Optional;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;

/** What the end of a key means for its OpenPGP certificate, which users have and go on trusting whatever the token does. */
public final class OpenPgpEnding {
    private OpenPgpEnding() {}

    /** A clause for approvers and for the caller. It is empty unless the action ends an OpenPGP key that has not been revoked. */
    public static Optional<String> of(OpenPgpRows rows, HsmObject key, Action action) {
        boolean ends = switch (action) {
            case RETIRE, COMPROMISE, ARCHIVE, TRASH, DESTROY -> true;
            default -> false;
        };
        if (!ends
                || key.objectClass() != Cko.CKO_PRIVATE_KEY
                || !rows.session().access().seesPrivate()
                || !OpenPgpKey.supports(KeyType.of(key.attributes()))) {
            return Optional.empty();
        }
        try {
            return rows.session()
                    .access()
                    .store()
                    .read(tx -> rows.certificateOf(tx, key))
                    .filter(certificate -> !certificate.isRevoked(certificate.key()))
                    .flatMap(certificate -> certificate
                            .keyFor(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO))
                            .filter(member -> !certificate.isRevoked(member))
                            .map(member -> member.equals(certificate.key())
                                    ? ofPrimaryKey(certificate, action)
                                    : ofSubkey(certificate, member, action)));
        } catch (HsmException e) {
            // Damage must not keep anybody from marking a key as compromised.
            if (Transactions.isDamagedRow(e)) {
                return Optional.of("users may trust it as an OpenPGP key, but its certificate is damaged");
            }
            throw e;
        }
    }

    private static String ofPrimaryKey(OpenPgpCertificate certificate, Action action) {
        String name = "the OpenPGP key " + certificate.key().fingerprint();
        return switch (action) {
            case RETIRE ->
                name + " then never signs files or gets a subkey again, but can still be renewed or revoked"
                        + (certificate.signingKeys().stream().anyMatch(certificate.subkeys()::contains)
                                ? ", and its subkeys are not affected"
                                : "");
            case COMPROMISE -> trusted(name, "`ferrohsm openpgp revoke`");
            case DESTROY -> "the token can then never renew or revoke " + name + ", which users go on trusting";
            default ->
                "the token cannot renew or revoke " + name + ", which users go on trusting, while the key is in the "
                        + (action == Action.TRASH ? "trash" : "archive");
        };
    }

    private static String ofSubkey(OpenPgpCertificate certificate, OpenPgpKey subkey, Action action) {
        String name = "the subkey " + subkey.fingerprint() + " of the OpenPGP key "
                + certificate.key().fingerprint();
        return switch (action) {
            case COMPROMISE -> trusted(name, "`ferrohsm openpgp revoke-subkey` or the offline primary key");
            case RETIRE, DESTROY ->
                name + " then never signs again in this token, and users must fetch the certificate again"
                        + " to trust a new subkey";
            default -> name + " does not sign, and users go on trusting it";
        };
    }

    private static String trusted(String name, String how) {
        return "users still trust " + name + " until you revoke it with " + how + ", and publish the revocation";
    }
}
