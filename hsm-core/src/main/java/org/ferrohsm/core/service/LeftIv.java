// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.GcmIv;
import org.ferrohsm.core.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * An encryption by CKM_AES_GCM whose program leaves the IV to the token.
 *
 * @param given the parameters of the program
 * @param message what they ask for: a message whose IV the token makes
 * @param appended whether the IV goes behind the ciphertext and its tag, not over the program's zeros
 */
record LeftIv(GcmParameters given, MessageParameters message, boolean appended) {
    /** What a Luna HSM makes where a program gives none. */
    private static final int LONG_IV = 16;

    /**
     * What a call asks for; null if its program brings the IV.
     *
     * @param place whether an IV that is made can be written over the program's zeros
     */
    static @Nullable LeftIv of(Session session, MechanismCall call, boolean place) {
        GcmIv goes = session.access().rules().leftIv(call, place);
        if (goes == null || !(call.parameters() instanceof GcmParameters given)) {
            return null;
        }
        int length = given.iv().length == 0 ? LONG_IV : given.iv().length;
        MessageParameters message =
                new MessageParameters(new byte[length], 0, Ckg.CKG_GENERATE, new byte[0], given.tagBits(), -1);
        return new LeftIv(given, message, goes == GcmIv.APPENDED);
    }
}
