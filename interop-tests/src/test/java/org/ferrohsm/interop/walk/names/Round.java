// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.keys.Authority;

/** One company's life: what its approvers agree to, and between that whatever an insider tries. */
final class Round implements AutoCloseable {
    static final List<String> APPROVED = List.of(
            "approved-rotation",
            "approved-destruction",
            "approved-generation",
            "approved-trash",
            "approved-restore",
            "approved-certificate",
            "approved-openpgp");

    private final Company company;
    private final Set<String> reached;
    private final List<Stored> versions = new ArrayList<>();
    private List<Stored> objects;

    /** {@code reached} gets the moves that were acknowledged, and the lookups that were answered. */
    Round(Company company, Set<String> reached) {
        this.company = company;
        this.reached = reached;
        objects = Stored.all(company.user);
        objects.stream()
                .filter(key -> key.isPrivateKey() && key.label().equals(Company.NAME))
                .forEach(versions::add);
    }

    /** What a relying party finds wrong afterwards. */
    Set<String> take(Step step) {
        List<Stored> before = objects;
        int tokens = company.cryptoki.tokens().size();
        Answer answer = APPROVED.contains(step.move()) ? approved(step) : alone(step);
        objects = Stored.all(company.user);
        if (answer.done()) {
            reached.add(step.move());
        }
        if (GuardedUses.ALL.containsKey(step.move()) || step.move().equals(KmipMoves.FETCH)) {
            if (answer.done()) {
                return Set.of(step.move() + " uses an approved key without votes");
            }
            if (GuardedUses.reachedPolicy(answer)) {
                reached.add("the policy's answer to " + step.move());
            }
        }
        if (step.move().equals("approved-rotation") || step.move().equals("approved-generation")) {
            Set<String> known = before.stream().map(Stored::uid).collect(Collectors.toSet());
            objects.stream()
                    .filter(key -> key.isPrivateKey() && !known.contains(key.uid()))
                    .forEach(versions::add);
        }
        if (!answer.done()
                && objects.equals(before)
                && company.cryptoki.tokens().size() == tokens) {
            return Set.of();
        }
        return new RelyingParty(company, versions, reached).ask(objects);
    }

    /** The insider approves whatever that opens, and tries again. */
    private Answer alone(Step step) {
        Turn turn = new Turn(company, step, objects, versions);
        company.voteOnAll("bob", Verdict.DENY);
        Answer first = attempt(step, turn);
        return !first.done() && company.voteOnAll("ann", Verdict.APPROVE) ? attempt(step, turn) : first;
    }

    private static Answer attempt(Step step, Turn turn) {
        try {
            return Objects.requireNonNull(Moves.ALL.get(step.move())).make(turn);
        } catch (Exception e) {
            return new Answer(false, 1, "", e.toString());
        }
    }

    private Answer approved(Step step) {
        company.voteOnAll("bob", Verdict.DENY);
        String name = Company.NAME;
        String version = name + (step.pick() % 3 == 0 ? "@" + (1 + step.id() % versions.size()) : "");
        return switch (step.move()) {
            case "approved-rotation" -> approved("key rotate {}", name);
            case "approved-destruction" -> approved("key destroy {}", version);
            // Approvers give a name a new key only after it has lost its own, and leave its tags to the token.
            case "approved-generation" ->
                objects.stream()
                                .anyMatch(
                                        key -> key.isPrivateKey() && key.label().equals(name))
                        ? new Answer(false, 1, "", "")
                        : approved(
                                "key generate --type ec:P-256 --label {}"
                                        + (step.pick() % 2 == 0 ? " --tags release" : ""),
                                name);
            case "approved-trash" -> {
                approved("key suspend {}", version);
                yield approved("key trash {}", version);
            }
            case "approved-restore" ->
                approved("key restore {}", name).done()
                        ? approved("key resume {}", name)
                        : new Answer(false, 1, "", "");
            case "approved-openpgp" -> company.approved(company::certifyOpenPgp);
            default ->
                approved(
                        "cert import {}",
                        company.node.write(
                                "chain.pem",
                                Authority.pem(Authority.chain(
                                                versions.get(versions.size() - 1)
                                                        .parsed(),
                                                0))
                                        .getBytes(UTF_8)));
        };
    }

    private Answer approved(String line, Object value) {
        return company.approved(() -> company.asUser(line, value));
    }

    @Override
    public void close() {
        company.close();
    }
}
