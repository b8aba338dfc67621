// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.admin.local.FolderAdministration;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.FolderApplication;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.service.AwaitedCalls;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.MessageService;
import org.ferrohsm.core.service.MessageSigningService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.service.OperationStateService;
import org.ferrohsm.core.service.Revisions;
import org.ferrohsm.core.service.SavedCalls;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The library as one application sees it: nothing between C_Finalize and C_Initialize, the services in between. All
 * methods but those two throw CRYPTOKI_NOT_INITIALIZED when there is nothing.
 */
public final class Library {
    private static final long MILLISECONDS_BETWEEN_LOOKS = 500;
    private static final int LONGEST_REASON = 8192;

    static final List<OperationKind> KINDS = List.of(OperationKind.values());

    private final Applications applications;
    private final @Nullable Reporter reporter;
    private volatile @Nullable Attachment running;
    private volatile @Nullable HsmException failure;

    /** The session of the running call, if its user is limited. Only a daemon has such users, and one thread for each library. */
    private @Nullable Session unmeasured;

    /** Whether the running call may wait for approval. Only a daemon gets batches, and has one thread for each library. */
    private boolean mayWait = true;

    /** The store that the running call is for, in a token folder. Only a daemon has those, and one thread for each library. */
    private FolderApplication.@Nullable Part chosen;

    private volatile Consumer<String> notices = line -> {};
    private volatile boolean takesNotices;

    /** The client's major release. It is only checked for the command and the HTTP service, since the other clients' calls never change. */
    private volatile int release = Release.CURRENT;

    private volatile boolean isOwnProgram;

    /** A library whose applications come from {@code applications}. */
    public Library(Applications applications) {
        this.applications = applications;
        this.reporter = null;
    }

    /** The library of a network client, which is open from the start and cannot be opened again. */
    public Library(Attachment attachment, Introduction client, Reporter reporter) {
        this.applications = who -> {
            throw Fault.ACTION_PROHIBITED.because("a network client begins with C_Attach on a new connection");
        };
        this.reporter = reporter;
        this.running = attachment;
        this.takesNotices = client.takesNotices();
    }

    /** Sets the way by which a line reaches the program's user during a call. */
    public void sendNoticesTo(Consumer<String> receiver) {
        notices = receiver;
    }

    /** Notes the release that the client has named on connecting. */
    public void greetedBy(int clientsRelease) {
        release = clientsRelease;
    }

    /** Refuses the command and the HTTP service of an older release. */
    void requireRelease() {
        if (isOwnProgram) {
            Release.requireOfProgram(release);
        }
    }

    void notice(String line) {
        if (takesNotices) {
            notices.accept(line);
        }
    }

    /**
     * C_Initialize.
     *
     * @throws HsmException CRYPTOKI_ALREADY_INITIALIZED, and as {@link Applications#attach}
     */
    synchronized void open(Introduction who) {
        if (running != null) {
            throw Fault.CRYPTOKI_ALREADY_INITIALIZED.because("C_Initialize has already been called");
        }
        running = applications.attach(who);
        takesNotices = who.takesNotices();
        isOwnProgram = who.isOwnProgram();
    }

    /** C_Finalize. */
    synchronized void close() {
        Attachment ended = running();
        running = null;
        notifyAll();
        ended.end();
    }

    /** Comes before each call of a network client. */
    public void before(Call call) {
        resumption().before(call, sessions());
    }

    Resumption resumption() {
        return running().resumption();
    }

    /** Runs one call, during which a remote store is asked for changes only once. */
    public void serve(Handler handler, WireReader in, WireWriter out) {
        Attachment now = running;
        if (now == null || now.whileSealed().isPresent()) {
            handler.handle(this, in, out);
            return;
        }
        // A call on a session names it first. One on a slot chooses again.
        chooseBySession(in.peekUlong());
        HsmRuntime runtime = now.runtime();
        runtime.beginCall();
        try {
            handler.handle(this, in, out);
        } finally {
            runtime.endCall();
        }
    }

