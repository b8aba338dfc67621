// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.AuditEvents.Phrase;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;

/**
 * Builds the sentences about a request that both the {@code ferrohsm} command and the web pages show. They can contain
 * labels that users have chosen, so a view must still escape them.
 */
public final class RequestWording {
    private static final List<String> NUMBERS =
            List.of("one", "two", "three", "four", "five", "six", "seven", "eight", "nine");

    private RequestWording() {}

    /** Returns the CI job that opened a request. It is empty unless the HTTP service has verified the job. */
    public static Optional<JobOrigin> origin(Request request) {
        return JobOrigin.in(request.description());
    }

    /** Returns the title of a request, such as {@code Sign once with the key "release"}. */
    public static String headline(Request request) {
        String action = action(request);
        return Character.toUpperCase(action.charAt(0)) + action.substring(1);
    }

    /** Returns the {@link #headline} without its initial capital, for use inside a sentence. */
    public static String action(Request request) {
        Optional<String> ofRestore = RestoreReview.of(request).map(RestoreReview::action);
        if (ofRestore.filter(text -> !text.isEmpty()).isPresent()) {
            return ofRestore.get();
        }
        if (request.description() != null && !request.description().isEmpty()) {
            String action = JobOrigin.actionIn(DataChecksum.without(request.description()));
            // Drop the public key's hash (tr): it is needed to compare a file with the request, but tells people
            // nothing.
            return Objects.equals(request.subject().mechanism(), Ckm.CKM_ML_DSA_EXTERNAL_MU)
                    ? action.replaceFirst(", with tr [0-9a-f]{128}$", "")
                    : action;
        }
        GovernedOperation operation = request.subject().operation();
        String key = "the key " + ShownText.quoted(request.label());
        if (request.isActivation()) {
            return operation + " any data, up to " + request.uses() + " times, with " + key;
        }
        return switch (operation) {
            case DESTROY -> "destroy " + key;
            case STATE -> "change the state of " + key;
            case RETAG -> "give " + key + " other policy tags";
            default -> operation + " once with " + key;
        };
    }

    /** Describes who asked, such as {@code ci (owner dev)}, {@code alice (uid:1000)} or {@code uid:1000}. */
    public static String askedBy(Request request) {
        return askedBy(request, Optional.empty());
    }

    /** Describes who asked, using {@code userName} as the name of the requester's account on this machine. */
    public static String askedBy(Request request, Optional<String> userName) {
        return RestoreReview.of(request)
                .flatMap(RestoreReview::by)
                .orElseGet(() -> request.subject().requester().describe(userName));
    }

    /** Describes a quorum, such as {@code two of "release" and one of "officers"}. */
    public static String quorum(Quorum quorum) {
        return quorum.parts().stream()
                .map(part -> groups(part.counts(), " of "))
                .collect(Collectors.joining(", and also "));
    }

    /**
     * Describes the approvals that are still missing, such as {@code one more of "release" is needed}. The text is
     * empty unless the request is pending.
     */
    public static String missing(RequestRecord record, People people) {
        if (record.state() != RequestState.PENDING) {
            return "";
        }
        Quorum quorum = record.request().quorum();
        List<Vote> approvals = record.votes().values().stream()
                .filter(vote -> vote.verdict() == Verdict.APPROVE)
                .toList();
        List<Approver> voters = approvals.stream()
                .flatMap(vote -> people.with(vote.key()).stream())
                .toList();
        List<String> missing = new ArrayList<>();
        int seats = 0;
        for (Quorum part : quorum.parts()) {
            boolean isOfRules = part.equals(quorum.parts().get(0));
            Quorum open = new Quorum(openSeats(
                    part,
                    People.groupsByPerson(voters.stream()
                                    .filter(voter -> isOfRules || !voter.hasPasskey())
                                    .toList())
                            .values()));
            if (open.persons() > 0) {
                missing.add(groups(open.counts(), open.persons() < part.persons() ? " more of " : " of "));
            }
            seats += open.persons();
        }
        // Name the whole quorum if the missing votes cannot be worked out, as when the list of approvers is unknown.
        if (seats == 0 || (voters.isEmpty() && !approvals.isEmpty())) {
            return quorum(quorum) + " must approve in all";
        }
        return String.join(", and also ", missing) + (seats == 1 ? " is needed" : " are needed");
    }

    /** Describes who has approved and what is missing, such as {@code ann; one more of "release" is needed}. */
    public static String votes(RequestRecord record, People people) {
        List<String> parts = new ArrayList<>();
        parts.add(approvers(record, people).isEmpty() ? "none" : String.join(", ", approvers(record, people)));
        if (record.state() == RequestState.PENDING) {
            parts.add(missing(record, people));
        }
        return String.join("; ", parts);
    }

    /** Returns the persons who have approved. A key that is not in {@code people} is listed by the key's name. */
    public static List<String> approvers(RequestRecord record, People people) {
        return record.approvedBy().stream()
                .map(name -> people.named(name).map(each -> each.person()).orElse(name))
                .distinct()
                .toList();
    }

    /**
     * Describes why a request has ended; empty if its state says enough. For a denial or a revocation, it names the
     * person rather than their key.
     */
    public static String reason(RequestRecord record, People people) {
        return record.votes().entrySet().stream()
                .filter(cast -> cast.getValue().verdict() != Verdict.APPROVE)
                .flatMap(cast -> people.named(cast.getKey()).stream())
                .map(approver -> "by " + approver.person()
                        + saying(Objects.requireNonNull(record.votes().get(approver.name()))))
                .findFirst()
                .orElse(Objects.toString(record.reason(), ""));
    }

    /** Returns a line for each vote that has a comment, such as {@code ann: "checked the tag"}. */
    public static List<String> comments(RequestRecord record, People people) {
        return record.votes().entrySet().stream()
                .filter(cast -> !cast.getValue().comment().isEmpty())
                .map(cast -> people.named(cast.getKey()).map(Approver::person).orElse(cast.getKey()) + ": "
                        + Phrase.quoted(cast.getValue().comment()).plain())
                .toList();
    }

    private static String saying(Vote vote) {
        return vote.comment().isEmpty()
                ? ""
                : ", saying " + Phrase.quoted(vote.comment()).plain();
    }

    /**
     * Returns how many more approvals each group must give. It fills the quorum's seats one at a time with these
     * persons, and returns the seats that stay empty.
     */
    private static SortedMap<String, Integer> openSeats(Quorum quorum, Collection<Set<String>> persons) {
        SortedMap<String, Integer> taken = new TreeMap<>();
        SortedMap<String, Integer> open = new TreeMap<>();
        quorum.counts().forEach((group, count) -> {
            for (int seat = 0; seat < count; seat++) {
                SortedMap<String, Integer> more = new TreeMap<>(taken);
                more.merge(group, 1, Integer::sum);
                (new Quorum(more).isMetBy(persons) ? taken : open).merge(group, 1, Integer::sum);
            }
        });
        return open;
    }

    private static String groups(SortedMap<String, Integer> counts, String of) {
        return counts.entrySet().stream()
                .map(each -> number(each.getValue()) + of + ShownText.quoted(each.getKey()))
                .collect(Collectors.joining(" and "));
    }

    private static String number(int count) {
        return count <= NUMBERS.size() ? NUMBERS.get(count - 1) : Integer.toString(count);
    }
}
