// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.charset.StandardCharsets;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.primitive.PinCost;

/** Tokens for the tests of all modules. */
public final class TestTokens {
    private TestTokens() {}

    /**
     * Makes the PINs that are set under this configuration take no time to hash. Their cost is stored with them, so logins are as quick
     * in any process.
     */
    public static HsmConfig withCheapPins(HsmConfig config) {
        return config.withPinCost(PinCost.CHEAPEST);
    }

    /** Returns a configuration with cheap PINs, whose runtime has these surroundings in place of the machine's. */
    public static HsmConfig simulated(HsmConfig config, Surroundings surroundings) {
        return withCheapPins(config).withSurroundings(surroundings);
    }

    /** Opens a store just to {@linkplain #create(HsmRuntime, Application, String, Profile, String, String) create} a token with cheap PINs. */
    public static long create(HsmConfig config, String label, Profile profile, String soPin, String userPin) {
        try (HsmRuntime hsm = HsmRuntime.open(withCheapPins(config))) {
            return create(hsm, hsm.newApplication("test"), label, profile, soPin, userPin);
        }
    }

    /** Initialises the token in the free slot, sets both PINs, and returns the slot. */
    public static long create(
            HsmRuntime hsm, Application application, String label, Profile profile, String soPin, String userPin) {
        long[] slots = hsm.slots().slotIds(false);
        long slot = slots[slots.length - 1];
        hsm.slots().initToken(application, slot, pin(soPin), label, profile);
        Session session = hsm.sessions().open(application, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(session, Cku.CKU_SO, pin(soPin));
        hsm.sessions().initPin(session, pin(userPin));
        hsm.sessions().close(session);
        return slot;
    }

    public static SecretBytes pin(String text) {
        return SecretBytes.adopt(text.getBytes(StandardCharsets.UTF_8));
    }
}
