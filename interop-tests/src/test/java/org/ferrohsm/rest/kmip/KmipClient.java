// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.ferrohsm.rest.kmip.Item.bytes;
import static org.ferrohsm.rest.kmip.Item.enumeration;
import static org.ferrohsm.rest.kmip.Item.structure;
import static org.ferrohsm.rest.kmip.Item.text;
import static org.ferrohsm.rest.kmip.Messages.CBC;
import static org.ferrohsm.rest.kmip.Messages.id;
import static org.ferrohsm.rest.kmip.Messages.item;
import static org.ferrohsm.rest.kmip.Messages.named;
import static org.ferrohsm.rest.kmip.Messages.request;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.interop.walk.Node;

/** One connection of a KMIP client to 127.0.0.1. */
public final class KmipClient implements AutoCloseable {
    /** A failed operation. {@code reason} is the name of its Result Reason, such as ITEM_NOT_FOUND. */
    public static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public final String reason;

        private Refused(Item result) {
            super(result.get(Tag.RESULT_MESSAGE).asText());
            int code = result.get(Tag.RESULT_REASON).asEnumeration();
            reason = Stream.of(ResultReason.values())
                    .filter(each -> each.code == code)
                    .findFirst()
                    .orElseThrow()
                    .name();
        }
    }

    final SSLSocket socket;

    /** The messages have the version 1 and this. */
    int minor = Batch.NEWEST_MINOR;

    /** Further fields for their headers. */
    List<Item> header = List.of();

    public KmipClient(SSLContext identity, int port) {
        socket = (SSLSocket) Node.unchecked(() -> identity.getSocketFactory().createSocket("127.0.0.1", port));
        Node.unchecked(() -> {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(300_000);
            return socket;
        });
    }

    /** Enrols a new certificate for a client that exists. Its key is on P-256, since an RSA key would take seconds. */
    public static SSLContext enrol(Node node, String client) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();
        X500Principal name = new X500Principal("CN=" + client);
        X509Certificate own = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(Instant.EPOCH),
                                Date.from(Instant.parse("2090-01-01T00:00:00Z")),
                                name,
                                pair.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
        Path folder = Files.createTempDirectory(node.file(""), client).resolve("files");
        node.asOfficer(
                        "client kmip {} --pin-certificate {} --out {}",
                        client,
                        node.write(client + ".der", own.getEncoded()),
                        folder)
                .succeeded();

        char[] password = new char[0];
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, password);
        store.setKeyEntry("client", pair.getPrivate(), password, new X509Certificate[] {own});
        try (InputStream in = Files.newInputStream(folder.resolve("ca.pem"))) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Returns the id of a new AES-256 key. */
    public String create(String name) {
        return add(Messages.createAes(named(name)));
    }

    public String register(String name, byte[] aesKey) {
        return add(Messages.register(aesKey, named(name)));
    }

    public byte[] get(String id) {
        Item object = call(Operation.GET, id(id)).children.get(2);
        return object.get(Tag.KEY_BLOCK)
                .get(Tag.KEY_VALUE)
                .get(Tag.KEY_MATERIAL)
                .asBytes();
    }

    public List<String> locate(String name) {
        return locate(named(name));
    }

    /** Whether Locate has the key, when it is asked for the key's Name or, without one, for all keys. */
    public boolean finds(String id) {
        return locate(call(Operation.GET_ATTRIBUTES, id(id), text(Tag.ATTRIBUTE_NAME, "Name"))
                        .all(Tag.ATTRIBUTE)
                        .toArray(Item[]::new))
                .contains(id);
    }

    public State state(String id) {
        return Codes.stateOf(values(id, "State").get(0).asEnumeration()).orElseThrow();
    }

    public void rename(String id, String name) {
        call(values(id, "Name").isEmpty() ? Operation.ADD_ATTRIBUTE : Operation.MODIFY_ATTRIBUTE, id(id), named(name));
    }

    public void activate(String id) {
        call(Operation.ACTIVATE, id(id));
    }

    public void revoke(String id, boolean compromised) {
        call(
                Operation.REVOKE,
                id(id),
                structure(Tag.REVOCATION_REASON, enumeration(Tag.REVOCATION_REASON_CODE, compromised ? 2 : 1)));
    }

    public void destroy(String id) {
        call(Operation.DESTROY, id(id));
    }

    /** With AES-CBC and PKCS#5. */
    public byte[] encrypt(String id, byte[] iv, byte[] plaintext) {
        return call(Operation.ENCRYPT, id(id), CBC, bytes(Tag.DATA, plaintext), bytes(Tag.IV_COUNTER_NONCE, iv))
                .get(Tag.DATA)
                .asBytes();
    }

    public byte[] decrypt(String id, byte[] iv, byte[] ciphertext) {
        return call(Operation.DECRYPT, id(id), CBC, bytes(Tag.DATA, ciphertext), bytes(Tag.IV_COUNTER_NONCE, iv))
                .get(Tag.DATA)
                .asBytes();
    }

    String add(Item item) {
        return payloadOf(batch(item).get(0)).get(Tag.UNIQUE_IDENTIFIER).asText();
    }

    List<String> locate(Item... query) {
        return call(Operation.LOCATE, query).all(Tag.UNIQUE_IDENTIFIER).stream()
                .map(Item::asText)
                .toList();
    }

    /** The values of an object's attribute. */
    List<Item> values(String id, String name) {
        return call(Operation.GET_ATTRIBUTES, id(id), text(Tag.ATTRIBUTE_NAME, name)).all(Tag.ATTRIBUTE).stream()
                .map(each -> each.get(Tag.ATTRIBUTE_VALUE))
                .toList();
    }

    Item call(Operation operation, Item... payload) {
        return payloadOf(batch(item(operation, payload)).get(0));
    }

    List<Item> batch(Item... items) {
        Item response = exchange(request(minor, header, items));
        assertEquals(
                minor,
                response.get(Tag.RESPONSE_HEADER)
                        .get(Tag.PROTOCOL_VERSION)
                        .get(Tag.PROTOCOL_VERSION_MINOR)
                        .asInteger());
        return response.all(Tag.BATCH_ITEM);
    }

    Item exchange(byte[] message) {
        try {
            socket.getOutputStream().write(message);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            long head = in.readLong();
            byte[] rest = in.readNBytes((int) head);
            return Ttlv.decode(ByteBuffer.allocate(Long.BYTES + rest.length)
                    .putLong(head)
                    .put(rest)
                    .array());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Item payloadOf(Item result) {
        if (result.get(Tag.RESULT_STATUS).asEnumeration() != 0) {
            throw new Refused(result);
        }
        return result.get(Tag.RESPONSE_PAYLOAD);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
