// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.ClosedSecretException;
import org.ferrohsm.store.api.StoreException;

/**
 * The classes and frames of an exception that FerroHSM does not throw on purpose: a bug, or a lack of memory. It has
 * none of the messages, because a parser's message can quote a PIN, a key or plaintext.
 *
 * @param id a checksum of the classes and frames
 * @param type the exception's class
 * @param trace the lines below the class in a stack trace: the frames, and the causes with theirs
 */
public record UnexpectedFailure(String id, String type, List<String> trace) {
    /** How every message about such a failure begins (docs/spec/wire.md). */
    public static final String PREFIX = "internal error ";

    static final int MOST_CAUSES = 5;
    static final int MOST_FRAMES = 24;

    private static final int LONGEST_CHAIN = 32;

    /** Finds the unexpected exception that {@code failure} is, or only passes on. */
    public static Optional<UnexpectedFailure> in(Throwable failure) {
        List<Throwable> chain = chain(failure);
        for (int i = 0; i < chain.size(); i++) {
            Throwable each = chain.get(i);
            if (!isExpected(each) && !isWrapper(each) && (i == 0 || passesOn(chain.get(i - 1), each))) {
                return Optional.of(of(each));
            }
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
        List<String> trace = new ArrayList<>(frames(failure));
        for (Throwable cause :
                chain(failure).stream().skip(1).limit(MOST_CAUSES).toList()) {
            trace.add("  caused by " + cause.getClass().getName());
            trace.addAll(frames(cause));
        }
        String type = failure.getClass().getName();
        CRC32 sum = new CRC32();
        sum.update((type + (failure instanceof StackOverflowError ? recursion(failure) : trace))
                .getBytes(StandardCharsets.UTF_8));
        return new UnexpectedFailure(HexFormat.of().toHexDigits((int) sum.getValue()), type, List.copyOf(trace));
    }

    /** Whether an exception's class is one that FerroHSM throws or handles on purpose, so that its message may be shown. */
    public static boolean isExpected(Throwable failure) {
        return failure instanceof HsmException
                || failure instanceof StoreException
                || failure instanceof ClosedSecretException
                || failure instanceof IOException
                || failure instanceof UncheckedIOException
                || (isChecked(failure) && failure.getClass().getName().startsWith("org.ferrohsm."));
    }

    /** The words that both the log and the caller get. */
    public String message() {
        return PREFIX + id + " (" + type + ")";
    }

    /** Whether {@code outer} only reports its cause. Other faults explain theirs, such as a parser's refusal of a damaged file. */
    private static boolean passesOn(Throwable outer, Throwable cause) {
        if (outer instanceof HsmException known) {
            return switch (known.fault()) {
                case GENERAL_ERROR -> true;
                case FUNCTION_FAILED, HOST_MEMORY -> !isChecked(cause);
                default -> false;
            };
        }
        return isWrapper(outer) || (outer instanceof StoreException && !isChecked(cause));
    }

    private static boolean isWrapper(Throwable failure) {
        return failure instanceof CompletionException || failure instanceof ExecutionException;
    }

    private static boolean isChecked(Throwable failure) {
        return failure instanceof Exception && !(failure instanceof RuntimeException);
    }

    private static List<String> frames(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .limit(MOST_FRAMES)
                .map(frame -> "    at " + frame)
                .toList();
    }

    /** Finds the frames that repeat. The topmost ones differ with where the stack ran out, and would give one bug many ids. */
    private static Set<String> recursion(Throwable overflow) {
        Set<StackTraceElement> seen = new HashSet<>();
        Set<String> repeated = new TreeSet<>();
        for (StackTraceElement frame : overflow.getStackTrace()) {
            if (!seen.add(frame)) {
                repeated.add(frame.toString());
            }
        }
        return repeated;
    }

    /** Lists an exception and its causes, each once. */
    private static List<Throwable> chain(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Throwable> chain = new ArrayList<>();
        Throwable each = failure;
        while (each != null && chain.size() < LONGEST_CHAIN && seen.add(each)) {
            chain.add(each);
            each = each.getCause();
        }
        return chain;
    }
}
