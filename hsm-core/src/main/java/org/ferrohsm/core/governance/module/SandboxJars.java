// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.UnpackedFiles;

/**
 * Finds the class path of the sandbox process. Plain jars are used where they are, and jars that are nested in another
 * jar are copied to temporary files.
 */
final class SandboxJars implements AutoCloseable {
    /** The class loader of ferrohsm-embedded provides each nested jar as a resource: this prefix and the jar's index. */
    private static final String NESTED = "META-INF/ferrohsm/sandbox/";

    /** One class from each jar, by which the jar is located. These classes are not loaded in this process. */
    private static final List<String> CLASSES = List.of(
            "org/ferrohsm/sandbox/Main.class", "run/endive/runtime/Instance.class", "run/endive/wasm/Parser.class");

    private final ClassLoader loader = SandboxJars.class.getClassLoader();
    private final Set<Path> entries = new LinkedHashSet<>();
    private final UnpackedFiles copies = UnpackedFiles.temporary();

    private SandboxJars() {}

    static SandboxJars find() {
        SandboxJars jars = new SandboxJars();
        try {
            for (int i = 0; i < CLASSES.size(); i++) {
                try (InputStream nested = jars.loader.getResourceAsStream(NESTED + i)) {
                    jars.entries.add(
                            nested == null
                                    ? jars.location(CLASSES.get(i))
                                    : jars.copies.copy("sandbox-" + i + ".jar", nested.readAllBytes()));
                }
            }
            return jars;
        } catch (IOException e) {
            jars.close();
            throw Fault.DEVICE_ERROR.because(
                    "cannot prepare the process for the policy's modules (" + e.getMessage()
                            + "): check that FerroHSM's jars are intact and java.io.tmpdir is writable, or use a daemon",
                    e);
        }
    }

    private Path location(String resource) throws IOException {
        String url = String.valueOf(loader.getResource(resource));
        String file = url.replaceFirst("^jar:", "").replaceFirst("!?/" + Pattern.quote(resource) + "$", "");
        if (!file.startsWith("file:") || file.contains("!/")) {
            throw new IOException(resource + " is not in a plain jar");
        }
        try {
            return Path.of(new URI(file));
        } catch (URISyntaxException e) {
            // Some class loaders do not escape the spaces in a path.
            return Path.of(file.substring("file:".length()));
        }
    }

    String classPath() {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Deletes the temporary copies. That is safe once the process has answered, because it then has them open. */
    @Override
    public void close() {
        copies.close();
    }
}
