// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * A PIN as somebody gave it: {@code PIN}, or {@code alice:PIN} of who has one by name. Its digests tell the same person and
 * the same PIN again after the PIN itself has been wiped; their key is this process's alone.
 */
final class GivenPin implements AutoCloseable {
    private static final String HMAC = "HmacSHA256";
    private static final SecretKeySpec KEY = new SecretKeySpec(randomBytes(), HMAC);
    private static final int LONGEST_NAME = 64;

    private final SecretBytes pin;
    private final String person;
    private final String digest;
    private final boolean named;

    private GivenPin(byte[] text) {
        int name = nameLength(text);
        this.named = name > 0;
        this.person = digest(text, name);
        this.digest = digest(text, text.length);
        this.pin = SecretBytes.adopt(text);
    }

    /** Takes {@code characters} over and wipes them. */
    static GivenPin of(char[] characters) {
        return new GivenPin(Pins.utf8(characters));
    }

    /** Takes over the UTF-8 of a PIN. */
    static GivenPin of(byte[] text) {
        return new GivenPin(text);
    }

    SecretBytes pin() {
        return pin;
    }

    /** Whose PIN it is said to be: equal for all who give no name. */
    String person() {
        return person;
    }

    /** Equal for the same PIN of the same person. */
    String digest() {
        return digest;
    }

    /** Whether a user name precedes the PIN. */
    boolean isNamed() {
        return named;
    }

    @Override
    public void close() {
        pin.close();
    }

    /** Length of the name before a colon, by the letters that names have; 0 if there is none. */
    private static int nameLength(byte[] text) {
        int length = 0;
        while (length < text.length && length <= LONGEST_NAME && isOfName(text[length])) {
            length++;
        }
        return length <= LONGEST_NAME && length < text.length && text[length] == ':' ? length : 0;
    }

    private static boolean isOfName(byte letter) {
        return (letter >= 'a' && letter <= 'z')
                || (letter >= '0' && letter <= '9')
                || letter == '.'
                || letter == '-'
                || letter == '_';
    }

    /** The platform's HMAC computes it: this provider's takes no software key. */
    private static String digest(byte[] text, int length) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(KEY);
            mac.update(text, 0, length);
            return HexFormat.of().formatHex(mac.doFinal());
        } catch (GeneralSecurityException e) {
            throw new ProviderException("the platform has no " + HMAC, e);
        }
    }

    private static byte[] randomBytes() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
