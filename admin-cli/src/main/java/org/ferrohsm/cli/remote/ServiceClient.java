// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.NoAnswerException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.WebDocument;
import org.jspecify.annotations.Nullable;

/** Calls one server. It follows no redirect, so a credential goes nowhere else. */
public final class ServiceClient {
    /** How long a server may be away, as during a restart, unless the caller says otherwise. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The service itself gives up on its daemon after 30 seconds. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(90);

    /** A backup is complete before its first byte is sent. */
    private static final Duration DOWNLOAD_PAUSE = Duration.ofMinutes(30);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    /** The signatures of 1,000 files with ML-DSA have 6 MiB. */
    private static final int MAX_ANSWER = 8 << 20;

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final String origin;
    private final HttpSender sender;
    private final HttpSender downloads;

    /** Only the scheme, host and port of {@code url} count, so it can be a link. {@code tls} is null for Java's own trust. */
    public ServiceClient(String url, @Nullable SSLContext tls, Proxies proxies) {
        this.origin = originOf(url);
        this.sender = new HttpSender(ANSWER_WITHIN, tls, proxies, MAX_ANSWER);
        this.downloads = new HttpSender(DOWNLOAD_PAUSE, tls, proxies);
    }

    /** The scheme, host and port of an address to which a credential may be sent. */
    public static String originOf(String url) {
        try {
            URI uri = new URI(url.strip());
            if (uri.getScheme() == null
                    || uri.getHost() == null
                    || uri.getUserInfo() != null
                    || uri.getPort() > 65535) {
                throw new URISyntaxException("", "");
            }
            String origin = (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
            if (!WebDocument.isSafe(origin + "/")) {
                throw new CliException(
                        ExitCode.USAGE, origin + " would send credentials over the network unencrypted: use https://");
            }
            return origin;
        } catch (URISyntaxException e) {
            // The text is not repeated, since a link can hold a secret.
            throw new CliException(ExitCode.USAGE, "the server's address must look like https://hsm.example.org");
        }
    }

    public String origin() {
        return origin;
    }

    /** Tries once. */
    public Answer send(Call call) {
        try {
            return attempt(call);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Tries a call without a body once. The body of an answer with status 200 goes to {@code file}. */
    public Answer download(Call call, OutputStream file) {
        try {
            return new Answer(
                    origin, downloads.download(call.method(), URI.create(origin + call.path()), call.headers(), file));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Tries again for {@link #PATIENCE} while the server is away or busy. The call must do no harm if it arrives twice. */
    public Answer sendPatiently(Call call) {
        return sendPatiently(() -> call, patienceFromNow(), outage -> {});
    }

    /**
     * The same for as long as the caller is {@code patient}.
     *
     * @param call is asked before each try, since a credential can expire meanwhile
     * @param away is told the cause of the first failure that will be tried again
     */
    public Answer sendPatiently(Supplier<Call> call, BooleanSupplier patient, Consumer<String> away) {
        Duration pause = FIRST_PAUSE;
        for (boolean first = true; ; first = false) {
            String cause;
            Optional<Duration> asked = Optional.empty();
            try {
                Answer answer = attempt(call.get());
                if (!answer.http().isTransient() || !patient.getAsBoolean()) {
                    return answer;
                }
                cause = answer.problem();
                asked = answer.http().retryAfter();
            } catch (IOException e) {
                if (!(e instanceof NoAnswerException) || !patient.getAsBoolean()) {
                    throw failure(e);
                }
                cause = String.valueOf(e.getMessage());
            }
            if (first) {
                away.accept(cause);
            }
            pause(shorter(asked.filter(time -> !time.isZero()).orElse(pause), LONGEST_PAUSE));
            pause = shorter(pause.multipliedBy(2), LONGEST_PAUSE);
        }
    }

    /** True until {@link #PATIENCE} has passed. */
    public static BooleanSupplier patienceFromNow() {
        long until = Machine.clock().millis() + PATIENCE.toMillis();
        return () -> Machine.clock().millis() < until;
    }

    /** Lets time pass between two calls. */
    public static void pause(Duration time) {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.CANCELLED, "the command was interrupted while it waited");
        }
    }

    private Answer attempt(Call call) throws IOException {
        return new Answer(
                origin,
                sender.sendOneOfFew(call.method(), URI.create(origin + call.path()), call.headers(), call.body()));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static CliException failure(IOException cause) {
        return cause instanceof SSLException
                ? new CliException(
                        ExitCode.USAGE, cause.getMessage() + ". If it is from a private CA, name that with --ca FILE")
                : new CliException(ExitCode.DAMAGED, String.valueOf(cause.getMessage()));
    }
}
