// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.jca.FerroHsmProvider;
import org.jspecify.annotations.Nullable;

/** The provider and its key store, which is loaded anew for each call. */
final class JavaDoor implements Door, AutoCloseable {
    private static final String GCM = "AES/GCM/NoPadding";
    private static final int IV = 12;

    /** What a program does between {@code load} and {@code store}. */
    interface Edit {
        void apply(KeyStore store) throws GeneralSecurityException;
    }

    private final FerroHsmProvider provider;
    private final Kind kind;

    JavaDoor(Node node, Kind kind) {
        this.kind = kind;
        provider =
                (FerroHsmProvider) new FerroHsmProvider().configure("mode = daemon\ndaemon.socket = " + node.socket());
    }

    private KeyStore load() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, Node.PIN.toCharArray());
        return store;
    }

    Answer edit(Edit edit) {
        return Answer.of(() -> {
            KeyStore store = load();
            edit.apply(store);
            store.store(null, null);
            return true;
        });
    }

    List<Certificate> chain(String alias) {
        Certificate[] chain = Node.unchecked(() -> chain(load(), alias));
        return chain == null ? List.of() : List.of(chain);
    }

    /** Only its entry has the chain of a key that is not active. */
    static Certificate @Nullable [] chain(KeyStore store, String alias) throws GeneralSecurityException {
        return store.getCertificate(alias) != null
                        && store.getEntry(alias, null) instanceof KeyStore.PrivateKeyEntry entry
                ? entry.getCertificateChain()
                : null;
    }

    @Override
    public String title() {
        return "Java";
    }

    @Override
    public Optional<byte[]> use(String name) {
        try {
            Key key = load().getKey(name, null);
            return key == null ? Optional.empty() : Optional.of(use(key));
        } catch (GeneralSecurityException | IOException | ProviderException e) {
            return Optional.empty();
        }
    }

    private byte[] use(Key key) throws GeneralSecurityException {
        if (key instanceof PrivateKey signing) {
            Signature signature = Signature.getInstance("SHA256withECDSA", provider);
            signature.initSign(signing);
            signature.update(Door.message());
            return signature.sign();
        }
        Cipher cipher = Cipher.getInstance(GCM, provider);
        cipher.init(Cipher.ENCRYPT_MODE, key);
        byte[] iv = cipher.getIV();
        byte[] encrypted = cipher.doFinal(Door.message());
        return ByteBuffer.allocate(IV + encrypted.length).put(iv).put(encrypted).array();
    }

    /** Java verifies without the token, so for a signature it is enough that the key has an entry. */
    @Override
    public boolean opens(Item key, long number, Receipt receipt) {
        return Answer.of(() -> {
                    KeyStore store = load();
                    String alias = Stream.of("/" + key.uid(), "/" + key.id(), "")
                            .map(suffix -> key.label() + suffix)
                            .filter(Collections.list(store.aliases())::contains)
                            .findFirst()
                            .orElseThrow();
                    Key found = Objects.requireNonNull(store.getKey(alias, null));
                    if (kind == Kind.EC) {
                        return found;
                    }
                    Cipher cipher = Cipher.getInstance(GCM, provider);
                    cipher.init(Cipher.DECRYPT_MODE, found, new GCMParameterSpec(128, receipt.result(), 0, IV));
                    return cipher.doFinal(receipt.result(), IV, receipt.result().length - IV);
                })
                .done();
    }

    @Override
    public void close() {
        provider.close();
    }
}
