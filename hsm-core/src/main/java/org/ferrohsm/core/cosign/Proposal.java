// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.CosignerOperations.Review;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.threshold.Card;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * A group file as one co-signer sees it. The front has written all of it, also the previous epoch's cards, so it is compared only with
 * what this token has agreed to before.
 *
 * @param own this token's member key
 * @param share its share of the key or else, where the file would add a version, of the label's newest one
 * @param pending the file's previous epoch, if this token has joined that but does not use it yet
 */
record Proposal(Group group, String own, Optional<HsmObject> share, Optional<Group> pending) {
    boolean leaves() {
        return Group.number(group.members(), own) == 0;
    }

    private Optional<Group> held() {
        return share.map(each -> Epoch.of(each).group());
    }

    private List<Group> known() {
        return Stream.concat(held().stream(), pending.stream()).toList();
    }

    private List<Card> knownCards() {
        return known().stream()
                .flatMap(each -> each.members().stream())
                .distinct()
                .toList();
    }

    /** Refuses a file that would mislead the operator about this token's own place in it. */
    void requirePlace(boolean leaving) {
        requireOwnName(
                group,
                own,
                Stream.concat(knownCards().stream(), group.previousMembers().stream())
                        .toList());
        if (leaves() && Group.number(group.previousMembers(), own) == 0) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the group file does not have this token's card: check --token, and the cards that the front was given");
        }
        if (leaves() != leaving) {
            throw Fault.ARGUMENTS_BAD.because(
                    leaving
                            ? "this token is a member in that group file: use `ferrohsm cosigner join`"
                            : "this token is not a member in that group file, and would give up its share: if that is intended, use `ferrohsm cosigner leave`");
        }
    }

    /** An honest front never asks a member whose name has gone to another token. */
    static void requireOwnName(Group group, String own, List<Card> earlier) {
        for (Card card : group.members()) {
            if (!card.key().equals(own)
                    && earlier.stream()
                            .anyMatch(each ->
                                    each.key().equals(own) && each.name().equals(card.name()))) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the group file gives this token's name, " + card.name()
                                + ", to another key (" + card.fingerprint()
                                + "). Unless this token is being replaced, and then it need not join, the front is dishonest: tell the other operators");
            }
        }
    }

    /** Refuses a file that is wrong about the epoch that it follows. */
    void requireTrueHistory() {
        for (Group earlier : known()) {
            if (earlier.hasDigest(group.previous()) && !group.follows(earlier)) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the group file misstates the members, the threshold or the number of the previous epoch: tell the other operators");
            }
        }
    }

    /** New shares get the file's label and tags, and with them their rules. */
    void requireSameRules() {
        if (!hasSameRules()) {
            throw Fault.ACTION_PROHIBITED.because("the group file has " + rules(group.label(), group.tags())
                    + ", but this token's share has " + presentRules().orElseThrow()
                    + ": unless the front is dishonest, give the key the same label and tags here and there");
        }
    }

    private boolean hasSameRules() {
        return share.map(each -> NamedKey.nameOf(each).equals(group.label())
                        && tags(each).equals(group.tags()))
                .or(() -> pending.map(each ->
                        each.label().equals(group.label()) && each.tags().equals(group.tags())))
                .orElse(true);
    }

    private Optional<String> presentRules() {
        return share.map(each -> rules(NamedKey.nameOf(each), tags(each)))
                .or(() -> pending.map(each -> rules(each.label(), each.tags())));
    }

    private static String tags(HsmObject share) {
        return String.join(",", PolicyTags.of(share.attributes()));
    }

    private static String rules(String label, String tags) {
        return "the label " + KeyWording.quoted(label) + " and " + (tags.isEmpty() ? "no tags" : "the tags " + tags);
    }

    /** A card that an epoch has dropped may be stolen, so it must be in every group that the token knows, and under the same name. */
    private List<Card> newCards() {
        return group.members().stream()
                .filter(card -> !card.key().equals(own))
                .filter(card -> known().isEmpty()
                        || known().stream().anyMatch(each -> !each.members().contains(card)))
                .toList();
    }

    private Optional<UUID> oldFront() {
        return known().stream()
                .map(Group::front)
                .filter(front -> !front.equals(group.front()))
                .findFirst();
    }

    /** What the administration approves. */
    String inWords() {
        return (leaves() ? "give up this token's share, and help to " : "join to ")
                + group.inWords()
                + (known().isEmpty() || newCards().isEmpty()
                        ? ""
                        : "; NEW cards: "
                                + String.join(
                                        ", ",
                                        newCards().stream().map(Card::inWords).toList()))
                + oldFront()
                        .map(old -> "; NEW front: the token " + group.front() + " replaces " + old
                                + ", whose policy and approvals no longer apply")
                        .orElse("");
    }

    /** {@code demandsApproval} is whether this token's own policy guards every signature. */
    Review review(boolean demandsApproval) {
        List<String> lines = new ArrayList<>(List.of("The file is to " + group.inWords() + "."));
        group.members().forEach(card -> lines.add(card.inWords() + ": " + change(card)));
        knownCards().stream()
                .filter(card -> group.number(card) == 0)
                .forEach(card -> lines.add(card.inWords()
                        + (card.key().equals(own) ? ": this token, which leaves and erases its share" : ": leaves")));
        lines.add(oldFront()
                .map(old -> "NEW front: the token " + group.front() + " replaces " + old
                        + ". The old front's policy, approvals and key states no longer apply, and this token "
                        + (demandsApproval ? "demands approval by itself." : "SIGNS WITHOUT APPROVAL of its own."))
                .orElse("The front is the token " + group.front() + (known().isEmpty() ? "." : ", as before.")));
        lines.addAll(warnings());
        return new Review(
                lines,
                newCards().stream().map(Card::inWords).toList(),
                oldFront().map(old -> group.front()),
                !known().isEmpty());
    }

    private String change(Card card) {
        Optional<String> formerName = knownCards().stream()
                .filter(each -> each.key().equals(card.key()) && !each.name().equals(card.name()))
                .map(each -> ", formerly called " + each.name())
                .findFirst();
        if (card.key().equals(own)) {
            return "this token" + formerName.orElse("");
        }
        if (!newCards().contains(card)) {
            return "unchanged";
        }
        boolean takesName = knownCards().stream()
                .anyMatch(each -> each.name().equals(card.name()) && !each.key().equals(card.key()));
        return "NEW" + (takesName ? ", another key under this name" : "") + formerName.orElse("");
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!known().isEmpty() && newCards().size() >= group.threshold()) {
            warnings.add("Warning: the new cards alone are enough to sign, and to compute the private key.");
        }
        held().filter(each -> each.threshold() != group.threshold())
                .ifPresent(each -> warnings.add(
                        "Warning: the threshold changes from " + each.threshold() + " to " + group.threshold() + "."));
        held().filter(each -> group.kind() == Group.Kind.AFTER && !each.isAboutKeyOf(group))
                .ifPresent(each -> warnings.add("Warning: this is ANOTHER KEY than this token's "
                        + KeyWording.quoted(group.label()) + ", and it becomes the newest version here."));
        if (!hasSameRules()) {
            warnings.add("Warning: new shares get " + rules(group.label(), group.tags())
                    + ", but this token's share has " + presentRules().orElseThrow() + ".");
        }
        return warnings;
    }
}
