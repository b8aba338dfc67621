// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.CharBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/** Reads PKCS#12 files (RFC 7292). */
final class Pkcs12File {
    private static final int LAST_ASCII = 0x7e;

    private Pkcs12File() {}

    /** Takes something out of an open file. */
    interface Reader<T> {
        T read(KeyStore store, char[] passphrase) throws GeneralSecurityException;
    }

    /** One private key with its certificates. */
    static KeyFile read(byte[] content, String name, Supplier<SecretBytes> passphrase, @Nullable String entry) {
        return open(content, name, passphrase, (store, typed) -> {
            String alias = alias(store, name, entry);
            if (!(store.getKey(alias, typed) instanceof PrivateKey key)) {
                throw KeyFile.noKey(name);
            }
            return new KeyFile(SecretBytes.adopt(key.getEncoded()), chain(store, alias));
        });
    }

    static List<byte[]> chain(KeyStore store, String alias) throws GeneralSecurityException {
        List<byte[]> certificates = new ArrayList<>();
        for (Certificate certificate :
                Objects.requireNonNullElse(store.getCertificateChain(alias), new Certificate[0])) {
            certificates.add(certificate.getEncoded());
        }
        return List.copyOf(certificates);
    }

    /** Tries the empty passphrase first: many files have it, and there is no way to pass one as an option. */
    static <T> T open(byte[] content, String name, Supplier<SecretBytes> passphrase, Reader<T> reader) {
        try {
            return load(content, name, new char[0], reader);
        } catch (HsmException e) {
            if (e.fault() != Fault.PIN_INCORRECT) {
                throw e;
            }
        }
        char[] typed = Passphrase.characters(passphrase);
        try {
            return load(content, name, typed, reader);
        } finally {
            Arrays.fill(typed, '\0');
        }
    }

    private static <T> T load(byte[] content, String name, char[] passphrase, Reader<T> reader) {
        // Java 17 rejects every passphrase that is not ASCII.
        boolean isAscii = CharBuffer.wrap(passphrase).chars().allMatch(character -> character <= LAST_ASCII);
        try {
            KeyStore store = isAscii
                    ? KeyStore.getInstance("PKCS12")
                    : KeyStore.getInstance("PKCS12", new BouncyCastleProvider());
            store.load(new ByteArrayInputStream(content), passphrase);
            return reader.read(store, passphrase);
        } catch (UnrecoverableKeyException e) {
            throw Passphrase.wrong(name, e);
        } catch (IOException | GeneralSecurityException e) {
            // The attempt with the empty passphrase has already shown that the file is well-formed.
            throw !isAscii || e.getCause() instanceof UnrecoverableKeyException
                    ? Passphrase.wrong(name, e)
                    : Fault.WRAPPED_KEY_INVALID.because(name + " is damaged: " + e.getMessage(), e);
        }
    }

    private static String alias(KeyStore store, String name, @Nullable String wanted) throws GeneralSecurityException {
        List<String> keys = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                keys.add(alias);
            }
        }
        if (keys.isEmpty()) {
            throw KeyFile.noKey(name);
        }
        if (wanted == null && keys.size() == 1) {
            return keys.get(0);
        }
        return keys.stream()
                .filter(alias -> alias.equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.AMBIGUOUS, "choose a key with --entry; " + name + " has " + String.join(", ", keys)));
    }
}
