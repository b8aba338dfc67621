// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.core.seal.evidence.Hashes;
import org.ferrohsm.core.seal.evidence.NitroDocument;
import org.ferrohsm.core.seal.evidence.Recipient;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;

/** A key in AWS KMS whose policy allows Decrypt only with a Nitro document as the Recipient. */
final class AwsAttested implements Verifier {
    private final AwsProvider kms;
    private final Engines engines;

    AwsAttested(SealConfig config, KmsClient client, SealSettings settings, Engines engines) {
        this.kms = new AwsProvider(config, client, settings, "evidence", "evidence-program");
        this.engines = engines;
    }

    @Override
    public String location() {
        return kms.location();
    }

    @Override
    public byte[] encrypt(SecretBytes key, String context) {
        return kms.wrap(key, context);
    }

    @Override
    public Release release(byte[] ciphertext, String context, EvidenceSource source, boolean check) {
        Recipient recipient = new Recipient(engines);
        // KMS has no nonce: an old document only gets an answer for its old key.
        byte[] document =
                source.make(Hashes.sha256(ciphertext), recipient.publicKey()).statement();
        NitroDocument own = new NitroDocument(document);
        if (own.isDebug()) {
            throw Fault.DEVICE_ERROR.because(
                    "this enclave runs in debug mode, which proves nothing: start it without --debug-mode and --attach-console");
        }
        KmsClient.Reply reply = kms.call(
                "Decrypt",
                Map.of(
                        "CiphertextBlob",
                        KmsClient.base64(ciphertext),
                        "Recipient",
                        Map.of(
                                "KeyEncryptionAlgorithm",
                                "RSAES_OAEP_SHA_256",
                                "AttestationDocument",
                                KmsClient.base64(document))),
                context);
        if (!reply.values().getOrDefault("/Plaintext", "").isEmpty()) {
            throw Fault.DEVICE_ERROR.because(
                    reply.server()
                            + " ignored the evidence and answered with the key in the clear: check the seal's address, and rotate the root key");
        }
        return new Release(
                Optional.of(recipient.openCms(reply.bytes("/CiphertextForRecipient"))),
                !own.root().equals(NitroDocument.AWS_ROOT),
                kms.expiry());
    }

    @Override
    public void requireEvidenceIsNeeded(byte[] ciphertext, String context) {
        try {
            kms.unwrap(ciphertext, context).close();
        } catch (HsmException e) {
            if (ForeignError.reports(e, "AccessDeniedException")) {
                return;
            }
            throw e;
        }
        throw Fault.ACTION_PROHIBITED.because(location()
                + " also decrypts without evidence: give it the policy in deploy/attested, which denies that");
    }

    @Override
    public List<String> warnings() {
        return kms.warnings();
    }
}
