// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.ferrohsm.core.config.CallerSettings;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.quota.MemoryCharge;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.token.HandleSource;
import org.ferrohsm.core.token.TokenAccess;
import org.jspecify.annotations.Nullable;

/**
 * One application: a process that loaded the library, a client of the daemon, a Java provider. Sessions, logins and
 * handles belong to it and mean nothing to any other (PKCS#11 3.2 section 2.4).
 */
public final class Application {
    private volatile long @Nullable [] slots;

    private final Caller caller;
    private final Quota quota;
    private final Map<UUID, MemoryCharge> tokenMemory = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private final String purpose;
    private final CallerSettings settings;
    private final HandleSource handles;
    private final HandleSource objectHandles;
    private final long number;
    private final SavedStates savedStates = new SavedStates();
    private final Map<Long, Session> sessions = new ConcurrentHashMap<>();
    private final Map<Long, Session> aliases = new ConcurrentHashMap<>();
    private final Map<UUID, TokenAccess> tokens = new ConcurrentHashMap<>();

    /**
     * An application.
     *
     * @param caller the process behind it
     * @param purpose what it says it is doing, empty if it says nothing
     */
    public Application(Caller caller, Quota quota, String purpose, SecureRandom random) {
        this(caller, quota, purpose, CallerSettings.NONE, random, new HandleSource(random));
    }

    /** The same with the program's own settings, and a given source of object handles. Those of sessions stay random, because records and leases have them. */
    public Application(
            Caller caller,
            Quota quota,
            String purpose,
            CallerSettings settings,
            SecureRandom random,
            HandleSource objectHandles) {
        this.settings = settings;
        this.objectHandles = objectHandles;
        this.caller = caller;
        this.quota = quota;
        this.purpose = purpose;
        this.handles = new HandleSource(random);
        this.number = handles.next();
    }

    /** As audit records call it. */
    public String name() {
        return caller.program();
    }

    /** A random number, by which a client can tell this application from one in a restarted daemon. */
    public long number() {
        return number;
    }

    /** The process behind it. */
    public Caller caller() {
        return caller;
    }

    /** The account that it runs under, e.g. {@code uid:1000}. */
    public String account() {
        return caller.account();
    }

    /** What it says it is doing, for approvers; nothing checks it. */
    public String purpose() {
        return purpose;
    }

    public CallerSettings settings() {
        return settings;
    }

    /** The limits of its user. */
    public Quota quota() {
        return quota;
    }

    /** Charges the user for what the application keeps in memory of a token. */
    void measure(TokenAccess access) {
        if (!quota.isLimited()) {
            return;
        }
        MemoryCharge memory = tokenMemory.computeIfAbsent(access.token(), token -> quota.charge());
        memory.set(access.footprint());
        if (closed) {
            memory.release();
        }
    }

    /** The same for all its tokens. */
    public void measure() {
        tokens.values().forEach(this::measure);
    }

    public HandleSource handles() {
        return objectHandles;
    }

    public SavedStates savedStates() {
        return savedStates;
    }

    /** The application's access to a token, made by {@code maker} the first time. */
    public TokenAccess access(UUID token, Function<UUID, TokenAccess> maker) {
        TokenAccess known = tokens.get(token);
        return known != null ? known : tokens.computeIfAbsent(token, maker);
    }

    /** Opens a session. */
    public Session open(TokenAccess access, long slot, boolean readWrite, boolean asynchronous) {
        Session session = new Session(this, access, handles.next(), slot, readWrite, asynchronous);
        sessions.put(session.handle(), session);
        access.sessionOpened(readWrite);
        if (closed) {
            close(session);
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("another thread has called C_Finalize");
        }
        return session;
    }

    /**
     * Makes a session known by a handle that the program has chosen. Audit records and leases keep the session's own, which no other
     * application can choose too.
     *
     * @return false if the handle is in use, or could be one of ours
     */
    public boolean alias(Session session, long handle) {
        if (handle == 0 || HandleSource.mayGive(handle) || aliases.putIfAbsent(handle, session) != null) {
            return false;
        }
        session.alias = handle;
        if (!sessions.containsKey(session.handle())) {
            aliases.remove(handle);
        }
        return true;
    }

    /**
     * The session behind a handle.
     *
     * @throws org.ferrohsm.core.fault.HsmException SESSION_HANDLE_INVALID
     */
    public Session session(long handle) {
        Session session = (HandleSource.mayGive(handle) ? sessions : aliases).get(handle);
        if (session == null) {
            throw Fault.SESSION_HANDLE_INVALID.because("there is no session " + handle);
        }
        return session;
    }

    public boolean hasSession(long handle) {
        return sessions.containsKey(handle) || aliases.containsKey(handle);
    }

    /** The session for which the program has chosen this handle. */
    public Optional<Session> aliased(long handle) {
        return Optional.ofNullable(aliases.get(handle));
    }

    /** Fixes the slots that the application is shown until it asks for their number again (PKCS#11 3.2 section 5.5.1). */
    public void fixSlots(long[] ids) {
        slots = ids.clone();
    }

    /** The slots that it is shown: those that were fixed, else the {@code present} ones. */
    public long[] shownSlots(long[] present) {
        long[] fixed = slots;
        return fixed == null ? present : fixed.clone();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Whether a session is open. */
    public boolean hasSessions() {
        return !sessions.isEmpty();
    }

    /** Whether it has something that exists nowhere else. No call may be running. */
    public boolean hasSessionObjectsOrOperations() {
        return tokens.values().stream().anyMatch(TokenAccess::hasSessionObjects)
                || sessions.values().stream().anyMatch(Session::hasOperations);
    }

    /** Sessions with a token's slot. */
    public Collection<Session> sessions(long slot) {
        List<Session> found = new ArrayList<>();
        for (Session session : sessions.values()) {
            if (session.slot() == slot) {
                found.add(session);
            }
        }
        return found;
    }

    /**
     * Closes a session with its objects.
     *
     * @throws org.ferrohsm.core.fault.HsmException SESSION_HANDLE_INVALID if it has been closed
     */
    public void close(Session session) {
        if (!sessions.remove(session.handle(), session)) {
            throw Fault.SESSION_HANDLE_INVALID.because("the session has been closed");
        }
        aliases.remove(session.alias);
        synchronized (session) {
            session.close();
        }
        session.access().sessionClosed(session.handle(), session.readWrite());
        measure(session.access());
    }

    /** Closes all sessions, logins and tokens, and gives the sessions that were open. */
    public Collection<Session> close() {
        closed = true;
        List<Session> open = List.copyOf(sessions.values());
        open.forEach(this::close);
        tokens.values().forEach(TokenAccess::close);
        tokens.clear();
        tokenMemory.values().forEach(MemoryCharge::release);
        return open;
    }
}