    private void chooseBySession(long handle) {
        FolderApplication folder = folder().orElse(null);
        // The threads of an embedded library would otherwise all write to one field.
        if (folder != null) {
            chosen = folder.ofSession(handle).orElse(null);
        }
    }

    /** Says that the running call is for a slot, and returns the number that {@link #slots} and {@link #sessions} know it by. */
    long chooseSlot(long slot) {
        FolderApplication.Part store =
                running().folder().map(folder -> folder.at(slot)).orElse(null);
        chosen = store;
        return store == null ? slot : store.slot();
    }

    /** The reverse of {@link #chooseSlot}. */
    long shownSlot(long slot) {
        return running().folder().map(folder -> folder.slotOf(runtime(), slot)).orElse(slot);
    }

    Optional<FolderApplication> folder() {
        return running().folder();
    }

    private HsmRuntime runtime() {
        Attachment now = running();
        FolderApplication.Part store = chosen;
        return store == null ? now.runtime() : store.runtime();
    }

    /** See {@link Application#number}. It is the same for all stores of a token folder. */
    long applicationNumber() {
        return running().application().number();
    }

    /** Runs calls that return at once if they need approval, because the client's other threads may be waiting for their answer. */
    public <T> T withoutWaiting(Supplier<T> calls) {
        mayWait = false;
        try {
            return calls.get();
        } finally {
            mayWait = true;
        }
    }

    boolean mayWait() {
        return mayWait;
    }

    /** The store's revision, or {@link Revisions#NONE} without an open store. */
    public long revision() {
        return hasOneStore() ? runtime().revisions().current() : Revisions.NONE;
    }

    /** The file that announces the store's commits, once C_Initialize has succeeded with an open store. */
    public Optional<Path> bell() {
        return hasOneStore() ? runtime().revisions().bell() : Optional.empty();
    }

    /** The operations that run in a session, as C_SessionCancel names them; all ones if there is no such session. */
    public long operations(long handle) {
        if (handle == 0) {
            return -1;
        }
        try {
            chooseBySession(handle);
            Session session = application().session(handle);
            long flags = 0;
            synchronized (session) {
                for (OperationKind kind : KINDS) {
                    flags |= session.runs(kind) ? kind.flag() : 0;
                }
            }
            return flags;
        } catch (HsmException e) {
            return -1;
        }
    }

    /** Does the work of C_CreateObject up to keeping the object, which the audit log would count. For the warm-up. */
    public void buildAndDiscard(long session, Template template) {
        objects().build(session(session), template).close();
    }

    /** Keeps why a call failed, for who asks next, and returns the fault to answer with. */
    public Fault failed(@Nullable Call call, HsmException reason) {
        // A message can quote what the client sent, which must not stay in memory whatever its length.
        String message = String.valueOf(reason.getMessage());
        HsmException kept = message.length() <= LONGEST_REASON
                ? reason
                : reason.fault().because(message.substring(0, LONGEST_REASON));
        if (reporter != null
                && hasApplication()
                && running().runtime().engines().errorState().reason().isPresent()) {
            // A self-test has failed here, so the client should move to another node.
            reporter.unavailable();
        }
        HsmException told = reporter == null ? kept : reporter.failed(call, kept);
        failure = told;
        return told.fault();
    }

    /** Throws FUNCTION_NOT_SUPPORTED unless the caller is a network client. */
    void requireRemote() {
        if (reporter == null) {
            throw Fault.FUNCTION_NOT_SUPPORTED.because("only a network client can make this call");
        }
    }

    /** Tells a network client if it may create this new object again. */
    void created(Session session, long handle, Template template) {
        if (reporter != null) {
            objects()
                    .readableInSession(session, handle, template)
                    .ifPresent(object -> reporter.readable(handle, object.isPrivate()));
        }
    }

    /** 0 if the application has ended meanwhile. */
    long handlesGiven() {
        try {
            return application().handles().count();
        } catch (HsmException e) {
            return 0;
        }
    }

