// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/** The tokens that the setting {@code remote} names: that of a file, or one for each file of a folder. */
public final class RemoteTokens implements AutoCloseable {
    /**
     * A token that has answered.
     *
     * @param applications makes more applications, which share what is known of its nodes
     * @param first the application that has asked, in which nobody logs in
     */
    public record Found(TokenInSlot token, Supplier<Cryptoki> applications, Cryptoki first) {}

    /** The tokens in the order of their files, and why each of the others is missing. */
    public record Listing(List<Found> found, List<HsmException> missing) {}

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(30);

    private final List<Source> sources = new ArrayList<>();
    private final Program program;
    private final Patience patience;
    private final LongSupplier nanos;

    /**
     * Connects to nothing yet.
     *
     * @throws HsmException ARGUMENTS_BAD if a setting, or a folder or one of its files, cannot be used
     */
    public RemoteTokens(ConfigValues config, String programName, LongSupplier nanos) {
        Path named = config.remote().orElseThrow();
        this.program = Program.of(programName, config);
        this.patience = Patience.of(config);
        this.nanos = nanos;
        RemoteFile.named(named).forEach(file -> sources.add(new Source(new Dialer(file, nanos))));
        if (isSeveral()) {
            sources.forEach(source -> source.dialer.file());
        }
    }

    public boolean isSeveral() {
        return sources.size() > 1;
    }

    /**
     * Asks for the tokens. Of several, one whose nodes do not answer holds up the others for only one round.
     *
     * @param retry whether to ask also those that have failed a moment ago
     * @throws HsmException why the first is missing, if all are
     */
    public synchronized Listing list(boolean retry) {
        Deadline deadline = Deadline.after(patience.search(), nanos).orEarlier(patience.limit(nanos));
        for (boolean again = retry; ; again = true) {
            Listing listing = new Listing(new ArrayList<>(), new ArrayList<>());
            for (Source source : sources) {
                try {
                    listing.found.addAll(isSeveral() ? source.askOnce(again) : source.ask());
                } catch (HsmException e) {
                    listing.missing.add(e);
                }
            }
            if (listing.missing.size() < sources.size()) {
                return listing;
            }
            boolean mayHelp = !again || listing.missing.stream().anyMatch(e -> e.fault() == Fault.DEVICE_ERROR);
            if (!isSeveral() || !mayHelp || deadline.hasPassed()) {
                throw listing.missing.get(0);
            }
            Failover.pause();
        }
    }

    /** Ends the applications that have asked. */
    @Override
    public void close() {
        sources.forEach(source -> source.first.close());
    }

    private final class Source {
        private final Dialer dialer;
        private final RemoteTransport transport;
        private final Cryptoki first;
        private List<Found> found = List.of();
        private @Nullable HsmException failure;
        private Deadline nextTry = Deadline.after(Duration.ZERO, nanos);

        Source(Dialer dialer) {
            this.dialer = dialer;
            this.transport = new RemoteTransport(dialer, patience, program, nanos);
            this.first = new DaemonCryptoki(transport);
        }

        List<Found> ask() {
            return first.tokens().stream()
                    .map(token -> new Found(token, this::application, first))
                    .toList();
        }

        List<Found> askOnce(boolean retry) {
            if (found.isEmpty()) {
                if (failure != null && !retry && !nextTry.hasPassed()) {
                    throw failure;
                }
                try {
                    transport.application().connectOnce();
                    found = ask();
                } catch (HsmException e) {
                    failure = e;
                    nextTry = Deadline.after(BETWEEN_TRIES, nanos);
                    throw e;
                }
            }
            return found;
        }

        private Cryptoki application() {
            return new DaemonCryptoki(new RemoteTransport(dialer, patience, program, nanos));
        }
    }
}
