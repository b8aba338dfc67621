// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** A fixed list of files, so that no request can name another. */
public final class StaticFiles {
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private static final String SCRIPTS =
            "app api dom words session signin invitation passkey attestation requests request sitting job comparison filecheck filelist checksums match meaning mu policy people keys key audit status";

    private StaticFiles() {}

    public static void addTo(Router router) {
        add(router, "/", "index.html", "text/html");
        add(router, "/openapi.yaml", "openapi.yaml", "application/yaml");
        publish(
                router,
                "/openapi-3.1.yaml",
                "application/yaml",
                read("openapi.yaml")
                        .replace("openapi: 3.0.3", "openapi: 3.1.0")
                        .replace("format: byte", "format: byte, contentEncoding: base64"));
        read("problems.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .forEach(problem -> publish(router, "/problems/" + problem[0], "text/plain", problem[1] + "\n"));
        add(router, "/ui/style.css", "style.css", "text/css");
        add(router, "/ui/icon.svg", "icon.svg", "image/svg+xml");
        for (String script : SCRIPTS.split(" ", -1)) {
            add(router, "/ui/" + script + ".js", script + ".js", "text/javascript");
        }
    }

    private static void add(Router router, String path, String file, String type) {
        publish(router, path, type, read(file));
    }

    private static void publish(Router router, String path, String type, String text) {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        router.publish(
                path,
                call -> Reply.constant(type + "; charset=utf-8", content)
                        .header("Content-Security-Policy", POLICY)
                        .header("Referrer-Policy", "no-referrer")
                        .header("Cross-Origin-Opener-Policy", "same-origin"));
    }

    private static String read(String file) {
        try (InputStream in = Objects.requireNonNull(StaticFiles.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
