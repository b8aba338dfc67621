// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The life of a store, in order, and what each step may leave behind. {@link Operations} performs the steps. */
enum Step {
    MIGRATE,
    FIRST_USE,
    TOKEN_INIT,
    CREATE,
    SIGN,
    CHANGE,
    CREATE_TOGETHER,
    PIN_CHANGE,
    ROTATE,
    IMPORT,
    ROOT_ROTATION,
    DESTROY,
    ROTATION_JOB,
    COPY,
    COPY_BACK,
    BACKUP,
    RESTORE;

    /** Stands for a new key's fingerprint until it has been seen once. */
    static final String ANY = "[0-9a-f]+";

    /** One more than a job rotates in a transaction. */
    static final int IMPORTED = 9;

    /** The keys of {@link #CREATE_TOGETHER}. Each has a thread, so that they share commits. */
    static final List<String> TOGETHER = List.of("one", "two", "three", "four");

    /** Whether the step fills a new store, which later steps use. */
    boolean moves() {
        return this == COPY || this == COPY_BACK || this == RESTORE;
    }

    /**
     * The states that an interruption may leave, from the one before the step to the one that it acknowledges. The names are those of {@link
     * Inspection}, and the values are patterns.
     */
    List<Map<String, String>> stages(Map<String, String> before) {
        List<Map<String, String>> stages = new ArrayList<>(List.of(moves() ? Map.of("original", "intact") : before));
        Map<String, String> state = new TreeMap<>(before);
        switch (this) {
            case MIGRATE, SIGN -> {}
            case FIRST_USE -> state.putAll(Map.of("log", "verified", "root", "1"));
            case TOKEN_INIT -> {
                state.put("pin", "none");
                stages.add(new TreeMap<>(state));
                state.put("pin", Operations.OLD_PIN);
            }
            case CREATE -> List.of("private signer", "public draft").forEach(name -> state.put(name, "active " + ANY));
            case CHANGE -> state.put("public signer", state.remove("public draft"));
            case CREATE_TOGETHER -> {
                for (String label : TOGETHER) {
                    for (Map<String, String> without : List.copyOf(stages)) {
                        Map<String, String> with = new TreeMap<>(without);
                        with.put("secret " + label, "active " + ANY);
                        stages.add(with);
                    }
                }
                return stages;
            }
            case PIN_CHANGE -> state.put("pin", Operations.NEW_PIN);
            case ROTATE -> List.of("private signer", "public signer").forEach(name -> rotate(state, name));
            case IMPORT ->
                IntStream.rangeClosed(1, IMPORTED).forEach(i -> state.put("secret aes" + i, "active " + ANY));
            case ROOT_ROTATION -> {
                state.put("root", "2 rotating");
                stages.add(new TreeMap<>(state));
                state.put("root", "2");
            }
            case DESTROY -> state.remove("private signer@1");
            case ROTATION_JOB -> {
                IntStream.range(1, IMPORTED).forEach(i -> rotate(state, "secret aes" + i));
                stages.add(new TreeMap<>(state));
                rotate(state, "secret aes" + IMPORTED);
            }
            case COPY, COPY_BACK -> {
                stages.add(Map.of("original", "retired"));
                state.put("original", "retired");
            }
            case BACKUP -> state.put("backup", "verified");
            case RESTORE -> state.put("original", "intact");
        }
        stages.add(state);
        return stages;
    }

    private static void rotate(Map<String, String> state, String name) {
        state.put(
                name + "@1",
                Objects.requireNonNull(state.put(name, "active " + ANY)).replace("active", "retired"));
    }
}
