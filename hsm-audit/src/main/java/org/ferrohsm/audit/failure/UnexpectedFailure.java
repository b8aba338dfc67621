// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;

/**
 * The classes and frames of an exception that FerroHSM does not throw on purpose: a bug, or a lack of memory. It has
 * none of the messages, because a parser's message can quote a PIN, a key or plaintext.
 *
 * @param id the same for the same classes and frames, in every process
 * @param type the exception's class
 * @param trace the lines below the class in a stack trace: the frames, and the causes with theirs
 */
public record UnexpectedFailure(String id, String type, List<String> trace) {
    static final int MOST_CAUSES = 5;
    static final int MOST_FRAMES = 24;

    private static final int MOST_LINKS = 32;

    /** Finds the unexpected exception that {@code failure} is, or only passes on. */
    public static Optional<UnexpectedFailure> in(Throwable failure) {
        boolean isPassedOn = true;
        for (Throwable each : chain(failure)) {
            if (isPassedOn && !isWrapper(each) && !isExpected(each)) {
                return Optional.of(of(each));
            }
            isPassedOn = isWrapper(each) || (each instanceof HsmException known && known.fault() == Fault.GENERAL_ERROR);
        }
        return Optional.empty();
    }

    /** Returns what users may be told of any failure: the message of an expected one, or else {@link #message}. */
    public static String describe(Throwable failure) {
        return in(failure).map(UnexpectedFailure::message).orElseGet(() -> {
            Throwable cause = Objects.requireNonNullElse(isWrapper(failure) ? failure.getCause() : null, failure);
            return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        });
    }

    /** Takes the classes and frames of {@code failure} and its causes, whatever it is. */
    public static UnexpectedFailure of(Throwable failure) {
        List<String> trace = new ArrayList<>();
        for (Throwable each : chain(failure).stream().limit(1 + MOST_CAUSES).toList()) {
            if (each != failure) {
                trace.add("caused by " + each.getClass().getName());
            }
            StackTraceElement[] frames = each.getStackTrace();
            for (int i = 0; i < Math.min(frames.length, MOST_FRAMES); i++) {
                trace.add("  at " + frames[i]);
            }
        }
        String type = failure.getClass().getName();
        CRC32 sum = new CRC32();
        sum.update((type + trace).getBytes(StandardCharsets.UTF_8));
        return new UnexpectedFailure(String.format("%08x", sum.getValue()), type, List.copyOf(trace));
    }

    /** The words that both the log and the caller get. */
    public String message() {
        return "internal error " + id + " (" + type + ")";
    }

    private static boolean isWrapper(Throwable failure) {
        return failure instanceof CompletionException || failure instanceof ExecutionException;
    }

    private static boolean isExpected(Throwable failure) {
        boolean isChecked = failure instanceof Exception && !(failure instanceof RuntimeException);
        return failure instanceof HsmException
                || failure instanceof StoreException
                || failure instanceof IOException
                || failure instanceof UncheckedIOException
                || (isChecked && failure.getClass().getName().startsWith("org.ferrohsm."));
    }

    /** Lists an exception and its causes, each once. */
    private static List<Throwable> chain(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Throwable> chain = new ArrayList<>();
        for (Throwable each = failure; each != null && chain.size() < MOST_LINKS && seen.add(each); each = each.getCause()) {
            chain.add(each);
        }
        return chain;
    }
}
