// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads symbolic links for those who follow a path step by step. */
public final class Links {
    private Links() {}

    /**
     * What a link names, without following further links. Slashes after a name are removed, because with one the system follows a link
     * even when it is asked about the link itself.
     */
    public static Path target(Path link) throws IOException {
        Path target = link.resolveSibling(Files.readSymbolicLink(link));
        String text = target.toString();
        // A URI keeps the bytes of a name that is not text in this locale.
        return text.endsWith("/") || text.contains("//")
                ? Path.of(URI.create("file://" + target.toUri().getRawPath().replaceAll("/+", "/")))
                : target;
    }
}
