// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.content.FileEnds;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.SigningInput;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;

/**
 * The result of comparing a file with the data of a request (docs/spec/signed-files.md). A request to sign matches only
 * if the signature would cover the whole file, and could not be a signature of anything else. The web pages have the
 * same logic in {@code match.js}.
 *
 * @param form how the file matches, such as "byte by byte"; empty if it does not match
 * @param why what an approver should know about the result; empty for an ordinary file, whether it matches or not
 */
public record FileMatch(Optional<String> form, String why) {
    /**
     * The value of {@code why} if the file is the input of a cipher with parameters. Another IV gives another
     * plaintext, so approvers are not told that the whole request matches.
     */
    public static final String ONLY_INPUT = "the IV or other parameters are NOT compared, and change the result";

    private static final String X509 = "an unsigned certificate or revocation list";
    private static final int PART = 1 << 16;

    /**
     * The hashes with which a file is compared. SHA-1 is left out, because two files can have the same SHA-1 digest.
     */
    private static final List<Hash> HASHES =
            Hash.all().stream().filter(hash -> hash != Hash.SHA1).toList();

    /**
     * The hashes to try if the mechanism's parameters name the hash. The token marks a request with any other hash as
     * unusual.
     */
    private static final List<Hash> USUAL_HASHES = List.of(Hash.SHA256, Hash.SHA384, Hash.SHA512);

    /** A digest of the file that may be the request's data, once {@code prefix} is put before it. */
    private record Candidate(String name, byte[] prefix, MessageDigest hash) {}

    /** Compares a file with a request. {@code name} is the last part of the file's path. */
    public static FileMatch of(Request request, String name, InputStream file, Engines engines) throws IOException {
        Subject subject = request.subject();
        byte[] data = subject.data();
        if (data == null) {
            return no("it is for any data");
        }
        long mechanism = Objects.requireNonNullElse(subject.mechanism(), -1L);
        boolean signs = subject.operation() == GovernedOperation.SIGN;
        SigningInput input = signs || subject.operation() == GovernedOperation.VERIFY || mechanism == Ckm.CKM_RSA_X_509
                ? SigningInput.of(mechanism)
                : SigningInput.MESSAGE;
        if (input == SigningInput.NONE) {
            return no("with " + Ckm.name(mechanism) + ", the result could be the signature of another file");
        }
        String description = Objects.toString(request.description(), "");
        if (description.contains(SignedInput.UNUSUAL)) {
            return no(
                    "it is not for an ordinary signature of a file. That has no context, and its digest is of SHA-256, SHA-384"
                            + " or SHA-512, and no longer than the key");
        }
        MessageDigest itself =
                Digests.begin(subject.operation() == GovernedOperation.POLICY ? Digests.POLICY : GovernedUse.DATA);
        List<Candidate> hashes = new ArrayList<>();
        if (input == SigningInput.MU) {
            Optional<byte[]> keyHash = SignedInput.keyHashIn(description);
            if (keyHash.isEmpty()) {
                return no("it does not name one public key for its mu");
            }
            hashes.add(new Candidate("mu", new byte[0], new ExternalMu(keyHash.get())));
        } else if (input != SigningInput.MESSAGE) {
            for (Hash hash : subject.parameters() == null ? HASHES : USUAL_HASHES) {
                hashes.add(new Candidate(
                        hash.digestName(),
                        input == SigningInput.DIGEST_INFO ? hash.digestInfoPrefix() : new byte[0],
                        engines.digest(hash.digestName())));
            }
        }
        FileEnds ends = new FileEnds();
        byte[] part = new byte[PART];
        for (int length = file.read(part); length >= 0; length = file.read(part)) {
            itself.update(part, 0, length);
            ends.write(part, 0, length);
            for (Candidate each : hashes) {
                each.hash.update(part, 0, length);
            }
        }
        boolean isItself = Arrays.equals(data, itself.digest());
        if (isItself && input != SigningInput.MESSAGE) {
            return no(Ckm.name(mechanism)
                    + " takes this file for a digest, so the signature would be one of another file");
        }
        Optional<String> form = isItself ? Optional.of("byte by byte") : byDigest(data, hashes);
        if (form.isPresent() && !signs && subject.parameters() != null) {
            return new FileMatch(form, ONLY_INPUT);
        }
        return form.isPresent() && signs
                ? ends.objection(name, mechanism)
                        .map(FileMatch::no)
                        .orElse(new FileMatch(form, ends.isX509() ? X509 : ""))
                : new FileMatch(form, "");
    }

    private static Optional<String> byDigest(byte[] data, List<Candidate> hashes) {
        for (Candidate each : hashes) {
            MessageDigest given = Digests.begin(GovernedUse.DATA);
            given.update(each.prefix);
            if (Arrays.equals(data, given.digest(each.hash.digest()))) {
                return Optional.of("by its " + each.name);
            }
        }
        return Optional.empty();
    }

    private static FileMatch no(String why) {
        return new FileMatch(Optional.empty(), why);
    }
}
