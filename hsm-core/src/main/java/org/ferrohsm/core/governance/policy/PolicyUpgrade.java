// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.policy.PolicyEdits.Field;

/**
 * A policy of format 1, rewritten in the newest format. Only the necessary fields are edited, so the author's order and layout
 * are kept.
 *
 * @param text the new document
 * @param newlyAdministered see {@link #newlyAdministered(byte[])}
 */
public record PolicyUpgrade(PolicyDocument after, byte[] text, List<String> newlyAdministered) {
    private static final String OPERATIONS = "/administration/operations";

    /**
     * Upgrades a document.
     *
     * @param inForce the version of the policy in force, or 0 if there is none
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD unless it is a valid policy of format 1
     */
    public static PolicyUpgrade of(byte[] original, long inForce) {
        PolicyDocument before = PolicyReader.read(original);
        if (!before.isOutdated()) {
            throw Fault.ARGUMENTS_BAD.because("the policy already has \"ferrohsm-policy\": " + before.format());
        }
        String text = new String(original, StandardCharsets.UTF_8);
        text = PolicyEdits.withValue(text, "/ferrohsm-policy", Integer.toString(PolicyDocument.WITH_GROUPS));
        text = PolicyEdits.withVersion(text, Math.max(before.version(), inForce) + 1);
        Optional<Field> list = PolicyEdits.find(text, OPERATIONS);
        if (list.isPresent()) {
            Field field = list.get();
            text = before.administered().contains(GovernedOperation.BACKUP)
                    ? text.substring(0, field.from()) + "\"backups\": \"approve\"" + text.substring(field.to())
                    : without(text, field);
        }
        byte[] upgraded = text.getBytes(StandardCharsets.UTF_8);
        return new PolicyUpgrade(PolicyReader.read(upgraded), upgraded, newlyAdministered(original));
    }

    /**
     * Describes the operations that need the administration quorum although a policy of format 1 does not list them,
     * each with the name by which {@code except} can list it.
     */
    public static List<String> newlyAdministered(byte[] original) {
        Set<GovernedOperation> listed = PolicyReader.listedInFirstFormat(original);
        return PolicyReader.read(original).administered().stream()
                .filter(operation -> !listed.contains(operation))
                .sorted()
                .map(operation -> PolicyWording.administered(operation) + " (\"" + operation + "\")")
                .toList();
    }

    /**
     * Removes a field from the text, together with the comma before it or, if it is the first field, the comma after
     * it.
     */
    private static String without(String text, Field field) {
        String head = text.substring(0, field.from());
        String tail = text.substring(field.to());
        String upToComma = head.stripTrailing();
        return upToComma.endsWith(",")
                ? upToComma.substring(0, upToComma.length() - 1) + tail
                : head + tail.stripLeading().substring(1).stripLeading();
    }
}
