// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.FindingOperations.Measure;
import org.ferrohsm.core.text.Printable;

/** A finding with all its details, before it is known who reads it. */
final class Observation {
    private static final String DOCTOR = "ferrohsm doctor";

    /** What the text, the subject, the advice or the command gives away. */
    enum Detail {
        NONE,
        /** The names of public objects, which every program on the daemon's machine can read. */
        OBJECTS,
        /** The names of clients, people or private keys. */
        NAMES,
        /** Paths on the daemon's machine, or messages that may have some. */
        FILES
    }

    private final FindingKind kind;
    private final Optional<Long> slot;
    private final Level level;
    private final String text;
    private final List<Measure> measures = new ArrayList<>();
    private String subject = "";
    private String check;
    private String advice = "";
    private String command = DOCTOR;
    private Optional<Long> due = Optional.empty();
    private Detail detail = Detail.NONE;
    private String generalText = "";
    private String generalCommand = DOCTOR;

    Observation(FindingKind kind, Optional<Long> slot, Level level, String text) {
        this.kind = kind;
        this.slot = slot;
        this.level = level;
        this.text = text;
        check = kind.check();
    }

    /** Tells it from others of its kind, and must not change while its cause lasts. */
    Observation about(String name) {
        subject = name;
        return this;
    }

    /** Replaces the kind's word in {@code doctor}'s second column. */
    Observation check(String word) {
        check = word;
        return this;
    }

    Observation advice(String words) {
        advice = words;
        return this;
    }

    Observation command(String line) {
        command = line;
        return this;
    }

    Observation due(long millis) {
        due = Optional.of(millis);
        return this;
    }

    /** Adds a figure that every monitor may know, as the metric {@code ferrohsm_NAME}. */
    Observation measure(String name, String help, long value) {
        measures.add(new Measure(name, help, value));
        return this;
    }

    /** A reader who may not know this detail gets the kind's summary. */
    Observation reveals(Detail what) {
        return reveals(what, kind.summary(), DOCTOR);
    }

    /** A reader who may not know this detail gets the other text and command. */
    Observation reveals(Detail what, String otherText, String otherCommand) {
        detail = what;
        generalText = otherText;
        generalCommand = otherCommand;
        return this;
    }

    FindingKind kind() {
        return kind;
    }

    Optional<Long> slot() {
        return slot;
    }

    String subject() {
        return subject;
    }

    String text() {
        return text;
    }

    boolean hasMeasures() {
        return !measures.isEmpty();
    }

    Level level() {
        return level;
    }

    Optional<Long> due() {
        return due;
    }

    /** For a reader who may know details up to {@code allowed}. */
    Finding read(Detail allowed) {
        if (detail.compareTo(allowed) <= 0) {
            return finding(slot, subject, check, text, advice, command);
        }
        return finding(slot, "", kind.check(), level == Level.OK ? "in order" : generalText, "", generalCommand);
    }

    /** For a reader of another token. */
    Finding readFromElsewhere() {
        String words = "in another token, " + (level == Level.OK ? "all is in order" : kind.summary());
        return finding(Optional.empty(), "", kind.check(), words, "", DOCTOR);
    }

    private Finding finding(Optional<Long> where, String name, String word, String words, String how, String line) {
        boolean isOk = level == Level.OK;
        String column = (where.map(number -> "slot:" + number + " ").orElse("") + word).strip();
        return new Finding(
                kind.toString(),
                where,
                Printable.line(name),
                level,
                column,
                Printable.line(words),
                isOk ? "" : Printable.line(how),
                isOk ? "" : Printable.line(line),
                due,
                List.copyOf(measures));
    }
}
