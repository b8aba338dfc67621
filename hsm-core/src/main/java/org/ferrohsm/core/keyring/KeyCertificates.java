// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.cert.X509Certificate;
import java.util.List;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Chains;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/** The certificates of a client's keys. */
public record KeyCertificates(NamedKeys named) {
    private static final int LONGEST_CHAIN = 10;

    public List<byte[]> chain(ClientCall caller, String label, long version) {
        TokenAccess access = caller.session().access();
        return new PartLookup(access)
                .certificate(
                        VersionedKey.require(caller, label).version(version).open(access))
                .map(new Chains(access)::of)
                .orElse(List.of());
    }

    /** The object that a version's OpenPGP certificate belongs to. */
    public HsmObject version(ClientCall caller, String label, long version) {
        return VersionedKey.require(caller, label)
                .version(version)
                .open(caller.session().access());
    }

    public void replace(ClientCall caller, String label, long version, List<byte[]> chain) {
        caller.require(Right.EDIT);
        NamedKeys.retrying(() -> {
            VersionedKey versionedKey = VersionedKey.require(caller, label);
            Target target = Target.object(versionedKey.version(version).id());
            requireOrdered(chain);
            return named.apply(
                    caller.session(),
                    Authority.CLIENT,
                    versionedKey.whole(caller),
                    Change.of(NamedChange.certify(target, chain)));
        });
    }

    /** A client's certificates join those that all keys share, so it can only store a real chain. */
    private static void requireOrdered(List<byte[]> encoded) {
        if (encoded.size() > LONGEST_CHAIN) {
            throw Fault.DATA_LEN_RANGE.because("a chain can have at most " + LONGEST_CHAIN + " certificates");
        }
        List<X509Certificate> chain = encoded.stream()
                .map(der ->
                        Chains.parse(der).orElseThrow(() -> Fault.DATA_INVALID.because("a certificate is malformed")))
                .toList();
        for (int i = 1; i < chain.size(); i++) {
            if (!Chains.hasSigned(chain.get(i), chain.get(i - 1))) {
                throw Fault.DATA_INVALID.because(
                        "certificate " + (i + 1) + " is not the issuer of the one before it: check their order");
            }
        }
    }
}
