// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Clock;
import java.util.function.Function;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;

/** A token in memory under rules that a test gives, and a program that is logged in. */
public final class MemoryToken implements AutoCloseable {
    private static final String PIN = "12345678";
    private static final long READ_WRITE = Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION;

    private final HsmRuntime hsm;
    private final Application program;

    public MemoryToken(Profile profile, Function<Profile, ProfileRules> policies) {
        HsmConfig config = HsmConfig.scratch();
        Clock clock = Clock.systemUTC();
        hsm = RuntimeOpener.open(
                config,
                StoreOpener.open(config, clock, System::nanoTime),
                config.unsealer(),
                clock,
                System::nanoTime,
                policies);
        program = hsm.newApplication("program");
        TestTokens.create(hsm, program, "target", profile, PIN, PIN);
        hsm.sessions().login(session(), Cku.CKU_USER, TestTokens.pin(PIN));
    }

    public HsmRuntime hsm() {
        return hsm;
    }

    /** A new session of the program. */
    public Session session() {
        return hsm.sessions().open(program, 0, READ_WRITE);
    }

    /** A session of the SO, beside the program. */
    public Session officer() {
        Session session = hsm.sessions().open(hsm.newApplication("officer"), 0, READ_WRITE);
        hsm.sessions().login(session, Cku.CKU_SO, TestTokens.pin(PIN));
        return session;
    }

    @Override
    public void close() {
        hsm.close();
    }
}
