// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * A read-write session with a token, for one thread at a time. Object handles are the application's: any of its sessions
 * takes them. Every method throws {@link org.ferrohsm.core.fault.HsmException} with the code that PKCS#11 3.2 section 5
 * gives for the function of its name; a failed call ends its operation.
 */
public interface Session {
    /** The handle, which administrative operations take. */
    long handle();

    /** Whether it can still be used: false once it, or the whole application, has ended. */
    boolean isOpen();

    /** Whether the application is logged in as the user. */
    boolean isLoggedIn();

    /** Logs the application in as the user. */
    default void login(SecretBytes pin) {
        login(Cku.CKU_USER, pin);
    }

    /** Logs the application in as CKU_USER or CKU_SO. */
    void login(long userType, SecretBytes pin);

    void initPin(SecretBytes pin);

    void setPin(SecretBytes oldPin, SecretBytes newPin);

    void logout();

    long create(Template template);

    long copy(long object, Template template);

    void destroy(long object);

    /** Those attributes of these types that the object has and shows; templates are not among them. */
    Template read(long object, long... types);

    void change(long object, Template template);

    /** All objects that match. */
    long[] search(Template template);

    long generate(MechanismCall call, Template template);

    KeyPairHandles generatePair(MechanismCall call, Template publicTemplate, Template privateTemplate);

    long derive(MechanismCall call, long base, Template template);

    byte[] wrap(MechanismCall call, long wrappingKey, long key);

    long unwrap(MechanismCall call, long unwrappingKey, byte[] wrapped, Template template);

    /** Makes a key, and the ciphertext from which {@link #decapsulate} makes it again. */
    Encapsulated encapsulate(MechanismCall call, long publicKey, Template template);

    long decapsulate(MechanismCall call, long privateKey, Template template, byte[] ciphertext);

    void signInit(MechanismCall call, long key);

    byte[] sign(byte[] data);

    void signUpdate(byte[] part);

    byte[] signFinal();

    void verifyInit(MechanismCall call, long key);

    void verify(byte[] data, byte[] signature);

    void verifyUpdate(byte[] part);

    void verifyFinal(byte[] signature);

    void encryptInit(MechanismCall call, long key);

    byte[] encrypt(byte[] data);

    /** {@code room} is what the caller has for the output: where it is too little, nothing has happened. */
    Output encryptUpdate(byte[] part, int room);

    byte[] encryptFinal();

    /** Encrypts a single message with the functions for messages, in which the token can choose the nonce. */
    default MessageOutcome encryptMessage(
            long mechanism, long key, MessageParameters parameters, byte[] associated, byte[] data) {
        messageEncryptInit(mechanism, key);
        try {
            return encryptMessage(parameters, associated, data);
        } finally {
            cancel(OperationKind.MESSAGE_ENCRYPT);
        }
    }

    /** Begins an operation that lasts until it is cancelled, even if one of its messages fails. */
    void messageEncryptInit(long mechanism, long key);

    MessageOutcome encryptMessage(MessageParameters parameters, byte[] associated, byte[] data);

    void decryptInit(MechanismCall call, long key);

    byte[] decrypt(byte[] data);

    /** {@code room} is what the caller has for the output: where it is too little, nothing has happened. */
    Output decryptUpdate(byte[] part, int room);

    byte[] decryptFinal();

    void digestInit(MechanismCall call);

    byte[] digest(byte[] data);

    void digestUpdate(byte[] part);

    byte[] digestFinal();

    /** Ends a running operation without a result. */
    void cancel(OperationKind kind);

    void seedRandom(byte[] seed);

    byte[] random(int length);
}
