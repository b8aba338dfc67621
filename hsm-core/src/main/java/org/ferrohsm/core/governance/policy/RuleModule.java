// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.ck.Ckm;
import org.jspecify.annotations.Nullable;

/**
 * The module of a rule.
 *
 * @param sha256 the digest of its code, in hexadecimal
 * @param seesData the longest message that it is shown; 0 if it only gets the digest
 * @param approval what it can ask for, null if nothing
 */
public record RuleModule(
        String sha256, int seesData, @Nullable ApprovalTerms approval) {
    /** A part of a mechanism's name, and the mechanism that works with the same key. The first that fits counts. */
    private static final List<Map.Entry<String, String>> INSTEAD = List.of(
            Map.entry("ECDSA", "CKM_ECDSA_SHA256"),
            Map.entry("PSS", "CKM_SHA256_RSA_PKCS_PSS"),
            Map.entry("RSA", "CKM_SHA256_RSA_PKCS"),
            Map.entry("ML_DSA", "CKM_ML_DSA"),
            Map.entry("SLH_DSA", "CKM_SLH_DSA"),
            Map.entry("DSA", "CKM_DSA_SHA256"),
            Map.entry("AES", "CKM_AES_CMAC"),
            Map.entry("DES3", "CKM_DES3_CMAC"));

    /** Why the module cannot be asked about a call, empty if it can. */
    Optional<String> objection(GovernedOperation operation, @Nullable Long mechanism) {
        if (seesData == 0 || operation != GovernedOperation.SIGN || mechanism == null) {
            return Optional.empty();
        }
        String name = Ckm.name(mechanism);
        return SigningInput.of(mechanism) == SigningInput.MESSAGE
                ? Optional.empty()
                : INSTEAD.stream()
                        .filter(each -> name.contains(each.getKey()))
                        .findFirst()
                        .map(Map.Entry::getValue)
                        .or(() -> Optional.of("CKM_SHA256_HMAC with a key for it"))
                        .map(other -> "its module must see the message, which " + name + " does not guarantee: use "
                                + other + ", or \"data\" over HTTP (key sign --send-data)");
    }
}
