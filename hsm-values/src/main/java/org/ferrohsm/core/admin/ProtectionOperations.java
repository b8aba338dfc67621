// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Whether the keys under a token's quorum are as safe as the threat model assumes (docs/reference/protection.md). */
public interface ProtectionOperations {
    /** The verdict on a key. */
    enum Standing {
        PROTECTED("protected"),
        /** All conditions hold, but the policy asks for no approval of the key's use. */
        KEPT("only kept: nobody destroys it alone, but its use needs no approval"),
        NOT_PROTECTED("NOT protected"),
        /** Nothing was found, but not everything was looked at. */
        NOT_CHECKED("not checked");

        private final String words;

        Standing(String words) {
            this.words = words;
        }

        /** For people. */
        public String words() {
            return words;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A condition that does not hold, or was not checked. */
    record Gap(String condition, String problem, String remedy) {
        /** The one condition whose gap means "unknown", and not "unsafe". */
        public static final String CHECKED = "checked";

        public boolean isFailure() {
            return !condition.equals(CHECKED);
        }

        @Override
        public String toString() {
            return problem + ": " + remedy;
        }
    }

    /** The verdict on some keys that have the same gaps. {@code keys} names them for people. */
    record KeyVerdict(String keys, Standing standing, List<Gap> gaps) {
        public String headline() {
            return keys + ": " + standing.words();
        }
    }

    /**
     * The verdicts of one token; none if its policy puts no key under a quorum.
     *
     * @param binding whether a key that is not protected is an error, and not just a warning
     * @param rehearsal whether this is a scratch store
     * @param unverifiable what the verdicts assume, because the daemon cannot check it. Further remarks follow, each after {@link #NEXT_REMARK}
     */
    record Report(List<KeyVerdict> verdicts, boolean binding, boolean rehearsal, String unverifiable) {
        /** Separates the remarks in {@code unverifiable}. */
        public static final String NEXT_REMARK = ".\n";

        public static final Report NONE = new Report(List.of(), false, false, "");

        public static Report notChecked(String why, String remedy) {
            List<Gap> gaps = List.of(new Gap(Gap.CHECKED, why, remedy));
            return new Report(
                    List.of(new KeyVerdict("keys under a quorum", Standing.NOT_CHECKED, gaps)), false, false, "");
        }

        /** What holds for all verdicts, for people. */
        public List<String> remarks() {
            List<String> remarks = new ArrayList<>();
            if (rehearsal) {
                remarks.add(
                        "This is a rehearsal in a scratch store, which protects no key. docs/start/production.md sets up a real one.");
            }
            if (!unverifiable.isEmpty()) {
                remarks.addAll(
                        ("FerroHSM cannot check " + unverifiable + ".").lines().toList());
            }
            return remarks;
        }

        /** The report for a program. */
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("verdicts", verdicts.stream().map(Report::fields).toList());
            fields.put("binding", binding);
            fields.put("rehearsal", rehearsal);
            fields.put("remarks", remarks());
            return fields;
        }

        private static Map<String, Object> fields(KeyVerdict verdict) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("keys", verdict.keys());
            fields.put("verdict", verdict.standing().toString());
            fields.put("gaps", verdict.gaps().stream().map(Report::fields).toList());
            return fields;
        }

        private static Map<String, Object> fields(Gap gap) {
            return new TreeMap<>(
                    Map.of("condition", gap.condition(), "problem", gap.problem(), "remedy", gap.remedy()));
        }
    }

    /**
     * The verdicts of the session's token. Its keys can be read only after a login.
     *
     * @param allKeys whether to read every key, however long that takes
     */
    Report verdicts(long session, boolean allKeys);

    /** The same for a client or a person with the right {@code monitor}, without the names that it may not see. */
    Report monitor(String credential);
}
