// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.SealKey;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;

/** Wraps the seal key under random bytes that systemd hands to the service (systemd.exec(5), "Credentials"). */
final class CredentialProvider implements SealProvider {
    private final Path file;
    private final SecureRandom random;

    CredentialProvider(SealConfig config, String folder, SecureRandom random) {
        config.allowOnly("name");
        String name = config.has("name") ? config.matching("name", "\\w[\\w.-]*", "a file name") : "ferrohsm.seal";
        if (folder.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("this process has no credentials: add LoadCredentialEncrypted=" + name
                    + " to the daemon's unit, or set seal.credentials.folder");
        }
        this.file = Path.of(folder, name);
        this.random = random;
    }

    @Override
    public String location() {
        return file.toString();
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        try (SecretBytes wrapping = wrappingKey(context)) {
            return key.use(bytes -> Envelope.seal(wrapping, new byte[0], bytes, random));
        }
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        try (SecretBytes wrapping = wrappingKey(context)) {
            return SecretBytes.adopt(Envelope.tryOpen(wrapping, new byte[0], wrapped)
                    .orElseThrow(() -> Fault.DEVICE_ERROR.because(
                            "the credential " + file + " is not the one that the seal was made with")));
        }
    }

    private SecretBytes wrappingKey(String context) {
        try (SecretBytes credential = SecretBytes.adopt(SmallText.bytes(file))) {
            if (credential.matches(
                    SecretBytes.adopt(SealProviders.NO_CREDENTIAL.getBytes(StandardCharsets.US_ASCII)))) {
                throw Fault.DEVICE_ERROR.because("systemd could not read or decrypt the credential when the daemon"
                        + " started, as after a new machine id or TPM (see `journalctl -u ferrohsm-credential`):"
                        + " run `ferrohsm server init --safe FOLDER`");
            }
            if (credential.length() < SealKey.LENGTH) {
                throw Fault.ARGUMENTS_BAD.because("the credential " + file + " must have at least 32 random bytes");
            }
            return Hkdf.key(
                    credential,
                    Binding.of("ferrohsm seal credential").with(context.getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because(
                    "cannot read the credential " + file + ": check LoadCredentialEncrypted= in the daemon's unit", e);
        }
    }
}
