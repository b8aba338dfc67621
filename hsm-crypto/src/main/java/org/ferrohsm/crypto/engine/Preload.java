// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.Mac;

/** Loads the JDK's cryptography on another core while the daemon opens its store, because a program is waiting for both. */
public final class Preload implements Runnable {
    private Preload() {}

    /** Returns at once. */
    public static void start() {
        Thread thread = new Thread(new Preload(), "preload");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    @SuppressWarnings("EmptyCatch")
    public void run() {
        try {
            new SecureRandom().nextBytes(new byte[1]);
            Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
            Mac.getInstance("HmacSHA256", "SunJCE");
        } catch (GeneralSecurityException e) {
            // Opening the store needs the same algorithms, and reports what is missing.
        }
    }
}
