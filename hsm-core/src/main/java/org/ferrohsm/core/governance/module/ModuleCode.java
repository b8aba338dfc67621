// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.util.HexFormat;
import java.util.function.Predicate;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.sandbox.Limits;

/**
 * The code of a policy module.
 *
 * @param sha256 the code's SHA-256 in hexadecimal, by which a policy refers to the module
 */
public record ModuleCode(String sha256, byte[] bytes) {
    /**
     * Wraps and hashes a module's code. Throws ARGUMENTS_BAD if it is empty or too large. {@code name} identifies the
     * module in that error.
     */
    public static ModuleCode of(String name, byte[] bytes) {
        if (bytes.length == 0 || bytes.length > Limits.MODULE_BYTES) {
            throw Fault.ARGUMENTS_BAD.because(
                    name + (bytes.length == 0 ? " is empty" : " is larger than 1 MiB, the limit for a module"));
        }
        return new ModuleCode(HexFormat.of().formatHex(HostJce.sha256().digest(bytes)), bytes);
    }

    /** Describes the module by its digest, for messages in which the file's name is not known. */
    public String described() {
        return "the file with the SHA-256 " + sha256;
    }

    /** Returns this module, or throws ARGUMENTS_BAD if the policy does not name it. */
    public ModuleCode requireIn(PolicyDocument policy, String name) {
        if (!policy.modules().containsKey(sha256)) {
            throw Fault.ARGUMENTS_BAD.because(name + " is not a module of this policy: its SHA-256 is " + sha256
                    + ", and the policy names "
                    + (policy.modules().isEmpty()
                            ? "none"
                            : String.join(", ", policy.modules().keySet())));
        }
        return this;
    }

    /**
     * Throws ARGUMENTS_BAD if the policy names a module that is not available. {@code atHand} tests a module's SHA-256.
     */
    public static void requireAll(PolicyDocument policy, Predicate<String> atHand, String remedy) {
        policy.modules().forEach((sha256, rule) -> {
            if (!atHand.test(sha256)) {
                throw Fault.ARGUMENTS_BAD.because(rule.named() + " needs the module " + sha256 + ": " + remedy);
            }
        });
    }
}
