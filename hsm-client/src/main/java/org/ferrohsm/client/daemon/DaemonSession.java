// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cks;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.wire.AttributeKind;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.codec.MechanismWriter;
import org.ferrohsm.wire.codec.MessageParameterCodec;
import org.ferrohsm.wire.codec.TemplateReader;
import org.ferrohsm.wire.codec.TemplateWriter;

/** A session in the daemon. */
final class DaemonSession implements Session {
    private static final byte[] NOTHING = new byte[0];

    private final SessionCalls calls;

    DaemonSession(SessionCalls calls) {
        this.calls = calls;
    }

    @Override
    public long handle() {
        return calls.handle();
    }

    @Override
    public boolean isOpen() {
        return calls.isOpen();
    }

    @Override
    public boolean isLoggedIn() {
        return calls.call(Call.C_GetSessionInfo, out -> {}, SessionInfoReply::read)
                        .state()
                == Cks.CKS_RW_USER_FUNCTIONS;
    }

    @Override
    public void login(long userType, SecretBytes pin) {
        calls.run(Call.C_Login, out -> {
            out.ulong(userType);
            out.pin(pin);
        });
    }

    @Override
    public void initPin(SecretBytes pin) {
        calls.run(Call.C_InitPIN, out -> out.pin(pin));
    }

    @Override
    public void setPin(SecretBytes oldPin, SecretBytes newPin) {
        calls.run(Call.C_SetPIN, out -> {
            out.pin(oldPin);
            out.pin(newPin);
        });
    }

    @Override
    public void logout() {
        calls.run(Call.C_Logout, out -> {});
    }

    @Override
    public long create(Template template) {
        return calls.call(Call.C_CreateObject, out -> TemplateWriter.write(template, out), WireReader::ulong);
    }

    @Override
    public long copy(long object, Template template) {
        return calls.call(
                Call.C_CopyObject,
                out -> {
                    out.ulong(object);
                    TemplateWriter.write(template, out);
                },
                WireReader::ulong);
    }

    @Override
    public void destroy(long object) {
        calls.run(Call.C_DestroyObject, out -> out.ulong(object));
    }

    @Override
    public Template read(long object, long... types) {
        return calls.call(
                Call.C_GetAttributeValue,
                out -> {
                    out.ulong(object);
                    out.u32(types.length);
                    for (long type : types) {
                        if (AttributeKind.of(type) == AttributeKind.ATTRIBUTE_ARRAY) {
                            throw Fault.FUNCTION_NOT_SUPPORTED.because(
                                    "reading a key's template attributes is not supported");
                        }
                        out.u32((int) type);
                        out.u32(Output.UNLIMITED);
                    }
                },
                in -> {
                    Template shown = TemplateReader.readShown(in, types);
                    // What is sensitive or absent is missing, which is all that is asked for.
                    in.ulong();
                    return shown;
                });
    }

    @Override
    public void change(long object, Template template) {
        calls.run(Call.C_SetAttributeValue, out -> {
            out.ulong(object);
            TemplateWriter.write(template, out);
        });
    }

    @Override
    public long[] search(Template template) {
        return calls.search(out -> TemplateWriter.write(template, out));
    }

    @Override
    public long generate(MechanismCall call, Template template) {
        return calls.call(
                Call.C_GenerateKey,
                out -> {
                    MechanismWriter.write(call, out);
                    TemplateWriter.write(template, out);
                },
                WireReader::ulong);
    }

    @Override
    public KeyPairHandles generatePair(MechanismCall call, Template publicTemplate, Template privateTemplate) {
        return calls.call(
                Call.C_GenerateKeyPair,
                out -> {
                    MechanismWriter.write(call, out);
                    TemplateWriter.write(publicTemplate, out);
                    TemplateWriter.write(privateTemplate, out);
                },
                in -> new KeyPairHandles(in.ulong(), in.ulong()));
    }

    @Override
    public long derive(MechanismCall call, long base, Template template) {
        return calls.call(
                Call.C_DeriveKey,
                out -> {
                    MechanismWriter.write(call, out);
                    out.ulong(base);
                    TemplateWriter.write(template, out);
                },
                WireReader::ulong);
    }

    @Override
    public byte[] wrap(MechanismCall call, long wrappingKey, long key) {
        return calls.output(Call.C_WrapKey, out -> {
            MechanismWriter.write(call, out);
            out.ulong(wrappingKey);
            out.ulong(key);
        });
    }

    @Override
    public long unwrap(MechanismCall call, long unwrappingKey, byte[] wrapped, Template template) {
        return calls.call(
                Call.C_UnwrapKey,
                out -> {
                    MechanismWriter.write(call, out);
                    out.ulong(unwrappingKey);
                    out.bytes(wrapped);
                    TemplateWriter.write(template, out);
                },
                WireReader::ulong);
    }

