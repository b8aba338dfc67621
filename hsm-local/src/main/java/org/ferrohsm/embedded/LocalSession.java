// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cks;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.service.SessionService;

/** A session of the core in this process. */
final class LocalSession implements Session {
    private final SessionService sessions;
    private final ObjectService objects;
    private final KeyService keys;
    private final CryptoService crypto;
    private final org.ferrohsm.core.session.Session session;
    private final LocalApplication application;

    LocalSession(LocalApplication application, org.ferrohsm.core.session.Session session) {
        HsmRuntime runtime = application.runtime();
        this.application = application;
        this.sessions = runtime.sessions();
        this.objects = runtime.objects();
        this.keys = runtime.keys();
        this.crypto = runtime.crypto();
        this.session = session;
    }

    /** The core's session. */
    org.ferrohsm.core.session.Session core() {
        return session;
    }

    @Override
    public long handle() {
        return session.handle();
    }

    @Override
    public boolean isOpen() {
        return application.isOpen();
    }

    @Override
    public boolean isLoggedIn() {
        return sessions.info(session).state() == Cks.CKS_RW_USER_FUNCTIONS;
    }

    @Override
    public void login(long userType, SecretBytes pin) {
        sessions.login(session, userType, pin);
    }

    @Override
    public void initPin(SecretBytes pin) {
        sessions.initPin(session, pin);
    }

    @Override
    public void setPin(SecretBytes oldPin, SecretBytes newPin) {
        sessions.setPin(session, oldPin, newPin);
    }

    @Override
    public void logout() {
        sessions.logout(session);
    }

    @Override
    public long create(Template template) {
        return objects.create(session, template);
    }

    @Override
    public long copy(long object, Template template) {
        return objects.copy(session, object, template);
    }

    @Override
    public void destroy(long object) {
        objects.destroy(session, object);
    }

    @Override
    public Template read(long object, long... types) {
        Template.Builder shown = Template.builder();
        for (AttributeReading reading : objects.read(session, object, types)) {
            AttributeValue value = reading.value();
            if (value != null) {
                shown.put(reading.type(), value);
            }
        }
        return shown.build();
    }

    @Override
    public void change(long object, Template template) {
        objects.change(session, object, template);
    }

    @Override
    public long[] search(Template template) {
        return objects.search(session, template);
    }

    @Override
    public long generate(MechanismCall call, Template template) {
        return keys.generate(session, call, template);
    }

    @Override
    public KeyPairHandles generatePair(MechanismCall call, Template publicTemplate, Template privateTemplate) {
        return keys.generatePair(session, call, publicTemplate, privateTemplate);
    }

    @Override
    public long derive(MechanismCall call, long base, Template template) {
        return keys.derive(session, call, base, template);
    }

    @Override
    public byte[] wrap(MechanismCall call, long wrappingKey, long key) {
        return keys.wrap(session, call, wrappingKey, key, Output.UNLIMITED).require();
    }

    @Override
    public long unwrap(MechanismCall call, long unwrappingKey, byte[] wrapped, Template template) {
        return keys.unwrap(session, call, unwrappingKey, wrapped, template);
    }

    @Override
    public Encapsulated encapsulate(MechanismCall call, long publicKey, Template template) {
        return keys.encapsulate(session, call, publicKey, template, Output.UNLIMITED);
    }

    @Override
    public long decapsulate(MechanismCall call, long privateKey, Template template, byte[] ciphertext) {
        return keys.decapsulate(session, call, privateKey, template, ciphertext);
    }

    @Override
    public void signInit(MechanismCall call, long key) {
        crypto.signInit(session, call, key);
    }

    @Override
    public byte[] sign(byte[] data) {
        return crypto.sign(session, data, Output.UNLIMITED).require();
    }

    @Override
    public void signUpdate(byte[] part) {
        crypto.signUpdate(session, part);
    }

    @Override
    public byte[] signFinal() {
        return crypto.signFinal(session, Output.UNLIMITED).require();
    }

    @Override
    public void verifyInit(MechanismCall call, long key) {
        crypto.verifyInit(session, call, key);
    }

    @Override
    public void verify(byte[] data, byte[] signature) {
        crypto.verify(session, data, signature);
    }

    @Override
    public void verifyUpdate(byte[] part) {
        crypto.verifyUpdate(session, part);
    }

    @Override
    public void verifyFinal(byte[] signature) {
        crypto.verifyFinal(session, signature);
    }

    @Override
    public void encryptInit(MechanismCall call, long key) {
        crypto.encryptInit(session, call, key);
    }

    @Override
    public byte[] encrypt(byte[] data) {
        return crypto.encrypt(session, data, Output.UNLIMITED).require();
    }

    @Override
    public Output encryptUpdate(byte[] part, int room) {
        return crypto.encryptUpdate(session, part, room);
    }

    @Override
    public byte[] encryptFinal() {
        return crypto.encryptFinal(session, Output.UNLIMITED).require();
    }

    @Override
    public void messageEncryptInit(long mechanism, long key) {
        application.runtime().messages().encryptInit(session, MechanismCall.of(mechanism), key);
    }

    @Override
    public MessageOutcome encryptMessage(MessageParameters parameters, byte[] associated, byte[] data) {
        return application
                .runtime()
                .messages()
                .whole(session, OperationKind.MESSAGE_ENCRYPT, parameters, associated, data, Output.UNLIMITED);
    }

    @Override
    public void decryptInit(MechanismCall call, long key) {
        crypto.decryptInit(session, call, key);
    }

    @Override
    public byte[] decrypt(byte[] data) {
        return crypto.decrypt(session, data, Output.UNLIMITED).require();
    }

    @Override
    public Output decryptUpdate(byte[] part, int room) {
        return crypto.decryptUpdate(session, part, room);
    }

    @Override
    public byte[] decryptFinal() {
        return crypto.decryptFinal(session, Output.UNLIMITED).require();
    }

    @Override
    public void digestInit(MechanismCall call) {
        crypto.digestInit(session, call);
    }

    @Override
    public byte[] digest(byte[] data) {
        return crypto.digest(session, data, Output.UNLIMITED).require();
    }

    @Override
    public void digestUpdate(byte[] part) {
        crypto.digestUpdate(session, part);
    }

    @Override
    public byte[] digestFinal() {
        return crypto.digestFinal(session, Output.UNLIMITED).require();
    }

    @Override
    public void cancel(OperationKind kind) {
        crypto.cancel(session, kind);
    }

    @Override
    public void seedRandom(byte[] seed) {
        crypto.seedRandom(session, seed);
    }

    @Override
    public byte[] random(int length) {
        return crypto.random(session, length);
    }
}
