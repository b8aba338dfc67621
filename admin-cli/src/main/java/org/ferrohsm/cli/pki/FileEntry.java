// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * One thing in a key file. A reader returns an entry for everything in its file, also for what it cannot read, so that its
 * callers can account for all of it.
 *
 * @param name the entry's own name, empty if it has none; for {@link Kind#OTHER}, what it is
 * @param content PKCS#8, a secret key's value, a certificate or a SubjectPublicKeyInfo; empty if there is a {@code problem}
 * @param certificates those that a key store gives as this private key's own
 * @param problem why it cannot be read
 */
record FileEntry(
        Kind kind,
        String name,
        byte[] content,
        List<byte[]> certificates,
        @Nullable RuntimeException problem) {
    enum Kind {
        PRIVATE_KEY,
        AES_KEY,
        HMAC_KEY,
        /** A secret key of another type, or one that cannot be decrypted. */
        SECRET,
        PUBLIC_KEY,
        CERTIFICATE,
        /** Neither a key nor a certificate, unless it has a problem: then nobody knows. */
        OTHER
    }

    static FileEntry of(Kind kind, String name, byte[] content) {
        return new FileEntry(kind, name, content, List.of(), null);
    }

    FileEntry with(List<byte[]> own) {
        return new FileEntry(kind, name, content, own, problem);
    }

    static FileEntry other(String what) {
        return of(Kind.OTHER, what, new byte[0]);
    }

    static FileEntry unreadable(Kind kind, String name, String why) {
        return new FileEntry(kind, name, new byte[0], List.of(), new CliException(ExitCode.INVALID, why));
    }

    /** The entries that {@code reader} gives, or one with its problem. A missing or wrong passphrase ends the command instead. */
    static List<FileEntry> attempt(Kind kind, String name, Supplier<List<FileEntry>> reader) {
        try {
            return reader.get();
        } catch (HsmException | CliException e) {
            boolean ends = e instanceof CliException refusal
                    ? refusal.exit() != ExitCode.INVALID
                    : ((HsmException) e).fault() == Fault.PIN_INCORRECT;
            if (ends) {
                throw e;
            }
            return List.of(new FileEntry(kind, name, new byte[0], List.of(), e));
        }
    }

    void require() {
        if (problem != null) {
            throw problem;
        }
    }

    void wipe() {
        Arrays.fill(content, (byte) 0);
    }
}
