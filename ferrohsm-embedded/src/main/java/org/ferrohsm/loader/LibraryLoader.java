// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loader;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.PrivilegedAction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Loads the third-party libraries, and runs the idle thread through which applications find them. Nothing here may refer to
 * the application that happened to come first, or it could never be unloaded. So {@link Libraries} runs copies of this
 * class, which must need nothing but the JDK.
 */
// Before Java 24, new class loaders and threads keep their callers' protection domains, up to a doPrivileged.
@SuppressWarnings("removal")
public final class LibraryLoader extends URLClassLoader {
    private static final int LONGEST_START_SECONDS = 120;

    static {
        registerAsParallelCapable();
    }

    private LibraryLoader(List<URL> jars) {
        super("ferrohsm-libraries", jars.toArray(URL[]::new), null);
    }

    /** This class, loaded from {@code jar} by a plain class loader of the JDK. */
    public static Class<?> copyFrom(URL jar) throws IOException, ClassNotFoundException {
        try (URLClassLoader loader = withoutCallers(() -> new URLClassLoader(new URL[] {jar}, null))) {
            return loader.loadClass(LibraryLoader.class.getName());
        }
    }

    /** Opens the jars and loads their native libraries. Only then does the thread get its {@code name}. */
    public static ClassLoader start(String name, List<URL> jars)
            throws InterruptedException, ExecutionException, TimeoutException {
        LibraryLoader loader = withoutCallers(() -> new LibraryLoader(jars));
        CompletableFuture<ClassLoader> ready = new CompletableFuture<>();
        Thread thread =
                withoutCallers(() -> new Thread(rootGroup(), () -> loader.run(ready), "ferrohsm-loading", 0, false));
        thread.setContextClassLoader(loader);
        thread.setDaemon(true);
        thread.start();
        ready.get(LONGEST_START_SECONDS, TimeUnit.SECONDS);
        thread.setName(name);
        return loader;
    }

    /** The platform's loader also finds the modules on the application's module path, which must stay hidden. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith("java.") || name.startsWith("javax.")
                ? getPlatformClassLoader().loadClass(name)
                : super.findClass(name);
    }

    private void run(CompletableFuture<ClassLoader> ready) {
        try {
            // Looking for what no jar has opens them all.
            findResource("none");
            libraryClass("org", "sqlite.SQLiteJDBCLoader")
                    .getMethod("initialize")
                    .invoke(null);
        } catch (ReflectiveOperationException | LinkageError e) {
            ready.completeExceptionally(e);
            return;
        }
        startAccp();
        ready.complete(this);
        new Semaphore(0).acquireUninterruptibly();
    }

    /** It reads resources from its jar, and starts threads that inherit from the current one. */
    @SuppressWarnings("EmptyCatch")
    private void startAccp() {
        try {
            Class<?> provider = libraryClass("com", "amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider");
            provider.getMethod("assertHealthy")
                    .invoke(provider.getField("INSTANCE").get(null));
        } catch (ReflectiveOperationException | LinkageError e) {
            // The token model will notice too, and use its other engines.
        }
    }

    /** The name is in two parts, because Shade would relocate it along with an application's own copy of the library. */
    private Class<?> libraryClass(String first, String rest) throws ClassNotFoundException {
        return loadClass(first + "." + rest);
    }

    private static <T> T withoutCallers(PrivilegedAction<T> action) {
        return java.security.AccessController.doPrivileged(action);
    }

    private static ThreadGroup rootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }
}
