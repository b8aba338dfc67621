// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loader;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.UnpackedFiles;

/**
 * Finds or starts the JVM's one copy of the third-party libraries. Their native code cannot be unloaded, so a copy for each
 * deployment would leak. And two copies of SQLite in one process would not see each other's file locks.
 */
final class Libraries {
    private static final String LOADER_JAR = "loader.jar";

    /** From this version of Java on, they are in java.base. */
    private static final int FIRST_WITH_CURVES = 22;

    private Libraries() {}

    /** The class loader of {@code jars}. */
    static ClassLoader shared(List<Jar> jars) throws IOException {
        if (ModuleLayer.boot().findModule("java.sql").isEmpty()) {
            throw Fault.GENERAL_ERROR.because(
                    "this JVM runs without the module java.sql: start it with --add-modules=java.sql,"
                            + " or -J--add-modules=java.sql if it is keytool or jarsigner");
        }
        if (Runtime.version().feature() < FIRST_WITH_CURVES
                && ModuleLayer.boot().findModule("jdk.crypto.ec").isEmpty()) {
            throw Fault.GENERAL_ERROR.because(
                    "this JVM runs without the module jdk.crypto.ec, which has Java's elliptic"
                            + " curves: give jlink --add-modules jdk.crypto.ec");
        }
        List<String> versions = jars.stream().map(Jar::name).sorted().toList();
        String name = "ferrohsm-libraries-" + Integer.toHexString(versions.hashCode());
        // Other applications have their own copy of this class, but the same interned string.
        synchronized (name.intern()) {
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals(name)) {
                    return thread.getContextClassLoader();
                }
            }
            return start(name, jars);
        }
    }

    /** Works on copies, because the application's jars may be replaced. Each version is unpacked once. */
    private static ClassLoader start(String name, List<Jar> jars) throws IOException {
        try (UnpackedFiles files = UnpackedFiles.kept()) {
            List<URL> copies = new ArrayList<>();
            for (Jar jar : jars) {
                copies.add(files.copy(jar.name(), jar::open).toUri().toURL());
            }
            return (ClassLoader) loaderClass(files)
                    .getMethod("start", String.class, List.class)
                    .invoke(null, name, copies);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof InterruptedException) {
                Thread.currentThread().interrupt();
                throw Fault.FUNCTION_CANCELED.because("interrupted while loading FerroHSM's libraries", e);
            }
            throw Fault.GENERAL_ERROR.because(why(e), e);
        }
    }

    private static String why(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        // The driver reports every failure to unpack or to link its library as a library that was not found.
        boolean isNative = cause instanceof UnsatisfiedLinkError
                || cause.getClass().getSimpleName().equals("NativeLibraryNotFoundException");
        if (!isNative) {
            return "cannot start FerroHSM's libraries: " + cause;
        }
        String folder =
                System.getProperty(String.join(".", "org", "sqlite", "tmpdir"), System.getProperty("java.io.tmpdir"));
        return "cannot load SQLite's native library from " + folder
                + ". If that folder is full or mounted noexec, name another with -Djava.io.tmpdir=FOLDER,"
                + " or set mode = daemon";
    }

    /**
     * A copy of {@link LibraryLoader} with no reference to the application. That takes two steps: a first copy hides the
     * application's protection domains, but its class loader is still of a class of the application.
     */
    private static Class<?> loaderClass(UnpackedFiles files) throws IOException, ReflectiveOperationException {
        byte[] code = Jar.read(Objects.requireNonNull(Libraries.class.getResource("LibraryLoader.class")));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(content)) {
            ZipEntry entry = new ZipEntry(LibraryLoader.class.getName().replace('.', '/') + ".class");
            // With the present time, each run would keep a jar of its own.
            entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
            zip.putNextEntry(entry);
            zip.write(code);
        }
        Path jar = files.copy(LOADER_JAR, content.toByteArray());
        return (Class<?>) new Detached()
                .define(code)
                .getMethod("copyFrom", URL.class)
                .invoke(null, jar.toUri().toURL());
    }

    /** Defines a class whose protection domain refers to no class loader. */
    private static final class Detached extends ClassLoader {
        Detached() {
            super(null);
        }

        Class<?> define(byte[] code) {
            CodeSource source = Libraries.class.getProtectionDomain().getCodeSource();
            return defineClass(null, code, 0, code.length, new ProtectionDomain(source, null, null, null));
        }
    }
}
