// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreException;

/** One look at a store or one of its tokens: what a source of findings works with, and where it puts them. */
final class Examination {
    private final HsmRuntime runtime;
    private final Reader reader;
    private final long now;
    private final Optional<Long> slot;
    private final List<Observation> all;

    Examination(HsmRuntime runtime, Reader reader) {
        this(runtime, reader, runtime.clock().millis(), Optional.empty(), new ArrayList<>());
    }

    private Examination(HsmRuntime runtime, Reader reader, long now, Optional<Long> slot, List<Observation> all) {
        this.runtime = runtime;
        this.reader = reader;
        this.now = now;
        this.slot = slot;
        this.all = all;
    }

    /** The same look, whose findings belong to the token in a slot. */
    Examination of(long token) {
        return new Examination(runtime, reader, now, Optional.of(token), all);
    }

    HsmRuntime runtime() {
        return runtime;
    }

    Reader reader() {
        return reader;
    }

    /** Whether a source may read everything and ask other machines. Otherwise its cost must not grow with what is stored. */
    boolean isThorough() {
        return reader.isThorough();
    }

    /** The tokens that can be read. Each other one is a finding. */
    List<TokenDescription> tokens() {
        List<TokenDescription> tokens = new ArrayList<>();
        for (long each : runtime.slots().slotIds(true)) {
            of(each).ask(() -> runtime.slots().description(each).ifPresent(tokens::add));
        }
        return tokens;
    }

    /** The reader's session with this token, if its user has logged in. */
    Optional<Session> user() {
        return reader.session()
                .filter(session -> slot.equals(Optional.of(session.slot()))
                        && session.access().role() == Role.USER);
    }

    /** A command for this token. */
    String command(String words) {
        return "ferrohsm " + words
                + slot.map(number -> " --token slot:" + number).orElse("");
    }

    /** The clock's time, in milliseconds since 1970. */
    long now() {
        return now;
    }

    Observation ok(FindingKind kind, String text) {
        return add(kind, Level.OK, text);
    }

    Observation warning(FindingKind kind, String text) {
        return add(kind, Level.WARNING, text);
    }

    Observation urgent(FindingKind kind, String text) {
        return add(kind, Level.URGENT, text);
    }

    Observation error(FindingKind kind, String text) {
        return add(kind, Level.ERROR, text);
    }

    Observation add(FindingKind kind, Level level, String text) {
        return add(new Observation(kind, slot, level, text));
    }

    Observation add(Observation observation) {
        all.add(observation);
        return observation;
    }

    boolean has(FindingKind kind, String subject) {
        return all.stream()
                .anyMatch(each -> each.kind() == kind && each.subject().equals(subject));
    }

    /** A source that fails must not hide what the others find. */
    void ask(Runnable source) {
        try {
            source.run();
        } catch (StoreException e) {
            failed(Transactions.fault(e));
        } catch (HsmException e) {
            if (e.fault() == Fault.FUNCTION_CANCELED) {
                throw e;
            }
            failed(e);
        }
    }

    /** The same for a source whose failure comes before all that has been found. */
    void askFirst(Runnable source) {
        Examination own = new Examination(runtime, reader, now, slot, new ArrayList<>());
        own.ask(source);
        own.all.forEach(first ->
                all.removeIf(each -> each.slot().equals(slot) && each.text().equals(first.text())));
        all.addAll(0, own.all);
    }

    private void failed(HsmException failure) {
        FindingKind kind = slot.isPresent() ? FindingKind.TOKEN : FindingKind.STORE;
        String text = String.valueOf(failure.getMessage());
        if (all.stream()
                .noneMatch(each -> each.slot().equals(slot) && each.text().equals(text))) {
            error(kind, text).advice("see docs/operate/troubleshooting.md").reveals(Observation.Detail.FILES);
        }
    }

    List<Observation> observations() {
        return all;
    }

    /** A time as findings write it. */
    static Instant moment(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
