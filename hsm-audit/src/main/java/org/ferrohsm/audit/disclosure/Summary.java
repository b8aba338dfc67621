// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.audit.tally.Generators;
import org.ferrohsm.audit.tally.Outcome;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.crypto.primitive.P256Point;

/** Totals of a period, proved in zero knowledge. */
public record Summary(Period period, Claims claims) {
    public static final String KIND = "summary";

    static final int MOST_LINES = 16_384;
    static final int SCALAR = 32;

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,18}");

    /** Checks the rest of a file. */
    public static Summary check(ProofReader in) {
        Period period = Period.read(in);
        Claims claims = new Claims(counts(in, "total", Claims.MOST_TOTALS), counts(in, "at-most", Claims.MOST_BOUNDS));
        List<byte[]> lines = in.takeAll("line", MOST_LINES, text -> in.bytes(text, TreeHash.LENGTH));
        if (lines.isEmpty()) {
            in.take("line");
        }
        claims.objection().ifPresent(why -> {
            throw new ProofException("the summary could mislead: " + why);
        });
        if (IntStream.range(1, lines.size())
                .anyMatch(i -> Arrays.compareUnsigned(lines.get(i - 1), lines.get(i)) >= 0)) {
            throw new ProofException("the summary's lines are not in strictly ascending order");
        }
        SumProof proof = proof(in.log(), period, claims, hidden(in.log(), claims, lines));
        List<P256Point> bits = Stream.generate(() -> P256Point.decode(in.bytes(in.take("bit")))
                        .orElseThrow(() -> in.wrong("is not a point of the curve")))
                .limit(proof.bitCount())
                .toList();
        byte[] statement = in.hash();
        BigInteger challenge = scalar(in, "challenge");
        List<BigInteger> responses = Stream.generate(() -> scalar(in, "response"))
                .limit(proof.responseCount())
                .toList();
        in.end();
        if (!proof.recompute(statement, bits, challenge, responses).equals(challenge)) {
            throw new ProofException("the totals and bounds are not those of the tallies from "
                    + Period.time(period.since().toEpochMilli()) + " to "
                    + Period.time(period.until().toEpochMilli()));
        }
        return new Summary(period, claims);
    }

    /** The claims for people, no stronger than the period allows. */
    public List<String> sentences() {
        String caveat = period.lostRecords().isPresent() ? ", not counting lost records" : "";
        return claims.sentences(period.earlierLeases().isPresent()).stream()
                .map(sentence -> sentence + caveat)
                .toList();
    }

    /** See {@link Period#earlierLeases}; empty if no claim depends on leases. */
    public Optional<String> earlierLeases() {
        return period.earlierLeases()
                .filter(why -> Stream.concat(claims.totals().keySet().stream(), claims.bounds().keySet().stream())
                        .anyMatch(counter -> counter.outcome() == Outcome.PLAIN));
    }

    /** A counter as the checker knows it. */
    record Hidden(String line, Outcome outcome) {
        static Hidden of(UUID log, Counter counter) {
            return new Hidden(HexFormat.of().formatHex(counter.line().id(log)), counter.outcome());
        }
    }

    /** The counters of the lines, without those that are shown: otherwise a part of a total could hide in the rest. */
    static List<Hidden> hidden(UUID log, Claims claims, List<byte[]> lines) {
        Set<Hidden> shown = claims.totals().keySet().stream()
                .map(counter -> Hidden.of(log, counter))
                .collect(Collectors.toSet());
        return lines.stream()
                .map(HexFormat.of()::formatHex)
                .flatMap(line -> Stream.of(Outcome.values()).map(outcome -> new Hidden(line, outcome)))
                .filter(each -> !shown.contains(each))
                .toList();
    }

    /** What has to be proved. */
    static SumProof proof(UUID log, Period period, Claims claims, List<Hidden> hidden) {
        P256Point sum = P256Point.ZERO;
        for (Period.Part part : period.parts()) {
            sum = sum.plus(part.tally()
                    .point()
                    .orElseThrow(() -> new ProofException(part.name() + " has no point of the curve")));
        }
        for (Map.Entry<Counter, Long> total : claims.totals().entrySet()) {
            sum = sum.minus(total.getKey().generator(log).times(BigInteger.valueOf(total.getValue())));
        }
        List<P256Point> generators = new ArrayList<>(List.of(Generators.BLINDING));
        hidden.forEach(each -> generators.add(Generators.counter(HexFormat.of().parseHex(each.line), each.outcome)));
        List<SumProof.Bound> bounds = new ArrayList<>();
        claims.bounds().forEach((counter, most) -> {
            int index = hidden.indexOf(Hidden.of(log, counter));
            if (index < 0) {
                throw new ProofException("the summary lacks the line of " + counter);
            }
            bounds.add(new SumProof.Bound(index + 1, most));
        });
        return new SumProof(sum, generators, bounds);
    }

    private static Map<Counter, Long> counts(ProofReader in, String keyword, int most) {
        Map<Counter, Long> counts = new LinkedHashMap<>();
        in.takeAll(keyword, most, text -> {
            String[] words = in.words(text, 2);
            Counter counter = Counter.parse(words[0]).orElseThrow(() -> in.wrong("does not name a counter"));
            if (!NUMBER.matcher(words[1]).matches() || new BigInteger(words[1]).bitLength() >= Long.SIZE) {
                throw in.wrong("does not have a number below 2^63");
            }
            if (counts.put(counter, Long.valueOf(words[1])) != null) {
                throw in.wrong("repeats " + counter);
            }
            return counter;
        });
        return counts;
    }

    private static BigInteger scalar(ProofReader in, String keyword) {
        BigInteger scalar = new BigInteger(1, in.bytes(in.take(keyword), SCALAR));
        if (scalar.compareTo(P256Point.ORDER) >= 0) {
            throw in.wrong("is not a scalar of the curve");
        }
        return scalar;
    }
}
