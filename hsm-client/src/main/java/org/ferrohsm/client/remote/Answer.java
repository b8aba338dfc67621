// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.FailureCause;
import org.ferrohsm.wire.Remote;
import org.ferrohsm.wire.Report;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.codec.ReturnValues;

/** A node's answer. That of a batch stands for the last call that ran. Closing wipes it. */
final class Answer implements AutoCloseable {
    private final Report report;
    private byte[] message;
    private long returnValue;
    private long succeeded;
    private boolean promised;

    /** Throws DEVICE_ERROR if it is malformed. */
    Answer(byte[] options, byte[] message) {
        this.report = Report.decode(options);
        this.message = message;
        if (!report.has(Remote.NOT_RUN)) {
            if (reader().u32() == Call.C_Batch.id()) {
                unwrap();
            }
            if (reader().u32() == Call.ERROR.id()) {
                returnValue = parse(Call.ERROR, WireReader::ulong);
            }
        }
    }

    private void unwrap() {
        byte[] last = parse(Call.C_Batch, in -> {
            byte[] inner = in.bytes();
            succeeded = in.ulong();
            in.ulong();
            in.ulong();
            promised = in.bytes().length > 0;
            return inner;
        });
        close();
        message = last;
    }

    Report report() {
        return report;
    }

    /** Whether it is a notice, after which the answer is still to come. */
    boolean isNotice() {
        return isOk() && reader().u32() == Call.C_Notice.id();
    }

    /** Whether the login has ended or was refused, as when the credential has been revoked. */
    boolean isAboutLogin() {
        Fault fault = failure().fault();
        return fault == Fault.USER_NOT_LOGGED_IN || fault == Fault.PIN_INCORRECT;
    }

    boolean isOk() {
        return returnValue == 0 && !report.has(Remote.NOT_RUN);
    }

    /** How many calls of a batch did. */
    long succeeded() {
        return succeeded;
    }

    /** Whether the batch's Init will succeed again. */
    boolean isPromised() {
        return promised;
    }

    /** Whether the program gets more from it than an empty result or a length. */
    boolean hasOutput(Call call) {
        return !call.response().isEmpty()
                && (!call.response().equals("ay")
                        || parse(call, in -> {
                            byte[] bytes = in.output().bytes();
                            if (bytes != null) {
                                Arrays.fill(bytes, (byte) 0);
                            }
                            return bytes != null && bytes.length > 0;
                        }));
    }

    /** The handles of the objects that a call has made. */
    List<Long> newHandles(Call call) {
        return switch (call) {
            case C_CreateObject, C_CopyObject, C_GenerateKey, C_DeriveKey, C_UnwrapKey, C_DecapsulateKey ->
                parse(call, in -> List.of(in.ulong()));
            case C_GenerateKeyPair -> parse(call, in -> List.of(in.ulong(), in.ulong()));
            case C_EncapsulateKey ->
                parse(call, in -> {
                    in.output();
                    long handle = in.ulong();
                    return handle == 0 ? List.of() : List.of(handle);
                });
            default -> List.of();
        };
    }

    /** The result, or the node's fault in its own words. */
    <T> T read(Call call, Function<WireReader, T> parts) {
        if (!isOk()) {
            throw failure();
        }
        return parse(call, parts);
    }

    HsmException failure() {
        HsmException failure = ReturnValues.failure(
                returnValue,
                report.reason().isEmpty() ? "the node refused the call" : report.reason(),
                report.request().orElse(null));
        return FailureCause.addTo(failure, report.cause());
    }

    private <T> T parse(Call call, Function<WireReader, T> parts) {
        try {
            WireReader in = reader();
            if (in.u32() != call.id()) {
                throw Fault.DEVICE_ERROR.because("it belongs to a different call");
            }
            in.signature(call.response());
            T result = parts.apply(in);
            in.end();
            return result;
        } catch (HsmException e) {
            throw Fault.DEVICE_ERROR.because("the node's answer to " + call + " is malformed: " + e.getMessage(), e);
        }
    }

    private WireReader reader() {
        return new WireReader(ByteBuffer.wrap(message), message.length);
    }

    @Override
    public void close() {
        Arrays.fill(message, (byte) 0);
    }
}
