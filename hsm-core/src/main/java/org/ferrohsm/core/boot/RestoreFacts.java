// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.restore.LaterChanges;
import org.ferrohsm.core.backup.restore.LaterChanges.Change;
import org.ferrohsm.core.governance.approval.RestoreReview;
import org.ferrohsm.core.governance.approval.RestoreReview.Fact;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.platform.Accounts;

/**
 * What is known of a restore, from which each token gets its review. A review names no place and no other token's changes, because
 * not all of its readers may know those.
 *
 * @param action the review's headline
 * @param source where the rows came from
 * @param places the later changes in each place that was read
 * @param unknown what cannot be listed, and why
 */
record RestoreFacts(String action, String source, List<LaterChanges> places, List<String> unknown) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "d MMMM yyyy, HH:mm:ss 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    /** A request's description has room for 24,000 bytes. */
    private static final int MOST_LISTED_BYTES = 18_000;

    private static final int LONGEST_CHANGE = 600;
    private static final String UNDONE = "Undone";
    private static final String EFFECTS =
            " Removed people and clients may be back, revoked credentials and suspended or destroyed keys may work again,"
                    + " an earlier policy and earlier PINs may apply, and newer keys, people and clients may be missing.";

    static RestoreFacts ofSalvage() {
        return new RestoreFacts(
                "review the salvage of a damaged store",
                "The rows of a damaged store, taken as they were.",
                List.of(),
                List.of(
                        "The salvage has read no backups. Rows may have been lost or put back, and only the output of the salvage says which."
                                + EFFECTS));
    }

    /**
     * The facts of a restore from a backup.
     *
     * @param time that of the restored state
     * @param last the number of the last record that is no loss
     * @param own the later changes in the place that was restored from
     */
    static RestoreFacts of(
            String source, Instant time, long last, Optional<LaterChanges> own, List<LaterRecords> others) {
        List<LaterChanges> places = Stream.concat(
                        own.stream(), others.stream().flatMap(other -> other.changes().stream()))
                .toList();
        List<String> unknown = new ArrayList<>();
        unknown.add((places.isEmpty()
                        ? "No continuous backup was read, so the changes after that time cannot be listed."
                        : "Changes that reached no continuous backup cannot be listed.")
                + EFFECTS);
        if (!places.stream().allMatch(LaterChanges::isComplete)
                || others.stream()
                        .anyMatch(other -> !other.isAnchor() && !other.unread().isEmpty())) {
            unknown.add("A place of backup.to could not be read in full, and may have more changes.");
        }
        long saved = places.stream().mapToLong(LaterChanges::last).reduce(last, Math::max);
        long anchored = others.stream()
                .filter(LaterRecords::isAnchor)
                .flatMapToLong(anchor -> anchor.last().stream())
                .reduce(saved, Math::max);
        if (anchored > saved) {
            unknown.add("An anchor shows that the old audit log went on to record " + anchored
                    + ", but the backups end with record " + saved + ". The rest may be uses of keys, or changes.");
        }
        return new RestoreFacts("review the restore to the state of " + TIME.format(time), source, places, unknown);
    }

    /** {@code account} has restored, and {@code ended} of the token's requests were open in the backup. */
    RestoreReview review(UUID token, String account, int ended) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact(RestoreReview.BY, nameOf(account)));
        facts.add(new Fact("Source", source));
        facts.addAll(undone(token));
        facts.add(new Fact(
                "Ended",
                "All sign-ins and invitations"
                        + (ended == 0 ? "." : ", and " + ended + (ended == 1 ? " open request." : " open requests."))));
        unknown.forEach(text -> facts.add(new Fact("Unknown", text)));
        facts.add(new Fact(
                "To do",
                "Check the people, the clients and their credentials, the policy and the states of the keys. Repeat each"
                        + " change that should still hold, and then approve. No vote reverses the restore."));
        return new RestoreReview(action, facts);
    }

    /** If not all fit, new objects are left out first, because an undone removal or suspension matters more. */
    private List<Fact> undone(UUID token) {
        List<Change> known = places.stream()
                .flatMap(place -> place.of(token).stream())
                .distinct()
                .sorted(Comparator.comparing(Change::isAddition).thenComparingLong(Change::number))
                .toList();
        int fitting = 0;
        for (int bytes = 0; fitting < known.size(); fitting++) {
            bytes += line(known.get(fitting)).getBytes(UTF_8).length;
            if (bytes > MOST_LISTED_BYTES) {
                break;
            }
        }
        List<Fact> facts = new ArrayList<>(known.stream()
                .limit(fitting)
                .sorted(Comparator.comparingLong(Change::number))
                .map(change -> new Fact(UNDONE, line(change)))
                .toList());
        long all = places.stream()
                .mapToLong(place -> place.of(token).size() + place.unnamed(token))
                .reduce(known.size(), Math::max);
        if (all > fitting) {
            facts.add(new Fact(
                    UNDONE,
                    "Changes that do not fit here: " + (all - fitting)
                            + ". The output of the restore says how to list all."));
        } else if (all == 0 && !places.isEmpty()) {
            facts.add(new Fact(UNDONE, "No later change of this token was found in the continuous backups."));
        }
        return facts;
    }

    private static String line(Change change) {
        // The record may be from another machine, where only root's account is sure to mean the same.
        String sentence = change.actor().equals("uid:0")
                ? "root" + change.sentence().substring(change.actor().length())
                : change.sentence();
        return TIME.format(change.time()) + ": " + ShownText.cut(sentence, LONGEST_CHANGE);
    }

    private static String nameOf(String account) {
        return Accounts.userName(account).orElse(account);
    }
}
