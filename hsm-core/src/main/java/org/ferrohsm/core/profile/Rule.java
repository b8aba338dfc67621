// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import static org.ferrohsm.core.profile.Profile.DEFAULT;
import static org.ferrohsm.core.profile.Profile.STRICT;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * What a profile forbids beyond the specification, each rule with the attack that it answers (docs/reference/profiles.md). The
 * profile {@link Profile#COMPAT} has none of them.
 */
public enum Rule {
    /** T5, T7: a sensitive secret key that wraps or unwraps does nothing else, so that no other use opens or makes what it wraps. */
    TRANSPORT_APART(DEFAULT, STRICT),
    /** T5: a use that moves plaintext or keys is given up for good, never gained after the key was made. */
    USES_NOT_GAINED(DEFAULT, STRICT),
    /** T6: an unwrapped key is sensitive, as is what is put together from a sensitive one. */
    STAYS_SENSITIVE(DEFAULT, STRICT),
    /** T8: an unwrapped key does not wrap: the same wrapped key could be unwrapped again to decrypt. */
    UNWRAPPED_DOES_NOT_WRAP(DEFAULT, STRICT),
    /** T8: a key that wraps is not wrapped, or it could come back to decrypt. */
    TRANSPORT_STAYS(DEFAULT, STRICT),
    /** T9: no key is wrapped by a weaker one. */
    WRAPPING_KEY_STRONG(DEFAULT, STRICT),
    /** T10: a sensitive key is wrapped by a key that nobody outside can know, or that the SO trusts. */
    WRAPPING_KEY_UNKNOWN(DEFAULT, STRICT),
    /** T11, T12: keys are wrapped by mechanisms that protect their integrity. */
    WRAPPING_MECHANISMS(DEFAULT, STRICT),
    /** T15: a GCM tag has 96 bits at least. */
    LONG_TAGS(DEFAULT, STRICT),
    /** T15: a key value protects one message with a nonce, whatever copy of the key, session or function it comes by. */
    IV_ONCE(DEFAULT, STRICT),
    /** T17: a MAC has 8 bytes at least. */
    LONG_MACS(DEFAULT, STRICT),
    /** T18: no key is made of so little of another that it can be guessed. */
    NO_TRUNCATION(DEFAULT, STRICT),
    /** T19: an RSA, DSA or DH key has 2048 bits at least, an RSA exponent is 65537 at least, and a curve is not weak. */
    STRONG_KEYS(DEFAULT, STRICT),
    /** T11: mechanisms that are kept for old programs alone. */
    NO_LEGACY(DEFAULT, STRICT),
    /** A key protects nothing before its CKA_START_DATE or after its CKA_END_DATE, and opens nothing before the first. */
    DATES(DEFAULT, STRICT),
    /** T5: one role for each key. */
    ONE_ROLE(STRICT),
    /** T10: only keys that the SO trusts wrap. */
    TRUSTED_WRAPS(STRICT),
    /** T12: no decryption by PKCS#1 v1.5. */
    NO_PKCS1_DECRYPTION(STRICT),
    /** T15: the token makes the IVs of GCM. */
    TOKEN_MAKES_IVS(STRICT),
    /** T19: approved mechanisms alone. */
    APPROVED(STRICT),
    /** A sensitive secret key has one purpose all its life, whichever copy or wrapped form of it is used. */
    ONE_PURPOSE(DEFAULT, STRICT),
    /** A key leaves only in a form that comes back as what it was, with what binds it. */
    COMES_BACK_ALIKE(DEFAULT, STRICT),
    /** What a sensitive key is wrapped in can be opened in one way alone. */
    ONE_WAY_IN(DEFAULT, STRICT),
    /** A secret or private key that needs a login needs it in all its copies. */
    STAYS_PRIVATE(DEFAULT, STRICT),
    /** T18: nothing is cut from, joined to or mixed into a value that cannot be read, but by a one-way function. */
    ONE_WAY_ALONE(DEFAULT, STRICT),
    /** What a key says of the keys that are derived from it holds for all of them, whichever of several sources it is. */
    SOURCES_BIND(DEFAULT, STRICT),
    /** No key is held for a client to fetch. */
    NO_HELD_KEYS(STRICT);

    /** Unmodifiable, which its type does not say. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Profile> profiles;

    Rule(Profile first, Profile... more) {
        this.profiles = Collections.unmodifiableSet(EnumSet.of(first, more));
    }

    /** The profiles that have the rule. */
    public Set<Profile> profiles() {
        return profiles;
    }
}
