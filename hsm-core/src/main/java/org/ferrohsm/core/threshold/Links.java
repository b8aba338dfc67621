// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.threshold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.core.admin.CosignerOperations.AnswerCount;
import org.ferrohsm.core.admin.CosignerOperations.MemberHealth;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.threshold.Question.Step;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.PolicyTags;

/** This node's ways to its co-signers. It starts no thread and reads no file until one of them is asked. */
public final class Links implements AutoCloseable {
    private static final String ASKING = "asking a co-signer";
    private static final String SUFFIX = ".conf";
    private static final Duration PING = Duration.ofSeconds(2);
    private static final byte[] NOTHING = new byte[0];

    private final Supplier<Path> folder;
    private final Supplier<Proxies> proxies;
    private final Duration timeout;
    private final SecureRandom random;
    private final Map<String, Link> links = new ConcurrentHashMap<>();
    private final FailureLog failures;
    private final boolean isTrial;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "ferrohsm-cosigner");
        thread.setDaemon(true);
        return thread;
    });

    /** A trial copy asks nobody: its co-signers are the real ones, and would sign, replace or erase for it. */
    public Links(
            Supplier<Path> folder,
            Supplier<Proxies> proxies,
            Duration timeout,
            SecureRandom random,
            FailureLog failures,
            boolean isTrial) {
        this.isTrial = isTrial;
        this.folder = folder;
        this.proxies = proxies;
        this.timeout = timeout;
        this.random = random;
        this.failures = failures;
    }

    /** How long a signature may take. */
    public Duration timeout() {
        return timeout;
    }

    /** Asks some members the same. {@code deadline} is a value of {@link System#nanoTime}. */
    Round ask(Group group, List<Card> members, Step step, byte[] body, byte[] input, long deadline) {
        byte[] digest = group.digest();
        return new Round(
                this,
                members,
                deadline,
                member -> new Question(
                        step,
                        digest,
                        group.token(),
                        group.object(),
                        member.publicKey(),
                        Identities.next(random),
                        body,
                        input));
    }

    /** Everybody's answer, in the order of the members. */
    public List<Answer> askAll(Group group, List<Card> members, Step step, byte[] body, Duration limit) {
        return ask(group, members, step, body, NOTHING, System.nanoTime() + limit.toNanos())
                .all();
    }

    /** Why a member was last unavailable. It can name files and addresses. */
    public String cause(Card member) {
        return link(member.name()).cause();
    }

    /** Asks each co-signer that has a file whether it is there. */
    public List<MemberHealth> health() {
        UUID none = new UUID(0, 0);
        byte[] zeros = new byte[Codec.DIGEST];
        List<Card> all = names().stream().map(name -> new Card(name, none, "")).toList();
        return new Round(
                        this,
                        all,
                        System.nanoTime() + PING.toNanos(),
                        member -> new Question(
                                Step.PING, zeros, none, none, zeros, Identities.next(random), NOTHING, NOTHING))
                .all().stream()
                        .map(answer -> new MemberHealth(
                                answer.member().name(),
                                answer.isOk(),
                                Stream.of(Answer.Kind.values())
                                        .map(kind -> new AnswerCount(
                                                kind.toString(),
                                                link(answer.member().name()).count(kind)))
                                        .toList()))
                        .toList();
    }

    private List<String> names() {
        if (isTrial || !Files.isDirectory(folder.get())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder.get())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(PolicyTags.NAME.asMatchPredicate())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("cosigner.folder cannot be read: check its owner and permissions", e);
        }
    }

    Link link(String name) {
        return links.computeIfAbsent(name, absent -> new Link(folder.get().resolve(name + SUFFIX), proxies.get()));
    }

    /** Asks a member in another thread. An exception there becomes the member's answer, so the caller gets its id without waiting. */
    void start(Card member, Supplier<Answer> asking, Consumer<Answer> onAnswer) {
        if (isTrial) {
            onAnswer.accept(
                    Answer.failure(member, Answer.Kind.UNAVAILABLE, "is not asked, because this is a trial copy"));
            return;
        }
        threads.execute(() -> {
            Answer answer;
            try {
                answer = asking.get();
                failures.succeeded(ASKING);
            } catch (RuntimeException | Error e) {
                answer = Answer.failure(
                        member, Answer.Kind.UNAVAILABLE, "could not be asked: " + failures.failed(ASKING, e));
            }
            onAnswer.accept(answer);
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
