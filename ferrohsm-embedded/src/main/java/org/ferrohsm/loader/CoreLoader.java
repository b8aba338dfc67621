// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loader;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ferrohsm.client.Packaging;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * Loads the token model for one application. It takes the values and the client's interfaces from the application, and
 * everything else from the {@link Libraries}. It keeps no file open, so nobody has to close it.
 */
final class CoreLoader extends ClassLoader {
    /** The name of one of FerroHSM's classes in a class file. The sandbox runs in another process. */
    private static final Pattern OWN_CLASS =
            Pattern.compile("org/ferrohsm/(?!sandbox/)[a-z0-9/]+/[A-Z][\\w$]*+(?!\\.)");

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> entries = new ConcurrentHashMap<>();
    private final ClassLoader application;

    CoreLoader(List<Jar> jars, ClassLoader application, ClassLoader libraries) throws IOException {
        super("ferrohsm-core", libraries);
        this.application = application;
        List<Jar> sandbox = jars.stream().filter(Jar::isOfSandbox).toList();
        for (int i = 0; i < sandbox.size(); i++) {
            // The core writes them to files if a policy has a module.
            entries.put(
                    "META-INF/ferrohsm/sandbox/" + i, Jar.read(sandbox.get(i).location()));
        }
        for (Jar jar : jars.stream().filter(Jar::isOwn).toList()) {
            try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(jar.open()))) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    entries.put(entry.getName(), zip.readAllBytes());
                }
            }
        }
        if (isRepackaged()) {
            requireClasses();
        }
    }

    private static boolean isRepackaged() {
        return Objects.equals(
                CoreLoader.class.getProtectionDomain().getCodeSource(),
                Fault.class.getProtectionDomain().getCodeSource());
    }

    /** A build tool cannot see which classes the nested jars use. One that it has removed would be missed only in mid-call. */
    private void requireClasses() {
        entries.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(".class"))
                .flatMap(entry -> OWN_CLASS
                        .matcher(new String(entry.getValue(), ISO_8859_1))
                        .results())
                .map(match -> match.group() + ".class")
                .distinct()
                .filter(file -> !entries.containsKey(file) && application.getResource(file) == null)
                .findFirst()
                .ifPresent(file -> {
                    throw Fault.GENERAL_ERROR.because(Packaging.classMissing(file));
                });
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.ferrohsm.")) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            byte[] code = entries.get(name.replace('.', '/') + ".class");
            return code == null
                    ? application.loadClass(name)
                    : defineClass(name, code, 0, code.length, CoreLoader.class.getProtectionDomain());
        }
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        byte[] content = entries.get(name);
        return content == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(content);
    }
}