    @Override
    public Encapsulated encapsulate(MechanismCall call, long publicKey, Template template) {
        return calls.call(
                Call.C_EncapsulateKey,
                out -> {
                    MechanismWriter.write(call, out);
                    out.ulong(publicKey);
                    TemplateWriter.write(template, out);
                    out.u32(Output.UNLIMITED);
                },
                in -> new Encapsulated(in.output(), in.ulong()));
    }

    @Override
    public long decapsulate(MechanismCall call, long privateKey, Template template, byte[] ciphertext) {
        return calls.call(
                Call.C_DecapsulateKey,
                out -> {
                    MechanismWriter.write(call, out);
                    out.ulong(privateKey);
                    TemplateWriter.write(template, out);
                    out.bytes(ciphertext);
                },
                WireReader::ulong);
    }

    @Override
    public void signInit(MechanismCall call, long key) {
        calls.init(Call.C_SignInit, call, key);
    }

    @Override
    public byte[] sign(byte[] data) {
        return calls.output(Call.C_Sign, out -> out.bytes(data));
    }

    @Override
    public void signUpdate(byte[] part) {
        calls.run(Call.C_SignUpdate, out -> out.bytes(part));
    }

    @Override
    public byte[] signFinal() {
        return calls.output(Call.C_SignFinal, out -> {});
    }

    @Override
    public void verifyInit(MechanismCall call, long key) {
        calls.init(Call.C_VerifyInit, call, key);
    }

    @Override
    public void verify(byte[] data, byte[] signature) {
        calls.run(Call.C_Verify, out -> {
            out.bytes(data);
            out.bytes(signature);
        });
    }

    @Override
    public void verifyUpdate(byte[] part) {
        calls.run(Call.C_VerifyUpdate, out -> out.bytes(part));
    }

    @Override
    public void verifyFinal(byte[] signature) {
        calls.run(Call.C_VerifyFinal, out -> out.bytes(signature));
    }

    @Override
    public void encryptInit(MechanismCall call, long key) {
        calls.init(Call.C_EncryptInit, call, key);
    }

    @Override
    public byte[] encrypt(byte[] data) {
        return calls.output(Call.C_Encrypt, out -> out.bytes(data));
    }

    @Override
    public Output encryptUpdate(byte[] part, int room) {
        return calls.output(Call.C_EncryptUpdate, out -> out.bytes(part), room);
    }

    @Override
    public byte[] encryptFinal() {
        return calls.output(Call.C_EncryptFinal, out -> {});
    }

    @Override
    public void messageEncryptInit(long mechanism, long key) {
        calls.run(Call.C_MessageEncryptInit2, out -> {
            MessageParameterCodec.writeMechanism(out, mechanism);
            out.ulong(key);
        });
    }

    @Override
    public MessageOutcome encryptMessage(MessageParameters parameters, byte[] associated, byte[] data) {
        return calls.call(
                Call.C_EncryptMessage2,
                out -> {
                    MessageParameterCodec.writeParameters(out, parameters);
                    out.bytes(associated);
                    out.bytes(data);
                    out.u32(Output.UNLIMITED);
                },
                MessageParameterCodec::readOutcome);
    }

    @Override
    public void decryptInit(MechanismCall call, long key) {
        calls.init(Call.C_DecryptInit, call, key);
    }

    @Override
    public byte[] decrypt(byte[] data) {
        return calls.output(Call.C_Decrypt, out -> out.bytes(data));
    }

    @Override
    public Output decryptUpdate(byte[] part, int room) {
        return calls.output(Call.C_DecryptUpdate, out -> out.bytes(part), room);
    }

    @Override
    public byte[] decryptFinal() {
        return calls.output(Call.C_DecryptFinal, out -> {});
    }

    @Override
    public void digestInit(MechanismCall call) {
        calls.run(Call.C_DigestInit, out -> MechanismWriter.write(call, out));
    }

    @Override
    public byte[] digest(byte[] data) {
        return calls.output(Call.C_Digest, out -> out.bytes(data));
    }

    @Override
    public void digestUpdate(byte[] part) {
        calls.run(Call.C_DigestUpdate, out -> out.bytes(part));
    }

    @Override
    public byte[] digestFinal() {
        return calls.output(Call.C_DigestFinal, out -> {});
    }

    @Override
    public void cancel(OperationKind kind) {
        calls.run(Call.C_SessionCancel, out -> out.ulong(kind.flag()));
    }

    @Override
    public void seedRandom(byte[] seed) {
        calls.run(Call.C_SeedRandom, out -> out.bytes(seed));
    }

    @Override
    public byte[] random(int length) {
        if (length == 0) {
            return NOTHING;
        }
        byte[] bytes = calls.call(Call.C_GenerateRandom, out -> out.u32(length), WireReader::output)
                .bytes();
        if (bytes == null || bytes.length != length) {
            throw Fault.DEVICE_ERROR.because("the daemon did not return the requested " + length + " random bytes");
        }
        return bytes;
    }
}
