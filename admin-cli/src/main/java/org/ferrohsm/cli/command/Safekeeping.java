// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.doctor.SealFindings;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.seal.SealSlot;

/** Tells the operator what to keep, so that a backup can be restored after the loss of this machine. */
public record Safekeeping(List<SealOperations.Recovery> seals) {
    public static Safekeeping of(SealOperations seals) {
        return new Safekeeping(SealFindings.recovery(seals));
    }

    /**
     * Names the store's secrets if its first token has just been created. Any command or program may have created the files, but only now
     * is there something to lose.
     */
    public static void afterNewToken(Invocation invocation, Hsm hsm) {
        if (hsm.tokens().size() == 1) {
            Safekeeping keep = of(hsm.admin().seals());
            keep.lines().forEach(invocation::remark);
            keep.warn(invocation, List.of());
            hsm.admin().audit().summary().keyFile().ifPresent(file -> invocation.remark(auditKey(file)));
        }
    }

    public static String auditKey(String file) {
        return "The audit log's verification key is " + file + ": move it to whoever checks the log.";
    }

    /** What each seal needs, and what to copy. */
    public List<String> lines() {
        if (seals.size() == 1 && seals.get(0).name().equals(SealSlot.DEFAULT) && !files().isEmpty()) {
            return List.of("The store and its backups only open with the seal key " + files().get(0)
                    + ": keep a copy of that key in another place.");
        }
        List<String> lines = new ArrayList<>();
        seals.forEach(seal -> lines.add("The seal " + seal.name() + " " + seal.needs() + "."));
        if (!files().isEmpty()) {
            lines.add("Copy " + (files().size() == 1 ? "that file" : "those files")
                    + " to a safe place, apart from the backups.");
        }
        return List.copyOf(lines);
    }

    /** The files of which the operator needs a copy. */
    public List<String> files() {
        return seals.stream().flatMap(seal -> seal.files().stream()).distinct().toList();
    }

    /** Prints these warnings, and one if no seal would outlive the machine. */
    public void warn(Invocation invocation, List<String> warnings) {
        SealFindings.warnings(seals, warnings).forEach(warning -> invocation.remark("Warning: " + warning + "."));
    }
}
