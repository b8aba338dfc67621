// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.ferrohsm.cli.codesign.CertificateChain;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.cli.codesign.EmbeddedFormat.Unsigned;
import org.ferrohsm.cli.codesign.Replacements;
import org.ferrohsm.cli.codesign.TimestampAuthority;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * How signatures go inside programs or jars. It keeps nothing of a file between its steps, so that a set needs no more memory than
 * its largest member.
 *
 * @param pin the key of the chain's first certificate, which chooses the version that signs
 */
record Embedding(
        EmbeddedFormat format,
        CertificateChain chain,
        PinnedKey pin,
        String description,
        String url,
        Optional<TimestampAuthority> timestamps) {
    /** What the token gets for a file. */
    FileClaim claim(Path file, Sha2 hash) {
        String digest = format.read(file, hash).digest(description, url);
        MessageDigest checksum = HostJce.sha256();
        DataFiles.read(file, in -> new DigestInputStream(in, checksum).transferTo(OutputStream.nullOutputStream()));
        return new FileClaim(digest, HexFormat.of().formatHex(checksum.digest()), description, url);
    }

    byte[] toBeSigned(Path file, Sha2 hash) {
        return format.read(file, hash).toBeSigned(description, url);
    }

    /** Adds the signed file to the replacements, unless the file has changed since its claim. */
    void write(Replacements replacements, Path file, Sha2 hash, FileClaim claim, byte[] signature) {
        Unsigned unsigned = format.read(file, hash);
        if (!unsigned.digest(description, url).equals(claim.digest())) {
            throw FileSet.changed(file);
        }
        replacements.add(file, target -> unsigned.write(target, description, url, chain, signature));
    }
}
