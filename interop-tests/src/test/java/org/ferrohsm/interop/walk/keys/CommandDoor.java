// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** {@code ferrohsm key sign}, {@code verify}, {@code encrypt} and {@code decrypt}. */
record CommandDoor(Node node, Kind kind) implements Door {
    private static final byte[] FIRST_LINE = "ferrohsm-file 1 aes-gcm\n".getBytes(UTF_8);

    @Override
    public String title() {
        return "the command";
    }

    @Override
    public Optional<byte[]> use(String name) {
        Path out = noFile();
        String verb = kind == Kind.EC ? "sign" : "encrypt";
        if (!node.asUser("key {} {} --in {} --out {}", verb, name, node.write("in", Door.message()), out)
                .done()) {
            return Optional.empty();
        }
        ByteBuffer file = ByteBuffer.wrap(Node.unchecked(() -> Files.readAllBytes(out)));
        byte[] result = new byte
                [kind == Kind.EC
                        ? file.remaining()
                        : file.position(new String(file.array(), UTF_8).indexOf('\n') + 1)
                                .getShort()];
        file.get(result);
        return Optional.of(result);
    }

    /** Gives the plain name, as a script would that was written before the key had versions. */
    @Override
    public boolean opens(Item key, long number, Receipt receipt) {
        Answer answer = kind == Kind.EC
                ? node.asUser(
                        "key verify {} --in {} --signature {}",
                        key.name(),
                        node.write("in", receipt.message()),
                        node.write("signature", receipt.result()))
                : node.asUser(
                        "key decrypt {} --in {} --out {}",
                        key.name(),
                        node.write("in", Node.unchecked(() -> emptyFile(receipt))),
                        noFile());
        return answer.done();
    }

    /** An encrypted file (docs/spec/file.md) whose file key is the receipt's message. */
    private static byte[] emptyFile(Receipt receipt) throws GeneralSecurityException {
        ByteBuffer file = ByteBuffer.allocate(FIRST_LINE.length + 2 + receipt.result().length + 16)
                .put(FIRST_LINE)
                .putShort((short) receipt.result().length)
                .put(receipt.result());
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(receipt.message(), "AES"),
                new GCMParameterSpec(128, ByteBuffer.allocate(12).putInt(1).array()));
        cipher.updateAAD(file.array(), 0, file.position());
        return file.put(cipher.doFinal()).array();
    }

    /** What {@code cert export} writes: one certificate, or none. */
    List<Certificate> certificate(String label) {
        return written(node.run("cert export {} --out {}", label, noFile()));
    }

    /** A certificate for one key of the token, signed by another. */
    Optional<Certificate> issue(String name, String issuer) {
        if (!node.asUser("cert request {} --subject CN=leaf --out {}", name, noFile())
                .done()) {
            return Optional.empty();
        }
        Path request = node.write("request", Node.unchecked(() -> Files.readAllBytes(node.file("out"))));
        return written(node.asUser("cert sign {} --request {} --days 1 --out {}", issuer, request, noFile())).stream()
                .findFirst();
    }

    private List<Certificate> written(Answer answer) {
        return answer.done() ? Authority.read(Node.unchecked(() -> Files.readAllBytes(node.file("out")))) : List.of();
    }

    private Path noFile() {
        Node.unchecked(() -> Files.deleteIfExists(node.file("out")));
        return node.file("out");
    }
}