    /** Why the last call failed that did; null if none has. */
    @Nullable
    HsmException failure() {
        return failure;
    }

    /** Whether the next call may be another than C_Initialize. */
    public boolean isOpen() {
        return running != null;
    }

    /** The caller is gone, with or without C_Finalize. */
    public synchronized void leave() {
        Attachment left = running;
        running = null;
        if (left != null) {
            left.leave();
        }
    }

    /**
     * The slot of an event, for which the caller waits if {@code block}; C_Finalize ends the wait (PKCS#11 3.2 section
     * 5.5.4). Another process says nothing when it changes the store, so that the store is asked again and again.
     *
     * @throws HsmException NO_EVENT; CRYPTOKI_NOT_INITIALIZED also for whoever waits when C_Finalize is called
     */
    synchronized long slotEvent(boolean block) {
        Attachment watched = running();
        try {
            while (watched.equals(running()) && !watched.isAbandoned()) {
                watched.application();
                OptionalLong slot = watched.slotEvent();
                if (slot.isPresent()) {
                    return slot.getAsLong();
                }
                if (!block) {
                    throw Fault.NO_EVENT.because("no slot has changed");
                }
                RunningCall.suspend();
                wait(MILLISECONDS_BETWEEN_LOOKS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Fault.FUNCTION_FAILED.because("the waiting thread was interrupted", e);
        }
        throw Fault.CRYPTOKI_NOT_INITIALIZED.because("C_Finalize was called while this call was waiting");
    }

    Application application() {
        Application own = running().application();
        FolderApplication.Part store = chosen;
        return store == null ? own : store.application();
    }

    /**
     * The application's session.
     *
     * @throws HsmException SESSION_HANDLE_INVALID
     */
    Session session(long handle) {
        chooseBySession(handle);
        if (reporter != null) {
            reporter.named(handle);
        }
        Session session = sessions().require(application(), handle);
        if (session.application().quota().isLimited()) {
            unmeasured = session;
        }
        return session;
    }

    /** Charges the user for what the last call, of {@code request} bytes, has left in memory. */
    public void measure(int request) {
        if (unmeasured != null) {
            unmeasured.measure(request);
            unmeasured = null;
        }
    }

    Administration administration() {
        Attachment now = running();
        return now.whileSealed()
                .or(() -> now.folder().map(folder -> new FolderAdministration(folder).operations()))
                .orElseGet(() -> new LocalAdministration(now.runtime(), now.application()).operations());
    }

    boolean hasApplication() {
        Attachment now = running;
        return now != null && now.whileSealed().isEmpty();
    }

    private boolean hasOneStore() {
        return hasApplication() && folder().isEmpty();
    }

    SlotService slots() {
        return runtime().slots().seenBy(application().caller());
    }

    /** The mechanisms of a slot that the program is shown. */
    long[] listedMechanisms(long slot) {
        boolean showsNew = application()
                .settings()
                .showsNewMechanisms()
                .orElseGet(() -> runtime().config().values().flag(ConfigKey.SLOTS_NEW_MECHANISMS));
        return showsNew ? slots().mechanisms(slot) : slots().olderMechanisms(slot);
    }

    SessionService sessions() {
        return runtime().sessions();
    }

    ObjectService objects() {
        return runtime().objects();
    }

    KeyService keys() {
        return runtime().keys();
    }

    OperationStateService states() {
        return runtime().states();
    }

    MessageService messages() {
        return runtime().messages();
    }

    MessageSigningService messageSigning() {
        return runtime().messageSigning();
    }

    AwaitedCalls awaited() {
        return runtime().awaited();
    }

    SavedCalls saved() {
        return runtime().saved();
    }

    /** Whether nobody awaits the answer of the running call any more. */
    boolean isAbandoned() {
        Attachment now = running;
        return now == null || now.isAbandoned();
    }

    CryptoService crypto() {
        return runtime().crypto();
    }

    private Attachment running() {
        Attachment now = running;
        if (now == null) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("the library is not initialised: call C_Initialize first");
        }
        return now;
    }
}
