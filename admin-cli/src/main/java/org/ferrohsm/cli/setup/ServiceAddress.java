// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.net.URI;
import org.ferrohsm.cli.remote.ServiceClient;

/** The address of the HTTP service, as somebody types it. */
public final class ServiceAddress {
    private ServiceAddress() {}

    /** The {@code serve.listen} for an address. */
    public static String listener(URI url, int port) {
        return url.getScheme() + (isLocal(url) ? "://127.0.0.1:" : "://0.0.0.0:") + port;
    }

    static boolean isLocal(URI url) {
        return url.getHost().matches("localhost|127\\.0\\.0\\.1");
    }

    public static URI read(String text) {
        String whole = text.contains("://") ? text : "https://" + text;
        String origin = ServiceClient.originOf(whole);
        if (!whole.replaceFirst("/+$", "").equalsIgnoreCase(origin)) {
            throw wrong("the address can have no path: use " + origin);
        }
        // Browsers leave the usual port out, and a passkey is bound to their spelling.
        return URI.create(origin.replaceFirst("^(https://.*):443$", "$1"));
    }
}
