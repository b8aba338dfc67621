// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.text.Printable;

/**
 * Which JWTs of an issuer stand for a client (docs/spec/service.md). Every claim that is named must match one of its patterns.
 *
 * @param subject the exact {@code sub}, or empty. A star in it is no wildcard, because earlier releases have stored such subjects
 * @param claims each is {@code CLAIM=PATTERN}, in order
 */
public record JwtConditions(String subject, List<String> claims) {
    private static final String SUBJECT = "sub";
    private static final int MAX_PATTERNS = 32;

    public JwtConditions {
        claims = claims.stream().distinct().sorted().toList();
    }

    /** From what people write, where the subject is a pattern too, or empty. */
    public static JwtConditions of(String subject, Map<String, List<String>> claims) {
        List<String> terms = new ArrayList<>();
        claims.forEach((claim, patterns) -> {
            if (claim.contains("=") || patterns.isEmpty()) {
                throw refusal("the claim " + Printable.line(claim) + " needs a value, and its name cannot have =");
            }
            if (!subject.isEmpty() && isSubject(claim)) {
                throw refusal("the subject is given twice: leave it out, or the claim sub");
            }
            patterns.forEach(pattern -> terms.add(claim + "=" + pattern));
        });
        if (!subject.contains("*")) {
            return new JwtConditions(subject, terms);
        }
        terms.add(SUBJECT + "=" + subject);
        return new JwtConditions("", terms);
    }

    private static boolean isSubject(String claim) {
        return JwtClaims.pointer(claim).equals(JwtClaims.pointer(SUBJECT));
    }

    /** Whether no other claim than {@code sub} has a condition. */
    public boolean namesOnlySubject() {
        return patterns().keySet().stream().allMatch(JwtConditions::isSubject);
    }

    /** The patterns by their claims. */
    public SortedMap<String, List<String>> patterns() {
        SortedMap<String, List<String>> patterns = new TreeMap<>();
        for (String term : claims) {
            String[] parts = term.split("=", 2);
            patterns.computeIfAbsent(parts[0], claim -> new ArrayList<>()).add(parts.length == 2 ? parts[1] : "");
        }
        return patterns;
    }

    /** Refuses, with ARGUMENTS_BAD, conditions that no JWT of this issuer can meet, and those that strangers can. */
    public void check(String issuer) {
        SortedMap<String, List<String>> patterns = patterns();
        if (claims.size() > MAX_PATTERNS) {
            throw refusal("a JWT identity can have at most " + MAX_PATTERNS + " patterns");
        }
        patterns.forEach(JwtConditions::checkForm);
        if (patterns.keySet().stream().map(JwtClaims::pointer).distinct().count() < patterns.size()
                || (!subject.isEmpty() && patterns.keySet().stream().anyMatch(JwtConditions::isSubject))) {
            throw refusal("a claim is given twice, in different ways: keep one of them");
        }
        if (subject.isEmpty()
                && patterns.values().stream().allMatch(any -> any.stream().anyMatch(each -> each.matches("\\*+")))) {
            throw refusal("every JWT of the issuer would be accepted: give a subject or a claim that is more than *");
        }
        Forge.of(issuer).ifPresent(forge -> forge.check(issuer, subject, patterns));
    }

    private static void checkForm(String claim, List<String> patterns) {
        for (String text : Stream.concat(Stream.of(claim), patterns.stream()).toList()) {
            if (text.isEmpty() || !text.equals(Printable.line(text).strip())) {
                throw refusal("the claim \"" + Printable.line(claim)
                        + "\" or its value is empty, has invisible characters, or begins or ends with a space");
            }
        }
        if (JwtClaims.pointer(claim).length() > JwtClaims.LONGEST_POINTER) {
            throw refusal("a claim's name can have at most " + JwtClaims.LONGEST_POINTER + " characters");
        }
        if (JwtClaims.RESERVED.contains(JwtClaims.pointer(claim))) {
            throw refusal("the claim " + claim + " cannot have a condition: "
                    + (claim.matches("/?(iss|aud)") ? "give the issuer and the audience" : "it differs in every JWT"));
        }
    }

    static HsmException refusal(String why) {
        return Fault.ARGUMENTS_BAD.because(why);
    }

    /** The claims in which a JWT does not meet the conditions. The subject comes last, since it only repeats others. */
    public List<String> mismatches(JwtClaims jwt) {
        List<String> wrong = new ArrayList<>();
        patterns().forEach((claim, any) -> {
            if (jwt.get(claim).stream().noneMatch(value -> Glob.matchesAny(any, value))) {
                wrong.add(isSubject(claim) ? SUBJECT : claim);
            }
        });
        if (subject.isEmpty() ? claims.isEmpty() : !jwt.get(SUBJECT).equals(List.of(subject))) {
            wrong.add(SUBJECT);
        }
        wrong.sort(Comparator.comparing(SUBJECT::equals));
        return wrong;
    }

    /** Whether a JWT with one value for each claim could meet both. */
    public boolean overlaps(JwtConditions other) {
        if (!admits(other.subject) || !other.admits(subject)) {
            return false;
        }
        return patterns().entrySet().stream().allMatch(mine -> {
            List<String> theirs = other.patternsOf(mine.getKey());
            return theirs.isEmpty() || overlap(mine.getValue(), theirs);
        });
    }

    static boolean overlap(List<String> patterns, List<String> others) {
        return patterns.stream().anyMatch(one -> others.stream().anyMatch(other -> Glob.overlap(one, other)));
    }

    private boolean admits(String exactSubject) {
        List<String> patterns = patternsOf(SUBJECT);
        return exactSubject.isEmpty()
                || ((subject.isEmpty() || subject.equals(exactSubject))
                        && (patterns.isEmpty() || Glob.matchesAny(patterns, exactSubject)));
    }

    private List<String> patternsOf(String claim) {
        return patterns().entrySet().stream()
                .filter(each -> JwtClaims.pointer(each.getKey()).equals(JwtClaims.pointer(claim)))
                .flatMap(each -> each.getValue().stream())
                .toList();
    }

    /** For example {@code repo:acme/app:* with ref=refs/tags/v* or refs/heads/main, and ref_protected=true}. */
    @Override
    public String toString() {
        List<String> subjects = subject.isEmpty() ? patternsOf(SUBJECT) : List.of(subject);
        String others = patterns().entrySet().stream()
                .filter(each -> !isSubject(each.getKey()))
                .map(each -> word(each.getKey()) + "=" + words(each.getValue()))
                .collect(Collectors.joining(", and "));
        return claims.isEmpty()
                ? subject
                : (subjects.isEmpty() ? "*" : words(subjects)) + (others.isEmpty() ? "" : " with " + others);
    }

    private static String words(List<String> texts) {
        return texts.stream().map(JwtConditions::word).collect(Collectors.joining(" or "));
    }

    /** Approvers read this, so one pattern must not pass for several conditions. */
    private static String word(String text) {
        return text.matches("[!-~&&[^,;\"]]+") ? text : '"' + text.replaceAll("[\\\\\"]", "\\\\$0") + '"';
    }
}
