// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;

/**
 * The message that an approver signs in order to sign in to the HTTP service. Its prefix keeps it from being mistaken
 * for a vote, and it includes the service's origin so that another server cannot relay it.
 */
public final class SignInMessage {
    private static final Pattern ADDRESS =
            Pattern.compile("(https?)://([a-z0-9._-]{1,253}|\\[[0-9a-f:.]{2,45}])(?::([0-9]{1,5}))?/?");

    private SignInMessage() {}

    /** Builds the message. A key file signs these bytes, and a passkey gets their SHA-256 as its challenge. */
    public static byte[] of(String origin, byte[] challenge) {
        byte[] start = ("ferrohsm-sign-in-v1\0" + origin(origin) + "\0").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(start.length + challenge.length)
                .put(start)
                .put(challenge)
                .array();
    }

    /**
     * Normalises a service's address to its web origin, as browsers write it: in lower case, and without the scheme's
     * default port.
     */
    public static String origin(String address) {
        Matcher parts = ADDRESS.matcher(address.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw Fault.ARGUMENTS_BAD.because("the service's address must look like https://HOST or https://HOST:PORT");
        }
        int usual = parts.group(1).equals("https") ? 443 : 80;
        int port = parts.group(3) == null ? usual : Integer.parseInt(parts.group(3));
        return parts.group(1) + "://" + parts.group(2) + (port == usual ? "" : ":" + port);
    }
}
