// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.time.Clock;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.Defaults;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.ferrohsm.crypto.object.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one token, asked at each moment at which one of them has something to say. Every method throws HsmException
 * with the code that docs/reference/profiles.md gives.
 */
public final class ProfileRules {
    /** Ends the advice of a refusal that the profile compat would not make. */
    static final String OR_COMPAT = ", or a token with the profile compat";

    private final Profile profile;
    private final Set<Rule> rules;
    private final FirstUses firstUses;
    private final GcmIv gcmIv;
    private final boolean module;
    private final boolean softHsmDefaults;

    private ProfileRules(
            Profile profile,
            Set<Rule> rules,
            FirstUses firstUses,
            GcmIv gcmIv,
            boolean module,
            boolean softHsmDefaults) {
        this.profile = profile;
        this.rules = rules;
        this.firstUses = firstUses;
        this.gcmIv = gcmIv;
        this.module = module;
        this.softHsmDefaults = softHsmDefaults;
    }

    public Profile profile() {
        return profile;
    }

    /** The rules of a profile. */
    public static ProfileRules of(Profile profile) {
        Set<Rule> rules = EnumSet.noneOf(Rule.class);
        Arrays.stream(Rule.values())
                .filter(rule -> rule.profiles().contains(profile))
                .forEach(rules::add);
        return new ProfileRules(profile, rules, FirstUses.NONE, GcmIv.UNKNOWN, false, false);
    }

    /** The same rules, with what remembers the first uses of keys; without it each use is the first. */
    public ProfileRules remembering(FirstUses uses) {
        return new ProfileRules(profile, rules, uses, gcmIv, module, softHsmDefaults);
    }

    /** The same rules, for a use that may still be refused. They fix nothing about a stored key. */
    public ProfileRules preview() {
        return remembering(firstUses.preview());
    }

    /** The same rules, for an unwrapping whose approvers read what {@link #mayOpenTemporaryKey} has found. */
    public ProfileRules withAnyOpener() {
        return remembering(FirstUses.NONE);
    }

    /** The same rules, under which a wrap with OAEP does not fix the mechanism of its key pair. */
    public ProfileRules withoutNotingWraps() {
        return remembering(new FirstUses() {
            @Override
            public KeyPurpose purpose(HsmObject key, KeyPurpose wanted) {
                return firstUses.purpose(key, wanted);
            }

            @Override
            public long opener(HsmObject half, long wanted) {
                return firstUses.opener(half, wanted);
            }

            @Override
            public FirstUses preview() {
                return firstUses.preview();
            }
        });
    }

    /** Whether a use could open the temporary key of what CKM_RSA_AES_KEY_WRAP has wrapped for the pair. */
    public boolean mayOpenTemporaryKey(HsmObject key, long mechanism, long usage) {
        return OpeningRules.opensPart(preview(), key, mechanism, usage);
    }

    /** The uses that a key has now, and would lose for good by this one, because it is the first. */
    public Set<Long> lostBy(HsmObject key, long mechanism, long usage) {
        return PurposeRules.lostBy(preview(), key, mechanism, usage);
    }

    /** The same rules, with what becomes of IVs that programs leave to the token. */
    public ProfileRules with(GcmIv iv) {
        return new ProfileRules(profile, rules, firstUses, iv, module, softHsmDefaults);
    }

    /** The same rules, for a process that has the FIPS module as its engine or does not. */
    public ProfileRules withModule(boolean present) {
        return new ProfileRules(profile, rules, firstUses, gcmIv, present, softHsmDefaults);
    }

    /** The same rules, with SoftHSM2's defaults for new keys if the profile is compat. The others would refuse such keys. */
    public ProfileRules withSoftHsmDefaults(boolean wanted) {
        return new ProfileRules(profile, rules, firstUses, gcmIv, module, wanted && profile == Profile.COMPAT);
    }

