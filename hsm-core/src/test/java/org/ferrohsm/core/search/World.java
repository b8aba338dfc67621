// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.MemoryToken;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;

/** A token in memory and the calls of a program that is logged in. */
final class World implements AutoCloseable {
    static final MechanismCall OAEP = new MechanismCall(
            Ckm.CKM_RSA_PKCS_OAEP, new OaepParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, 1, new byte[0]));

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}], "except": ["trust", "template"]},
             "rules": [
              {"name": "unsigned", "keys": {"tags": ["unsigned"]}, "operations": ["sign"], "effect": "deny"},
              {"name": "closed", "keys": {"tags": ["closed"]}, "operations": ["decrypt"], "effect": "deny"}]}
            """;

    final MemoryToken token;
    final HsmRuntime hsm;
    final Session session;
    private @Nullable Session officer;

    final Rules rules;

    /** The mechanisms of all calls. */
    final Set<Long> called = new TreeSet<>();

    private @Nullable Setup start;

    World(Rules rules) {
        this(rules, MemoryToken::session);
    }

    /** With the session that {@code program} opens. */
    World(Rules rules, java.util.function.Function<MemoryToken, Session> program) {
        this.rules = rules;
        token = new MemoryToken(rules.profile(), rules::of);
        hsm = token.hsm();
        session = program.apply(token);
        if (!rules.byNames()) {
            govern();
        }
    }

    /** What is there when the program begins. */
    Setup start() {
        Setup made = start;
        if (made == null) {
            made = Setup.full(this);
            start = made;
        }
        return made;
    }

    /** Begins with nothing but what the caller adds to the result. */
    Setup startEmpty() {
        start = Setup.empty(this);
        return start;
    }

    static Template.Builder uses(long... flags) {
        Template.Builder template = Template.builder();
        for (long flag : flags) {
            template.put(flag, true);
        }
        return template;
    }

    /** With these uses and no others. */
    static Template.Builder only(long... uses) {
        Template.Builder template = Template.builder();
        for (long use : Key.USES) {
            template.put(use, Arrays.stream(uses).anyMatch(wanted -> wanted == use));
        }
        return template;
    }

    HsmObject open(long handle) {
        return session.access().openSource(handle, Fault.KEY_HANDLE_INVALID);
    }

    /** A key whose value and check value agree. */
    Key key(long handle, @Nullable KeyPurpose firstUse, int generation) {
        Key key = new Key(open(handle), handle, firstUse, generation);
        if (key.isSecret()
                && !Arrays.equals(Outside.checkValue(key.type(), key.value), read(handle, Cka.CKA_CHECK_VALUE))) {
            throw new AssertionError("the check value is that of another key");
        }
        return key;
    }

    Key key(long handle) {
        return key(handle, null, 0);
    }

    long generate(long mechanism, Template template) {
        return hsm.keys().generate(session, MechanismCall.of(mechanism), template);
    }

    long aes(Template.Builder template) {
        return generate(Ckm.CKM_AES_KEY_GEN, template.put(Cka.CKA_VALUE_LEN, 16).build());
    }

    long secret(Template.Builder template) {
        return generate(
                Ckm.CKM_GENERIC_SECRET_KEY_GEN,
                template.put(Cka.CKA_VALUE_LEN, 16).build());
    }

    long create(long keyType, byte[] value, Template.Builder template) {
        return hsm.objects()
                .create(
                        session,
                        template.put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_KEY_TYPE, keyType)
                                .put(Cka.CKA_VALUE, value)
                                .build());
    }

    /** A generic secret that the program knows. */
    long known(byte... value) {
        return create(
                Ckk.CKK_GENERIC_SECRET,
                value,
                uses(Cka.CKA_DERIVE, Cka.CKA_EXTRACTABLE).put(Cka.CKA_SENSITIVE, false));
    }

    /** Remembers the mechanism of a call. */
    MechanismCall calling(MechanismCall call) {
        called.add(call.type());
        return call;
    }

    long derive(MechanismCall call, long base, Template template) {
        return hsm.keys().derive(session, calling(call), base, template);
    }

    /** CKA_VALUE if it can be read, else null. */
    byte @Nullable [] read(long key, long attribute) {
        AttributeValue value =
                hsm.objects().read(session, key, attribute).get(0).value();
        return value == null ? null : value.asBytes();
    }

    byte[] sign(MechanismCall call, long key, byte[] data) {
        ask(Cka.CKA_SIGN, key);
        return ended(OperationKind.SIGN, () -> {
            hsm.crypto().signInit(session, calling(call), key);
            return hsm.crypto().sign(session, data, Output.UNLIMITED);
        });
    }

    byte[] encrypt(MechanismCall call, long key, byte[] data) {
        return ended(OperationKind.ENCRYPT, () -> {
            hsm.crypto().encryptInit(session, calling(call), key);
            return hsm.crypto().encrypt(session, data, Output.UNLIMITED);
        });
    }

    byte[] decrypt(MechanismCall call, long key, byte[] data) {
        ask(Cka.CKA_DECRYPT, key);
        return ended(OperationKind.DECRYPT, () -> {
            hsm.crypto().decryptInit(session, calling(call), key);
            return hsm.crypto().decrypt(session, data, Output.UNLIMITED);
        });
    }

    /** A policy that knows functions by their names: the key's label says which it forbids. */
    private void ask(long use, long key) {
        if (rules.byNames()
                && open(key).attributes().bytes(Cka.CKA_LABEL).length > 0
                && Cka.name(use).equals(label(key))) {
            throw Fault.FUNCTION_REJECTED.because("the policy does not allow it");
        }
    }

    private String label(long key) {
        return new String(open(key).attributes().bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8);
    }

    /** A key's template with what forbids this use of it. */
    Template.Builder forbidding(long use, Template.Builder template) {
        return rules.byNames()
                ? template.put(Cka.CKA_LABEL, Cka.name(use))
                : template.put(PolicyTags.ATTRIBUTE, use == Cka.CKA_SIGN ? "unsigned" : "closed");
    }

    /** Puts a policy in force that forbids to sign and to decrypt by keys with two tags. */
    private void govern() {
        Session so = officer();
        Voter voter = Voter.of("olga", "officers");
        hsm.governance().enroll(so, voter.approver());
        byte[] policy = POLICY.getBytes(StandardCharsets.UTF_8);
        try {
            hsm.governance().apply(so, policy);
        } catch (HsmException e) {
            UUID token = so.access().token();
            UUID request = Objects.requireNonNull(e.request());
            hsm.governance()
                    .vote(
                            token,
                            request,
                            voter.vote(
                                    hsm.governance()
                                            .request(token, request)
                                            .orElseThrow()
                                            .request(),
                                    Verdict.APPROVE));
            hsm.governance().apply(so, policy);
        }
    }

    private Session officer() {
        Session present = officer;
        if (present == null) {
            present = token.officer();
            officer = present;
        }
        return present;
    }

    /** A refused operation must not hinder the next. */
    private byte[] ended(OperationKind kind, java.util.function.Supplier<Output> operation) {
        try {
            return Objects.requireNonNull(operation.get().bytes());
        } catch (HsmException e) {
            hsm.crypto().cancel(session, kind);
            throw e;
        }
    }

    /** What the SO does: trusts a stored key. */
    void trust(long key) {
        AttributeValue id = Objects.requireNonNull(open(key).attributes().get(Cka.CKA_UNIQUE_ID));
        hsm.officer().trust(officer(), id.asText(), true);
    }

    @Override
    public void close() {
        token.close();
    }
}
