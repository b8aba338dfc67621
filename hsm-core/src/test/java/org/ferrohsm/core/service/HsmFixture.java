// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.LongSupplier;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;

/** A runtime over a store in a folder, with cheap PIN hashing, and the things that most tests begin with. */
final class HsmFixture implements AutoCloseable {
    static final String SO_PIN = "so-1234";
    static final String PIN = "user-1234";
    static final byte[] P256 = {0x06, 0x08, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x03, 0x01, 0x07};

    final HsmRuntime hsm;
    final Application application;

    HsmFixture(Path folder) {
        this(folder, Map.of());
    }

    HsmFixture(Path folder, Map<String, String> settings) {
        this(folder, settings, Clock.systemUTC(), System::nanoTime);
    }

    /** With a clock and a count of nanoseconds that a test sets. */
    HsmFixture(Path folder, Map<String, String> settings, Clock clock, LongSupplier nanos) {
        String store = settings.getOrDefault("store", "sqlite:" + folder.resolve("store.db"));
        Map<String, String> environment = Map.of("HOME", folder.toString(), "FERROHSM_STORE", store);
        hsm = HsmRuntime.open(TestTokens.withCheapPins(HsmConfig.load(environment, settings)), clock, nanos);
        application = hsm.newApplication("test");
    }

    /** A new token with both PINs set; gives its slot. */
    long newToken(String label) {
        return newToken(label, Profile.DEFAULT);
    }

    /** The same, under another security profile. */
    long newToken(String label, Profile profile) {
        return TestTokens.create(hsm, application, label, profile, SO_PIN, PIN);
    }

    Session open(long slot) {
        return hsm.sessions().open(application, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
    }

    Session login(long slot) {
        Session session = open(slot);
        hsm.sessions().login(session, Cku.CKU_USER, pin(PIN));
        return session;
    }

    KeyPairHandles ecPair(Session session, String label, boolean onToken) {
        return hsm.keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        Template.builder()
                                .put(Cka.CKA_EC_PARAMS, P256)
                                .put(Cka.CKA_TOKEN, onToken)
                                .put(Cka.CKA_LABEL, label)
                                .build(),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, onToken)
                                .put(Cka.CKA_LABEL, label)
                                .build());
    }

    /** An AES key of so many bytes. */
    long aesKey(Session session, int bytes, Template.Builder template) {
        return hsm.keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        template.put(Cka.CKA_VALUE_LEN, bytes).build());
    }

    /** An AES key that wraps and unwraps, and nothing else. */
    long wrappingKey(Session session) {
        return aesKey(
                session,
                32,
                Template.builder()
                        .put(Cka.CKA_WRAP, true)
                        .put(Cka.CKA_UNWRAP, true)
                        .put(Cka.CKA_ENCRYPT, false)
                        .put(Cka.CKA_DECRYPT, false));
    }

    long only(Session session, long objectClass, String label) {
        long[] found = hsm.objects()
                .search(
                        session,
                        Template.builder()
                                .put(Cka.CKA_CLASS, objectClass)
                                .put(Cka.CKA_LABEL, label)
                                .build());
        if (found.length != 1) {
            throw new AssertionError(found.length + " objects called " + label);
        }
        return found[0];
    }

    static SecretBytes pin(String text) {
        return TestTokens.pin(text);
    }

    @Override
    public void close() {
        hsm.close();
    }
}
