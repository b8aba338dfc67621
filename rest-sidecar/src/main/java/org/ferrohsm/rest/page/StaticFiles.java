// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** A fixed list of files, so that no request can name another. */
public final class StaticFiles {
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private StaticFiles() {}

    public static void addTo(Router router) {
        add(router, "/", "index.html", "text/html");
        add(router, "/openapi.yaml", "openapi.yaml", "application/yaml");
        add(router, "/ui/style.css", "style.css", "text/css");
        add(router, "/ui/icon.svg", "icon.svg", "image/svg+xml");
        for (String script : List.of("app", "api", "dom", "requests", "passkey", "keys", "audit", "status")) {
            add(router, "/ui/" + script + ".js", script + ".js", "text/javascript");
        }
    }

    private static void add(Router router, String path, String file, String type) {
        try (InputStream in = Objects.requireNonNull(StaticFiles.class.getResourceAsStream(file), file)) {
            byte[] content = in.readAllBytes();
            router.publish(
                    path,
                    call -> Reply.of(type + "; charset=utf-8", content)
                            .header("Content-Security-Policy", POLICY)
                            .header("Referrer-Policy", "no-referrer")
                            .header("Cross-Origin-Opener-Policy", "same-origin"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
