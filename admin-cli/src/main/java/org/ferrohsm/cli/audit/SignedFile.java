// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.SignedData;

/** The file whose signatures {@code audit show --signed} looks for. Only its content counts, and not its name. */
record SignedFile(Path path, Set<String> checksums) {
    static SignedFile read(Path path) {
        return new SignedFile(path, checksumsOf(path));
    }

    /** All that the record of a signature can have for this file, in hexadecimal. The file is read once, since it can be a pipe. */
    private static Set<String> checksumsOf(Path path) {
        List<MessageDigest> hashes =
                Stream.of("SHA-256", "SHA-384", "SHA-512").map(SignedFile::hash).toList();
        DataFiles.read(DataFiles.fileOf(path), in -> {
            OutputStream all = OutputStream.nullOutputStream();
            for (MessageDigest hash : hashes) {
                all = new DigestOutputStream(all, hash);
            }
            return in.transferTo(all);
        });
        return hashes.stream()
                .map(hash -> HexFormat.of().formatHex(hash.digest()))
                .collect(Collectors.toSet());
    }

    private static MessageDigest hash(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no " + name, e);
        }
    }

    boolean isSignedIn(Event event) {
        return SignedData.of(event).checksums().stream().anyMatch(checksum -> checksums.contains(checksum.value()));
    }

    CliException notFound() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "no signature of " + path + " is among the events that were searched. The log has a checksum only where"
                        + " the policy asks for approval or counts uses, and none for ML-DSA with an external mu. To see"
                        + " all signatures of a key, use --key without --signed");
    }
}
