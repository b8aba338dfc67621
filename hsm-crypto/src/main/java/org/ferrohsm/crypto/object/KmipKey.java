// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;

/** The attributes of a key that a KMIP client has created (docs/spec/kmip.md). Only the token sets them, when it makes the key. */
public final class KmipKey {
    /** CKA_FERROHSM_KMIP_CLIENT: the client's name. */
    public static final long CLIENT = Cka.CKA_VENDOR_DEFINED | 0x46484d30L;

    /** CKA_FERROHSM_HELD: the key is held for that client, which can fetch its value. */
    public static final long HELD = Cka.CKA_VENDOR_DEFINED | 0x46484d31L;

    /** CKA_FERROHSM_KMIP_DETAILS: the name and the attributes that the client has given this version. */
    public static final long DETAILS = Cka.CKA_VENDOR_DEFINED | 0x46484d32L;

    /** CKA_FERROHSM_RESUMES_AS: the state that the key had when it was last suspended. */
    public static final long RESUMES_AS = Cka.CKA_VENDOR_DEFINED | 0x46484d33L;

    /** CKA_FERROHSM_LAST_FETCH, which is computed when it is read: the time in ISO 8601, a space, and the credential's id. */
    public static final long LAST_FETCH = Cka.CKA_VENDOR_DEFINED | 0x46484d34L;

    /** The value of {@link #LAST_FETCH}. */
    public record Fetch(Instant time, String credential) {
        public static Fetch of(AttributeValue value) {
            String[] parts = value.asText().split(" ", 2);
            return new Fetch(Instant.parse(parts[0]), parts[1]);
        }
    }

    private KmipKey() {}

    public static boolean is(AttributeSet key) {
        return key.contains(CLIENT);
    }

    public static boolean isHeld(AttributeSet key) {
        return key.contains(HELD);
    }

    /** Empty for other keys. */
    public static String client(AttributeSet key) {
        return new String(key.bytes(CLIENT), StandardCharsets.UTF_8);
    }

    /** What a new key of this client has. Without copies, no other object can share its class or its state. */
    public static AttributeSet marks(String client, boolean held) {
        AttributeSet.Builder marks =
                AttributeSet.builder().put(CLIENT, AttributeValue.of(client)).put(Cka.CKA_COPYABLE, false);
        if (held) {
            marks.put(HELD, true).put(Cka.CKA_ALWAYS_SENSITIVE, false).put(Cka.CKA_NEVER_EXTRACTABLE, false);
        }
        return marks.build();
    }

    /** The attributes that say whose key it is, and whether it is held. Empty for other keys. */
    public static AttributeSet ownership(AttributeSet key) {
        return is(key) ? marks(client(key), isHeld(key)) : AttributeSet.EMPTY;
    }

    /** Those of the {@code marks} that a public key gets. */
    public static AttributeSet ofPublicKey(AttributeSet marks) {
        return marks.without(HELD).without(Cka.CKA_ALWAYS_SENSITIVE).without(Cka.CKA_NEVER_EXTRACTABLE);
    }

    public static KeyState resumesAs(AttributeSet key) {
        AttributeValue state = key.get(RESUMES_AS);
        return state == null ? KeyState.ACTIVE : KeyState.stored(state.asText());
    }

    /** Whether the client has created or edited this version. It does not know one that a rotation has added. */
    public static boolean isKnownToClient(AttributeSet key) {
        return key.contains(DETAILS);
    }

    /** Whether the value may be a password: a client's Secret Data, or any key that it has registered. */
    public static boolean mayBePassword(AttributeSet key) {
        return isHeld(key)
                && key.number(Cka.CKA_CLASS, -1) == Cko.CKO_SECRET_KEY
                && (!key.flag(Cka.CKA_LOCAL) || key.number(Cka.CKA_KEY_TYPE, -1) == Ckk.CKK_GENERIC_SECRET);
    }
}
