// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;

/**
 * The keys of the HTTP service's clients (docs/spec/service.md). Every use of a key and every change to one is a call of {@link #perform}.
 */
public interface ClientKeyOperations {
    /** A key with its uses: sign, encrypt, unwrap, derive and decapsulate. Each stands for its counterpart too. */
    record ClientKey(KeyInfo info, List<String> usage) {}

    /** Some keys, and where to continue. A page can be empty and still have a successor. */
    record ClientKeyPage(List<ClientKey> keys, Optional<Long> next) {}

    /**
     * Asks for the plaintext of a ciphertext, for evidence (docs/spec/attestation.md).
     *
     * @param recipient the SubjectPublicKeyInfo of the RSA key to encrypt the answer to
     * @param kind tpm, nitro-enclave or nitro-tpm
     * @param signature that of a TPM's quote; otherwise empty
     * @param check whether a node only tries its seal, for which no approval is asked
     */
    record ReleaseCall(
            String key,
            long version,
            byte[] ciphertext,
            byte[] associatedData,
            byte[] nonce,
            byte[] recipient,
            String kind,
            byte[] evidence,
            byte[] signature,
            boolean check) {}

    /**
     * The answer to evidence that was accepted.
     *
     * @param encrypted empty for a check that would need approval
     * @param evidence the name under which it is enrolled
     * @param expires when the credential or the enrolment ends, in milliseconds since 1970
     */
    record Released(Optional<byte[]> encrypted, String evidence, boolean simulated, long expires) {}

    ClientKey describe(String credential, String label);

    /** With an {@code id}, only the key that has a version with that id. */
    ClientKeyPage search(String credential, KeyFilter filter, Optional<UUID> id, long from, long limit);

    /** Generates a key. Without a {@code usage}, the type decides. */
    ClientKey create(
            String credential,
            String label,
            String type,
            List<KeyUsage> usage,
            List<String> tags,
            Conditions conditions);

    /** Uses or changes a key. If the call waits for approval, {@link ServiceOperations#result} carries it out later. */
    CallResult perform(String credential, KeyRequest request, CallTerms terms);

    /** A nonce for {@link #release}, which any node accepts for 60 s. */
    byte[] releaseNonce(String credential);

    /** Decrypts for evidence, under the policy. Until an approval that it needs is given, it fails and has to be repeated. */
    Released release(String credential, ReleaseCall call);

    /** A version's OpenPGP certificate in ASCII armor, if it has one. Version 0 is the newest. */
    Optional<String> openPgpCertificate(String credential, String label, long version);

    /** A file of a request, with its checksum in hexadecimal or, if the signature goes inside it, the digest that is signed. */
    record ListedFile(String name, String checksum) {}

    /**
     * The files that a request would sign.
     *
     * @param fingerprint that of the OpenPGP certificate; for mu the public key's hash, and for other bare signatures empty
     */
    record RequestedFiles(SignatureFormat format, String hash, String fingerprint, List<ListedFile> files) {
        /** Whether each checksum is the file's external mu. */
        public boolean byMu() {
            return hash.equals(KeyAction.Scheme.MU);
        }
    }

    /** Empty unless the request is about a list of files. A person who has signed in can call this too. */
    Optional<RequestedFiles> requestedFiles(String credential, UUID request);
}
