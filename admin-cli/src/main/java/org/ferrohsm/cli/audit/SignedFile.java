// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.cli.codesign.EmbeddedFormat.Unsigned;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.admin.SignedData.Checksum;
import org.ferrohsm.core.openpgp.Sha2;

/** The file whose signatures {@code audit show --signed} looks for. Only its content counts, and not its name. */
final class SignedFile {
    private final Path path;
    private final Set<String> checksums;

    /** Present if the file may be a program or a jar, and can be read again. */
    private final Optional<EmbeddedFormat> format;

    private final Map<Sha2, Optional<Unsigned>> unsigned = new EnumMap<>(Sha2.class);

    private SignedFile(Path path) {
        this.path = path;
        this.checksums = new HashSet<>(checksumsOf(path));
        this.format = Optional.of(path).filter(Files::isRegularFile).flatMap(EmbeddedFormat::of);
        format.flatMap(each -> each.signedDigest(path)).ifPresent(checksums::add);
    }

    static SignedFile read(Path path) {
        return new SignedFile(path);
    }

    /** The checksums of the whole file, in hexadecimal. The file is read once, since it can be a pipe. */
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

    /** Whether the event is a signature of this file. A checksum that the requester has only claimed does not count. */
    boolean isSignedIn(Event event) {
        return SignedData.of(event).checksums().stream()
                .filter(checksum -> !checksum.kind().equals(SignedData.CLAIMED))
                .anyMatch(checksum -> checksums.contains(checksum.value()) || isSignedInside(event, checksum));
    }

    /** Whether the event put a signature into a copy of this unsigned program or jar. */
    private boolean isSignedInside(Event event, Checksum signed) {
        return event.detail(SignedData.CLAIMED).isPresent()
                && signed.kind().startsWith("sha")
                && unsigned.computeIfAbsent(
                                Sha2.named(signed.kind()),
                                hash -> format.flatMap(each -> each.readIfUnsigned(path, hash)))
                        .map(file -> file.digest(
                                event.detail("description").orElse(""),
                                event.detail("address").orElse("")))
                        .equals(Optional.of(signed.value()));
    }

    CliException notFound() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "no signature of " + path + " is among the events that were searched. The log has a checksum only where"
                        + " the policy asks for approval or counts uses, and none for ML-DSA with an external mu or for"
                        + " a call that C_AsyncJoin has continued under an activation. To see all signatures of a key, use --key without --signed");
    }
}