    /** Whether the token does nothing outside the FIPS module. */
    boolean keepsToModule() {
        return module && has(Rule.APPROVED);
    }

    /** The same rules but for one. */
    ProfileRules without(Rule rule) {
        Set<Rule> fewer = EnumSet.copyOf(rules);
        fewer.remove(rule);
        return new ProfileRules(profile, fewer, firstUses, gcmIv, module, softHsmDefaults);
    }

    /** Whether a rule holds. */
    public boolean has(Rule rule) {
        return rules.contains(rule);
    }

    GcmIv gcmIv() {
        return gcmIv;
    }

    FirstUses firstUses() {
        return firstUses;
    }

    /** What new keys are whose template is silent. */
    public Defaults defaults() {
        return new Defaults(
                has(Rule.ONE_ROLE),
                has(Rule.ONE_PURPOSE),
                has(Rule.WRAPPING_KEY_UNKNOWN),
                has(Rule.STAYS_SENSITIVE),
                softHsmDefaults);
    }

    /** Whether this token serves a mechanism at all: MECHANISM_INVALID. */
    public void mechanism(Mechanism mechanism) {
        MechanismRules.served(this, mechanism);
    }

    /** Whether this token serves a mechanism at all. */
    public boolean serves(Mechanism mechanism) {
        return MechanismRules.serves(this, mechanism);
    }

    /**
     * A new object: TEMPLATE_INCONSISTENT, KEY_SIZE_RANGE.
     *
     * @param generatedBy CKM_* for a key that is generated here, else -1
     */
    public void made(Origin origin, long generatedBy, AttributeSet attributes) {
        KeyRules.made(this, origin, generatedBy, attributes);
    }

    /** A key that is to be held for a client: ACTION_PROHIBITED. */
    public void hold() {
        if (has(Rule.NO_HELD_KEYS)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the token's security profile hands out no keys: take the right \"fetch\" from the client, or use a token with the default profile");
        }
    }

    /** A key that derives another for each context: MECHANISM_INVALID. */
    public void deriveFromContext() {
        MechanismRules.deriveFromContext(this);
    }

    /** A key that is to be generated, or the public key of such a pair: MECHANISM_INVALID. */
    public void generate(Mechanism mechanism, Template template) {
        MechanismRules.generate(this, mechanism, template);
    }

    /** A key that has been unwrapped, whose size and curve its template did not tell: KEY_SIZE_RANGE, WRAPPED_KEY_INVALID. */
    public void strongEnough(AttributeSet unwrapped) {
        KeyStrength.require(this, Origin.UNWRAP, -1, unwrapped);
    }

    /** The smallest key of a mechanism that this token takes, in the mechanism's unit. */
    public long minKeySize(Mechanism mechanism) {
        return KeyStrength.minKeySize(this, mechanism);
    }

    public long maxKeySize(Mechanism mechanism) {
        return KeyStrength.maxKeySize(this, mechanism);
    }

    /** A change, or a copy's differences: ATTRIBUTE_READ_ONLY, TEMPLATE_INCONSISTENT. */
    public void changed(AttributeSet before, AttributeSet after) {
        KeyRules.changed(this, before, after);
    }

    /** What a caller asks for a key that is derived from these, with what they impose on it: TEMPLATE_INCONSISTENT. */
    public Template bound(List<HsmObject> sources, Template asked) {
        return SourceRules.bound(this, sources, asked);
    }

    /** What a caller asks for a key that may hold others whole, and then only derives unless the template says otherwise. */
    public Template joined(Flow flow, List<HsmObject> sources, Template asked) {
        return DerivationRules.joined(this, flow, sources, asked);
    }

    /**
     * A derivation, before it is done: MECHANISM_INVALID, MECHANISM_PARAM_INVALID, TEMPLATE_INCONSISTENT.
     *
     * @return the derived key's attributes, with what its sources say of the keys below it
     */
    public AttributeSet derive(
            MechanismCall call, Flow flow, List<HsmObject> sources, Template template, AttributeSet derived) {
        DerivationRules.derive(this, call, flow, sources, template, derived);
        return SourceRules.inherited(this, flow, call.parameters(), sources, derived);
    }

