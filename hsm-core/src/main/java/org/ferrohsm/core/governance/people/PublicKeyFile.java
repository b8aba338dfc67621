// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.PemBlock;

/**
 * Reads and writes the file with an approver's public key: the PEM file from {@code approver keygen}, or the file of a
 * passkey (docs/spec/approval.md).
 */
public final class PublicKeyFile {
    private static final Pattern PASSKEY =
            Pattern.compile("ferrohsm-passkey 1 (\\S+) (synced|device)\\s+(\\S+)\\s+(\\S[\\s\\S]*)");

    private PublicKeyFile() {}

    /**
     * Parses a file, and returns the key in the form that {@link Approver} stores.
     *
     * @throws HsmException DATA_INVALID if the file is damaged or has no such key
     */
    public static byte[] read(String text) {
        if (!text.contains("ferrohsm-passkey ")) {
            return ApproverKey.publicKey(text);
        }
        Matcher file = PASSKEY.matcher(
                text.replaceAll("(?m)^[\\h>]+", "").replaceAll("\\h", " ").strip());
        try {
            if (!file.matches()) {
                throw damaged();
            }
            Base64.Decoder base64 = Base64.getDecoder();
            byte[] key = new Passkey(
                            base64.decode(file.group(4).replaceAll("\\s", "")),
                            file.group(1),
                            base64.decode(file.group(3)),
                            file.group(2).equals("synced"))
                    .encode();
            return Passkey.decode(key).orElseThrow(PublicKeyFile::damaged).encode();
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
    }

    /** Formats an approver's key as a file that {@link #read} accepts. */
    public static String write(byte[] key) {
        Base64.Encoder base64 = Base64.getEncoder();
        return Passkey.decode(key)
                .map(passkey -> "ferrohsm-passkey 1 " + passkey.origin()
                        + (passkey.synced() ? " synced\n" : " device\n") + base64.encodeToString(passkey.id()) + "\n"
                        + base64.encodeToString(passkey.publicKey()) + "\n")
                .orElseGet(() -> PemBlock.write("PUBLIC KEY", ApproverKey.publicKeyInfo(key)));
    }

    private static HsmException damaged() {
        return Fault.DATA_INVALID.because(
                "the passkey file is damaged, or has other text around it: have the downloaded file sent as an attachment");
    }
}
