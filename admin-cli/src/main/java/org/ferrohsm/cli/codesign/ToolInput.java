// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.openpgp.Sha2;

/** What other tools have a key sign, for those whose bytes an approver can rebuild. */
public final class ToolInput {
    private ToolInput() {}

    /** What jsign signs for a program with its default options. Empty if the file is not an unsigned program on a disk. */
    public static List<byte[]> ofJsign(Path file) {
        return new Authenticode()
                .readIfUnsigned(file, Sha2.SHA256).map(program -> program.toBeSigned("", "")).stream()
                        .toList();
    }

    /** What cosign signs for an image without annotations, in its older format: the "simple signing" payload. */
    public static byte[] ofCosignPayload(Image image) {
        return ("{\"critical\":{\"identity\":{\"docker-reference\":\"" + image.name()
                        + "\"},\"image\":{\"docker-manifest-digest\":\"sha256:" + image.digest()
                        + "\"},\"type\":\"cosign container image signature\"},\"optional\":null}")
                .getBytes(US_ASCII);
    }

    /**
     * What cosign may sign for an image without annotations, in a bundle: an in-toto statement in DSSE's encoding, which lacks the
     * image's name. Some versions write the empty annotations or the empty predicate, and each build puts either a space or none after
     * every comma.
     */
    public static List<byte[]> ofCosignBundle(Image image) {
        String subject = "{\"_type\":\"https://in-toto.io/Statement/v1\",\"subject\":[{\"digest\":{\"sha256\":\""
                + image.digest() + "\"}";
        String type = "}],\"predicateType\":\"https://sigstore.dev/cosign/sign/v1\"";
        return Stream.of(subject, subject + ",\"annotations\":{}")
                .flatMap(start -> Stream.of(start + type + "}", start + type + ",\"predicate\":{}}"))
                .flatMap(json -> Stream.of(json, json.replace(",", ", ")))
                .map(json ->
                        ("DSSEv1 28 application/vnd.in-toto+json " + json.length() + " " + json).getBytes(US_ASCII))
                .toList();
    }
}
