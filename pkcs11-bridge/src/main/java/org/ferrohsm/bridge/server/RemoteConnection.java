// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ferrohsm.bridge.Bridge;
import org.ferrohsm.bridge.handler.Library;
import org.ferrohsm.bridge.handler.Reporter;
import org.ferrohsm.bridge.limit.Throttle;
import org.ferrohsm.bridge.limit.User;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.token.RemoteCall;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.Remote;
import org.ferrohsm.wire.Report;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.ReturnValues;

/** A connection that comes through a relay (docs/spec/remote.md). It has its client's rights and limits, and none of the relay's. */
final class RemoteConnection {
    /** What the connection that was accepted from the relay must know. */
    interface Carrier {
        /** From now on the connection counts against this user. */
        void chargeTo(User client);

        void calling(boolean now);

        boolean isStopped();
    }

    private final ClientStream stream;
    private final String address;
    private final Connection.Surroundings around;
    private final Carrier carrier;

    /** Whether a call has stopped waiting for an approval or an event, and so has done nothing. */
    private boolean gaveUp;

    /** Whether a call was ended in the middle of its work. */
    private boolean cancelled;

    private RemoteConnection(ClientStream stream, String address, Connection.Surroundings around, Carrier carrier) {
        this.stream = stream;
        this.address = address;
        this.around = around;
        this.carrier = carrier;
    }

    /** Whether the frame that has been read is the relay's C_Remote. */
    static boolean begins(Frames frames) {
        return frames.length() >= Integer.BYTES && frames.message().getInt(0) == Call.C_Remote.id();
    }

    /** Confirms that frame. */
    static RemoteConnection accept(Frames frames, ClientStream stream, Connection.Surroundings around, Carrier carrier)
            throws IOException {
        WireReader in = new WireReader(frames.message().clear(), frames.length());
        in.u32();
        in.request(Call.C_Remote);
        String address = in.text();
        in.end();
        frames.answer(WireWriter.answer(frames.message(), Call.C_Remote).end(), null);
        return new RemoteConnection(stream, address, around, carrier);
    }

    /** Serves the client until either side ends the connection. Until its credential is accepted, {@code relay} pays for its memory. */
    void serve(Quota relay, int idleSeconds) throws IOException {
        Frames first = frames(relay);
        try {
            if (first.next(Connection.PATIENCE_SECONDS)) {
                attach(first, idleSeconds);
            }
        } catch (HsmException e) {
            refuse(first, e);
        } finally {
            first.close();
        }
    }

    private void refuse(Frames first, HsmException why) throws IOException {
        Report report = new Report();
        report.set(Remote.REFUSED);
        report.node(around.host().config().node());
        report.failed(around.debug().withErrorId(Call.C_Attach.name(), why));
        first.answerWith(
                report.encode(),
                WireWriter.answer(first.message().clear(), Call.ERROR).error(ReturnValues.of(why.fault())));
    }

    /** A relay presents only a few credentials at a time, so the answer must not wait for anything that a client can prolong. */
    private void attach(Frames first, int idleSeconds) throws IOException {
        AttachRequest request =
                AttachRequest.read(new WireReader(first.message().clear(), first.length()));
        RemoteClient client = authenticate(request.credential());
        User user = around.users().of(client);
        carrier.chargeTo(user);
        try (Throttle throttle = user.throttle(this::cancels)) {
            RemoteApplications.Hold hold;
            try {
                throttle.requireRoom(Call.C_Initialize, true);
                hold = around.remoteApplications().attach(client, request, user, this::givesUp);
            } catch (HsmException e) {
                // Closing the throttle can wait.
                refuse(first, e);
                return;
            }
            Reporter reporter = new Reporter();
            Library library = new Library(hold, request.who(), reporter);
            Frames frames = frames(user.quota());
            library.sendNoticesTo(frames::notice);
            RemoteCall.bind(reporter);
            try {
                welcome(first, client, hold.hasResumed());
                if (hold.takeOver()) {
                    relay(frames, library, hold, reporter, throttle, idleSeconds);
                }
            } finally {
                RemoteCall.unbind();
                frames.close();
                library.leave();
            }
        }
    }

    private RemoteClient authenticate(String credential) {
        if (around.host().isSealed()) {
            throw around.host().whyClosed();
        }
        HsmRuntime runtime = around.host().runtime();
        runtime.engines().errorState().requireNone();
        runtime.beginCall();
        try {
            return runtime.clientServices().remoteLogins().authenticate(credential, address);
        } catch (HsmException e) {
            throw switch (e.fault()) {
                case PIN_INVALID, PIN_LOCKED, ACTION_PROHIBITED ->
                    Fault.PIN_INCORRECT.because(String.valueOf(e.getMessage()), e);
                default -> e;
            };
        } finally {
            runtime.endCall();
        }
    }

    private void welcome(Frames first, RemoteClient client, boolean resumed) throws IOException {
        WireWriter out = WireWriter.answer(first.message().clear(), Call.C_Attach);
        out.ulong(Remote.VERSION);
        out.text(client.name());
        out.text(around.host().config().node());
        out.ulong(TimeUnit.MILLISECONDS.toSeconds(client.expires()));
        Report report = new Report();
        report.set(resumed ? Remote.RESUMED : 0);
        report.kept(around.host().config().resumeTime().toSeconds());
        report.client(client.id());
        report.node(around.host().config().node());
        first.answerWith(report.encode(), out.end());
    }

    private void relay(
            Frames frames,
            Library library,
            RemoteApplications.Hold hold,
            Reporter reporter,
            Throttle throttle,
            int idleSeconds)
            throws IOException {
        Bridge bridge = new Bridge(library, around.handlers(), Protocol.CURRENT, around.debug());
        Consumer<Call> admission = call -> {
            if (around.host().isSealed()) {
                reporter.unavailable();
                throw around.host().whyClosed();
            }
            hold.admit(call);
            throttle.admit(call, !frames.skipped());
            library.before(call);
        };
        while (library.isOpen()) {
            // The next request has a network to cross, so polling for it would only take the relay's processor.
            frames.expectPause();
            if (!frames.next(idleSeconds)) {
                if (!stream.hasEnded()) {
                    hold.dismiss();
                }
                return;
            }
            carrier.calling(true);
            reporter.begin(frames.flags());
            gaveUp = hold.isSuperseded();
            int answer = gaveUp ? 0 : hold.run(() -> Connection.call(frames, bridge, admission));
            throttle.suspend();
            if (gaveUp) {
                Report report = new Report();
                report.set(Remote.NOT_RUN);
                frames.answerWith(report.encode(), 0);
            }
            if (gaveUp || cancelled || hold.isSuperseded()) {
                // The call's own error would reach the program, which must see a move instead.
                return;
            }
            frames.answerWith(reporter.end(library).encode(), answer);
            carrier.calling(false);
        }
    }

    private boolean givesUp() {
        gaveUp = stream.hasEnded();
        return gaveUp;
    }

    /** A stopping daemon finishes the work that it has begun. */
    private boolean cancels() {
        cancelled = stream.hasEnded() && !carrier.isStopped();
        return cancelled;
    }

    private Frames frames(Quota quota) {
        return new Frames(stream, around.nanoTime(), Connection.PATIENCE_SECONDS, quota);
    }
}
