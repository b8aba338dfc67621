// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.util.Arrays;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.MechanismInfo;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.operation.Promise;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.wire.AttributeKind;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.AttributeWriter;
import org.ferrohsm.wire.internal.MalformedMessageException;

/** What a batch's answer brings along, so that the library can answer the next calls itself (docs/spec/wire.md, "Batches"). */
public enum Prefetch {
    NOTHING(0),
    PROMISE(1),
    HANDLES(2),
    ATTRIBUTES(3),
    RANDOM(4),
    MECHANISMS(5),
    APPLICATION(6);

    /** What the library has room for. */
    private static final int BYTES = 4096;

    private static final int USUAL_HANDLES = 256;
    private static final int MOST_HANDLES = 1 << 20;
    /** The most that an attribute takes beside its value. */
    private static final int ATTRIBUTE_OVERHEAD = 29;

    private final int number;

    Prefetch(int number) {
        this.number = number;
    }

    /** On the wire. */
    public int number() {
        return number;
    }

    public static Prefetch of(int number) {
        for (Prefetch each : values()) {
            if (each.number == number) {
                return each;
            }
        }
        throw MalformedMessageException.because("there is nothing to prefetch by the number " + number);
    }

    /** Writes {@code ay}, which is empty if there is nothing. The batch's calls have taken effect, so no failure may replace their answer. */
    public void write(
            Library library, long session, long subject, WireWriter out, Consumer<RuntimeException> onFailure) {
        out.octet(1);
        int block = out.beginBlock();
        try {
            // A batch of calls that are never refused must not fill the caches of a user who is out of memory.
            switch (this == NOTHING || library.application().quota().exceedsMemory() ? NOTHING : this) {
                case NOTHING -> {}
                case PROMISE -> promise(library.session(session), subject, out);
                case HANDLES -> handles(library.session(session), subject, out);
                case ATTRIBUTES -> attributes(library, library.session(session), subject, out);
                case RANDOM -> random(library, library.session(session), out);
                case MECHANISMS -> mechanisms(library, library.chooseSlot(subject), out);
                case APPLICATION -> application(library, out);
            }
        } catch (RuntimeException e) {
            onFailure.accept(e);
            out.emptyBlock(block);
        }
        out.endBlock(block);
    }

    private static void promise(Session session, long flag, WireWriter out) {
        for (OperationKind kind : Library.KINDS) {
            Promise promise;
            synchronized (session) {
                promise = kind.flag() == flag && session.runs(kind)
                        ? session.running(kind).promise()
                        : null;
            }
            if (promise != null) {
                out.octet(promise.takesParts() ? 1 : 0);
                out.u32(promise.length());
            }
        }
    }

    private static void handles(Session session, long wanted, WireWriter out) {
        int most = (int) Math.max(USUAL_HANDLES, Math.min(wanted, MOST_HANDLES));
        long[] next;
        synchronized (session) {
            next = session.find().peek(most);
        }
        out.octet(next.length < most ? 1 : 0);
        for (long handle : next) {
            out.ulong(handle);
        }
    }

    private static void attributes(Library library, Session session, long object, WireWriter out) {
        var readings = library.objects().readAll(session, object);
        int room = BYTES - readings.size() * ATTRIBUTE_OVERHEAD;
        for (AttributeReading reading : readings) {
            AttributeValue value = reading.value();
            out.u32((int) reading.type());
            int block = out.beginBlock();
            if (value != null
                    && AttributeKind.of(reading.type()) != AttributeKind.ATTRIBUTE_ARRAY
                    && value.length() <= room) {
                room -= value.length();
                AttributeWriter.writeInFull(reading, out);
            }
            out.endBlock(block);
        }
    }

    /** Under {@code strict}, random bytes come straight from the token's generator. */
    private static void random(Library library, Session session, WireWriter out) {
        if (!session.access().rules().has(Rule.APPROVED)) {
            byte[] bytes = library.crypto().random(session, BYTES);
            out.raw(bytes);
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static void mechanisms(Library library, long slot, WireWriter out) {
        for (long type : library.listedMechanisms(slot)) {
            MechanismInfo info = library.slots().mechanismInfo(slot, type);
            out.ulong(type);
            out.ulong(info.minKeySize());
            out.ulong(info.maxKeySize());
            out.ulong(info.flags());
        }
    }

    /** A limited user's next session may be refused for its memory. */
    private static void application(Library library, WireWriter out) {
        if (!library.application().quota().isLimited()) {
            out.ulong(library.applicationNumber());
        }
    }
}
