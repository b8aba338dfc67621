// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.concurrent.Semaphore;

/**
 * Replaces the JDK's random numbers with ones that throw an exception, in each thread whose name is that of a file in a folder.
 * The process needs {@link #JVM_OPTION}.
 */
final class PlantedBug extends SecureRandomSpi {
    static final String JVM_OPTION = "--add-opens=java.base/java.security=ALL-UNNAMED";
    static final String SECRET = "pin-4711";

    private static final long serialVersionUID = 1L;

    /** Has a permit for each exception. */
    final Semaphore thrown = new Semaphore(0);

    private final SecureRandom real = new SecureRandom();
    private final String folder;

    private PlantedBug(String folder) {
        this.folder = folder;
    }

    static PlantedBug in(String folder) throws ReflectiveOperationException {
        PlantedBug bug = new PlantedBug(folder);
        Provider sun = Security.getProvider("SUN");
        Method put = Provider.class.getDeclaredMethod("putService", Provider.Service.class);
        put.setAccessible(true);
        put.invoke(sun, new Provider.Service(sun, "SecureRandom", "NativePRNGNonBlocking", "planted", null, null) {
            @Override
            public Object newInstance(Object parameter) {
                return bug;
            }
        });
        return bug;
    }

    @Override
    protected void engineNextBytes(byte[] bytes) {
        if (Files.exists(Path.of(folder, Thread.currentThread().getName()))) {
            thrown.release();
            throw new NumberFormatException(SECRET);
        }
        real.nextBytes(bytes);
    }

    @Override
    protected void engineSetSeed(byte[] seed) {
        real.setSeed(seed);
    }

    @Override
    protected byte[] engineGenerateSeed(int length) {
        return real.generateSeed(length);
    }
}
