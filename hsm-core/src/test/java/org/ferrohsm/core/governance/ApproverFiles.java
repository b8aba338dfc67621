// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.text.PemBlock;

/**
 * Makes an approver's key files as {@code approver keygen} does, but with one round of PBKDF2. The usual 600,000 would be most
 * of every vote's time.
 */
public final class ApproverFiles {
    private static final String ALGORITHM = "PBEWithHmacSHA256AndAES_256";
    /** The object identifier id-PBES2 of RFC 8018. */
    private static final byte[] PBES2 = HexFormat.of().parseHex("06092a864886f70d01050d");

    private ApproverFiles() {}

    /** Returns the texts of a new pair's files. The passphrase must be ASCII. */
    public static ApproverKey.Files generate(String passphrase) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519", "SunEC").generateKeyPair();
            SecretKey key = SecretKeyFactory.getInstance(ALGORITHM, "SunJCE")
                    .generateSecret(new PBEKeySpec(passphrase.toCharArray()));
            Cipher cipher = Cipher.getInstance(ALGORITHM, "SunJCE");
            cipher.init(Cipher.ENCRYPT_MODE, key, new PBEParameterSpec(new byte[16], 1));
            byte[] encrypted = Der.element(
                    Der.SEQUENCE,
                    Der.element(Der.SEQUENCE, PBES2, cipher.getParameters().getEncoded()),
                    Der.element(
                            Der.OCTET_STRING, cipher.doFinal(pair.getPrivate().getEncoded())));
            String open = PemBlock.write("PUBLIC KEY", pair.getPublic().getEncoded());
            return new ApproverKey.Files(PemBlock.write("ENCRYPTED PRIVATE KEY", encrypted) + open, open);
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Writes a new private key to {@code file}, and its public key to the same name with {@code .pub}. */
    public static void write(Path file, String passphrase) {
        ApproverKey.Files pair = generate(passphrase);
        try {
            Files.writeString(file, pair.secret());
            Files.writeString(Path.of(file + ".pub"), pair.open());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
