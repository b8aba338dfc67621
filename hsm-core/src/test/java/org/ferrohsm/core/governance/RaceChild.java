// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;

/**
 * A process whose threads, for each line that it reads, all sign that line at once with one governed key. It answers with how
 * many of them got a signature, and ends with its input.
 */
final class RaceChild {
    static final int THREADS = 8;
    static final String KEY = "signing";

    private RaceChild() {}

    /** Argument: the folder. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(THREADS);
        try (HsmFixture fixture = new HsmFixture(Path.of(arguments[0]));
                BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, US_ASCII))) {
            List<Session> sessions = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                sessions.add(i == 0 ? fixture.login(0) : fixture.open(0));
            }
            tell(0);
            for (String data = lines.readLine(); data != null; data = lines.readLine()) {
                tell(race(fixture, sessions, pool, data));
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static int race(HsmFixture fixture, List<Session> sessions, ExecutorService pool, String data)
            throws InterruptedException, ExecutionException {
        List<Callable<Boolean>> attempts = new ArrayList<>();
        sessions.forEach(session -> attempts.add(() -> signs(fixture, session, data)));
        int signatures = 0;
        for (Future<Boolean> attempt : pool.invokeAll(attempts)) {
            signatures += attempt.get() ? 1 : 0;
        }
        return signatures;
    }

    private static boolean signs(HsmFixture fixture, Session session, String data) {
        try {
            GovernedToken.sign(fixture, session, fixture.only(session, Cko.CKO_PRIVATE_KEY, KEY), data);
            return true;
        } catch (HsmException e) {
            if (e.fault() != Fault.FUNCTION_REJECTED) {
                throw e;
            }
            return false;
        }
    }

    @SuppressWarnings("SystemOut")
    private static void tell(int signatures) {
        System.out.print(signatures + "\n");
        System.out.flush();
    }
}
