// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.internal.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/** Reads and writes {@code m} and {@code N} (docs/spec/wire.md, "Parameters of messages"). */
public final class MessageParameterCodec {
    private static final long NULL_MECHANISM = 0xffffffffL;
    private static final int NONE = 0;
    private static final int BYTES = 1;
    private static final int MESSAGE = 2;

    private MessageParameterCodec() {}

    /** {@code m}. */
    public static MechanismParameters read(WireReader in) {
        int form = in.octet();
        return switch (form) {
            case NONE -> NoParameters.INSTANCE;
            case BYTES -> new RawParameters(in.blockOrEmpty());
            case MESSAGE -> message(in);
            default -> throw MalformedMessageException.because("unknown parameter form " + form);
        };
    }

    private static MessageParameters message(WireReader in) {
        long dataLength = in.ulong();
        byte[] nonce = in.blockOrEmpty();
        long fixedBits = in.ulong();
        long generator = in.ulong();
        byte[] tag = in.blockOrEmpty();
        return new MessageParameters(nonce, fixedBits, generator, tag, in.ulong(), dataLength);
    }

    /** {@code N}; null for a NULL pointer. */
    public static @Nullable MechanismCall readMechanismOrNull(WireReader in) {
        long type = in.type();
        return type == NULL_MECHANISM ? null : new MechanismCall(type, read(in));
    }

    /**
     * {@code N}.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD for a NULL pointer
     */
    public static MechanismCall readMechanism(WireReader in) {
        MechanismCall mechanism = readMechanismOrNull(in);
        if (mechanism == null) {
            throw Fault.ARGUMENTS_BAD.because("a NULL mechanism");
        }
        return mechanism;
    }

    /** {@code m} of an answer: what was made. */
    public static void write(WireWriter out, MessageOutcome outcome) {
        byte[] nonce = outcome.nonce();
        byte[] tag = outcome.tag();
        if (nonce == null && tag == null) {
            out.octet(0);
            return;
        }
        out.octet(1);
        write(out, nonce);
        write(out, tag);
    }

    private static void write(WireWriter out, byte @Nullable [] bytes) {
        if (bytes == null) {
            out.noBlock();
        } else {
            out.block(bytes);
        }
    }

    /** {@code N} of a mechanism whose parameters come with each message. */
    public static void writeMechanism(WireWriter out, long type) {
        out.u32((int) type);
        out.octet(NONE);
    }

    /** {@code m} of a request. */
    public static void writeParameters(WireWriter out, MessageParameters parameters) {
        out.octet(MESSAGE);
        out.ulong(parameters.dataLength());
        out.block(parameters.nonce());
        out.ulong(parameters.fixedBits());
        out.ulong(parameters.generator());
        out.block(parameters.tag());
        out.ulong(parameters.tagBits());
    }

    /** {@code aym} of an answer. */
    public static MessageOutcome readOutcome(WireReader in) {
        Output output = in.output();
        return in.flag() ? new MessageOutcome(output, in.block(), in.block()) : new MessageOutcome(output, null, null);
    }
}
