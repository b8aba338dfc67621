// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.threshold;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Authorities;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Network;
import org.ferrohsm.core.http.NoAnswerException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.seal.provider.SealConfig;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.core.threshold.Answer.Kind;
import org.jspecify.annotations.Nullable;

/** The way to one co-signer, as its file in {@code cosigner.folder} gives it. The files are read for each question, since tokens get replaced. */
final class Link {
    /** After this long without an answer, others are asked first. */
    static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final int LONGEST_REASON = 400;
    private static final Duration CONNECT = Duration.ofSeconds(30);

    private record Sender(byte[] authorities, HttpSender http) {}

    private final Path file;
    private final Proxies proxies;
    private final Map<Kind, LongAdder> counts = new EnumMap<>(Kind.class);
    private final Map<UUID, Long> unanswered = new ConcurrentHashMap<>();
    private volatile @Nullable Sender sender;
    private volatile boolean up;
    private volatile String cause = "";

    Link(Path file, Proxies proxies) {
        this.file = file;
        this.proxies = proxies;
        Stream.of(Kind.values()).forEach(kind -> counts.put(kind, new LongAdder()));
    }

    /** Whether it has left a question waiting, so that asking it again would only tie up a thread and a connection. */
    boolean isLagging() {
        long now = System.nanoTime();
        return unanswered.values().stream().anyMatch(asked -> !up || now - asked > PATIENCE_NANOS);
    }

    /** Why it was last unavailable, with files and addresses. */
    String cause() {
        return cause;
    }

    long count(Kind kind) {
        return Objects.requireNonNull(counts.get(kind)).sum();
    }

    void add(Kind kind) {
        Objects.requireNonNull(counts.get(kind)).increment();
    }

    /** Waits for the answer until a value of {@link System#nanoTime}. */
    Answer ask(Card member, Question question, long deadline) {
        unanswered.put(question.id(), System.nanoTime());
        try {
            Answer answer = exchange(member, question, deadline);
            up = answer.kind() != Kind.UNAVAILABLE;
            if (question.step() != Question.Step.PING) {
                add(answer.kind());
            }
            return answer;
        } finally {
            unanswered.remove(question.id());
        }
    }

    private Answer exchange(Card member, Question question, long deadline) {
        HttpAnswer reply;
        try {
            reply = post(question.encode(), deadline);
        } catch (HsmException | GeneralSecurityException e) {
            return unavailable(member, "has no valid file in cosigner.folder", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return unavailable(
                    member,
                    e instanceof NoAnswerException ? "does not answer" : "cannot be reached",
                    e.getMessage() + Network.advice());
        }
        if (reply.status() != 200) {
            return refusal(member, reply);
        }
        try {
            return new Answer(member, Kind.OK, question.contentOf(reply.body()), "");
        } catch (HsmException e) {
            return Answer.wrong(member, String.valueOf(e.getMessage()));
        }
    }

    private Answer refusal(Card member, HttpAnswer reply) {
        String detail = FlatJson.read(reply.body()).getOrDefault("/detail", reply.describe());
        String reason = Printable.line(detail.substring(0, Math.min(detail.length(), LONGEST_REASON)));
        return switch (reply.status()) {
            case 400, 403, 422 -> Answer.failure(member, Kind.REFUSED, "refuses (" + reason + ")");
            case 409 -> Answer.failure(member, Kind.STALE, "is out of step (" + reason + ")");
            case 412 -> Answer.failure(member, Kind.RESTARTED, "lost the first round (" + reason + ")");
            case 401 -> unavailable(member, "does not accept the front's API token", reason);
            case 404 -> unavailable(member, "is not a co-signer", reason);
            default -> unavailable(member, "is not available (HTTP status " + reply.status() + ")", reason);
        };
    }

    private Answer unavailable(Card member, String problem, String why) {
        cause = why;
        return Answer.failure(member, Kind.UNAVAILABLE, problem);
    }

    private HttpAnswer post(byte[] body, long deadline) throws IOException, GeneralSecurityException {
        SealConfig config = new SealConfig(file);
        if (!config.has("address")
                || !config.has("token-file")
                || !Set.of("address", "token-file", "ca-file").containsAll(config.keys())) {
            throw config.wrong(
                    config.keys().isEmpty()
                            ? "is missing or empty: see docs/operate/cosigners.md"
                            : "must set address and token-file, and nothing else but ca-file");
        }
        URI uri = URI.create(config.url("address", "") + "/api/v1/cosign");
        Map<String, String> headers = Map.of(
                "Authorization", "Bearer " + config.token("token-file"), "Content-Type", "application/octet-stream");
        HttpSender http = sender(config.has("ca-file") ? config.content("ca-file") : new byte[0]);
        try {
            return http.send("POST", uri, headers, body, until(deadline));
        } catch (NoAnswerException e) {
            // The co-signer may have closed an idle connection. Every question can be repeated.
            if (deadline - System.nanoTime() < PATIENCE_NANOS) {
                throw e;
            }
            return http.send("POST", uri, headers, body, until(deadline));
        }
    }

    private static Duration until(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private HttpSender sender(byte[] authorities) throws IOException, GeneralSecurityException {
        Sender known = sender;
        if (known == null || !Arrays.equals(known.authorities, authorities)) {
            known = new Sender(
                    authorities,
                    new HttpSender(
                            CONNECT, authorities.length == 0 ? null : Authorities.trusting(authorities), proxies));
            sender = known;
        }
        return known.http;
    }
}
