// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.ck.Ckm;
import org.jspecify.annotations.Nullable;

/**
 * A rule's settings for its policy module.
 *
 * @param sha256 the SHA-256 of the module's code, in hexadecimal
 * @param seesData the length in bytes of the longest message that the module is shown; 0 if it gets only the digest
 * @param approval the approval that the module can ask for; null if it cannot ask for any
 */
public record RuleModule(
        String sha256, int seesData, @Nullable ApprovalTerms approval) {
    /**
     * The mechanisms to suggest when a module cannot see the message. Each entry maps a part of the refused mechanism's
     * name to one that works with the same key. The first match is used.
     */
    private static final List<Map.Entry<String, String>> INSTEAD = List.of(
            Map.entry("ECDSA", "CKM_ECDSA_SHA256"),
            Map.entry("PSS", "CKM_SHA256_RSA_PKCS_PSS"),
            Map.entry("RSA", "CKM_SHA256_RSA_PKCS"),
            Map.entry("ML_DSA", "CKM_ML_DSA"),
            Map.entry("SLH_DSA", "CKM_SLH_DSA"),
            Map.entry("DSA", "CKM_DSA_SHA256"),
            Map.entry("AES", "CKM_AES_CMAC"),
            Map.entry("DES3", "CKM_DES3_CMAC"));

    /**
     * Returns why the module cannot decide on a call, or empty if it can. A module that must see the data cannot decide
     * on a signature whose mechanism does not take the whole message.
     */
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