    /** A key that another was made of, before anybody has it: TEMPLATE_INCONSISTENT. */
    public void derived(NewKey key) {
        LengthRules.derived(this, key);
    }

    /** A mechanism that is to wrap: MECHANISM_INVALID. */
    public void wrapBy(MechanismCall call) {
        WrappingRules.wrapBy(this, call.type());
    }

    /** A mechanism that is to unwrap by this key: MECHANISM_INVALID. */
    public void unwrapBy(MechanismCall call, HsmObject unwrappingKey) {
        WrappingRules.unwrapBy(this, call.type(), unwrappingKey);
    }

    /** What is to come in by an unwrapping key: TEMPLATE_INCONSISTENT, KEY_FUNCTION_NOT_PERMITTED. */
    public void unwrap(HsmObject unwrappingKey, AttributeSet key, boolean loggedIn) {
        ReturnRules.unwrap(this, unwrappingKey, key, loggedIn);
    }

    /** What is to come in by decapsulation: TEMPLATE_INCONSISTENT. */
    public void decapsulate(HsmObject privateKey, AttributeSet key) {
        ReturnRules.decapsulate(this, privateKey, key);
    }

    /**
     * What has been unwrapped to become a key of a class: WRAPPED_KEY_INVALID.
     *
     * @param privateKey whether it is a private key
     */
    public void unwrapped(long objectClass, boolean privateKey) {
        ReturnRules.unwrapped(this, objectClass, privateKey);
    }

    /** A key that is to be wrapped by another: KEY_NOT_WRAPPABLE, WRAPPING_KEY_SIZE_RANGE, MECHANISM_PARAM_INVALID. */
    public void wrap(MechanismCall call, HsmObject wrappingKey, HsmObject key) {
        WrappingRules.wrap(this, wrappingKey, key);
        OpeningRules.wrap(this, call, wrappingKey, key);
    }

    /**
     * Whether a key may protect something with the nonce of a call: MECHANISM_PARAM_INVALID if it may not.
     *
     * @param usage the attribute that permits the use
     * @return what is to be {@linkplain UsedNonces.Pair#use used} before anything leaves that was made with the nonce; null
     *     where the call has none, the token makes it, or these rules do not count it
     */
    public UsedNonces.@Nullable Pair nonce(HsmObject key, MechanismCall call, long usage, UsedNonces used) {
        return NonceRules.counted(this, key, call, usage, used);
    }

    /**
     * Where the token puts the IV that a C program leaves to it; null where the program's IV counts.
     *
     * @param place whether it can be written over the program's own
     * @throws org.ferrohsm.core.fault.HsmException MECHANISM_PARAM_INVALID if nobody has said what the program means
     */
    public @Nullable GcmIv leftIv(MechanismCall call, boolean place) {
        return NonceRules.left(this, call, place);
    }

    /**
     * The use of a key: MECHANISM_INVALID, MECHANISM_PARAM_INVALID, KEY_FUNCTION_NOT_PERMITTED.
     *
     * @param usage the attribute that permits it
     * @param clock of the place where the token is
     */
    public void use(HsmObject key, MechanismCall call, long usage, Clock clock) {
        MechanismRules.use(this, key, call, usage);
        StateRules.requireEnabled(key.attributes());
        StateRules.requireDates(this, key.attributes(), usage, clock);
        firstUse(key, call.type(), usage);
    }

    /** The part of {@link #use} that depends on a key's first use, and fixes that. */
    public void firstUse(HsmObject key, long mechanism, long usage) {
        PurposeRules.use(this, key, mechanism, usage);
        OpeningRules.use(this, key, mechanism, usage);
    }
}
