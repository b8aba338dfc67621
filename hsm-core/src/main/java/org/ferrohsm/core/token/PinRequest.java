// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.PinKdf;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * A person's request for a PIN that the SO never learns: the hash of a random first PIN (docs/spec/people.md).
 *
 * @param hash in hexadecimal
 */
public record PinRequest(Holder holder, String hash) {
    private static final String HEADER = "ferrohsm-pin-request 1";
    private static final Pattern TEXT =
            Pattern.compile("\\s*" + HEADER + "\\s+(user|so) (\\S{1,64})\\s+([0-9a-f]{64})\\s*");
    private static final int PIN_BYTES = 16;
    private static final int FINGERPRINT_BYTES = 12;

    /** A first PIN. The SO sees its hash, so it must be beyond guessing. */
    public static String newPin(SecureRandom random) {
        byte[] bytes = new byte[PIN_BYTES];
        random.nextBytes(bytes);
        return inGroups(HexFormat.of().formatHex(bytes), "-");
    }

    /** The request for a PIN from {@link #newPin}. */
    public static PinRequest of(Holder holder, String pin) {
        try (SecretBytes secret = SecretBytes.adopt(pin.getBytes(StandardCharsets.US_ASCII))) {
            return new PinRequest(holder, HexFormat.of().formatHex(PinKdf.hashOfRandom(secret)));
        }
    }

    /** Fails with ARGUMENTS_BAD unless this is the {@link #text} of a request. */
    public static PinRequest parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "this is not a request for a PIN, or it is damaged: `ferrohsm user request` writes one");
        }
        return new PinRequest(
                Holder.named(parts.group(1).equals("so") ? Role.SO : Role.USER, parts.group(2)), parts.group(3));
    }

    public String text() {
        return HEADER + "\n" + (holder.role() == Role.SO ? "so " : "user ") + holder.name() + "\n" + hash + "\n";
    }

    /** What the person reads out to the approvers. */
    public String fingerprint() {
        byte[] digest = HostJce.sha256().digest(text().getBytes(StandardCharsets.US_ASCII));
        return inGroups(HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES), " ");
    }

    private static String inGroups(String digits, String separator) {
        return digits.replaceAll("(.{4})(?!$)", "$1" + separator);
    }
}
