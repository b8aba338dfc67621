// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.KeyFingerprint;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.RestoreReview;
import org.ferrohsm.core.governance.approval.RestoreReview.Fact;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/** A request as the page shows it: a sentence, then facts. Only our own words begin in the first column. */
final class RequestLines {
    private static final int COLUMNS = 80;
    private static final int TITLE = 10;
    private static final int LONGEST_PURPOSE = 400;
    private static final int SHORT_DIGEST = 4;
    private static final int FILES_SHOWN = 10;
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm z", Locale.ENGLISH);
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("d MMMM yyyy HH:mm z", Locale.ENGLISH);

    /** The operations whose data is a file that an approver can have. */
    private static final Set<GovernedOperation> ON_FILES = EnumSet.of(
            GovernedOperation.SIGN, GovernedOperation.VERIFY, GovernedOperation.ENCRYPT, GovernedOperation.DECRYPT);

    private final ShownRequest shown;
    private final Request request;
    private final ZonedDateTime now;
    private final List<String> lines = new ArrayList<>();

    private RequestLines(ShownRequest shown, ZonedDateTime now) {
        this.shown = shown;
        this.request = shown.request();
        this.now = now;
    }

    /** {@code comparison} says whether the approver's file matches, if they have named one. */
    static List<String> of(
            ShownRequest shown,
            List<String> difference,
            Optional<String> comparison,
            boolean verbose,
            ZonedDateTime now) {
        RequestLines view = new RequestLines(shown, now);
        view.addOrigin();
        shown.file().files().ifPresent(list -> view.addFiles(list, shown.file().claims(), verbose));
        RestoreReview.of(view.request).ifPresent(view::addFacts);
        view.addContent(difference, comparison);
        view.addProgress();
        if (verbose) {
            view.addIdentifiers();
        }
        return view.lines;
    }

    static String askedBy(ShownRequest shown) {
        return RequestWording.askedBy(shown.request(), shown.user());
    }

    private void addOrigin() {
        List<String> headline = PlainText.folded(PlainText.line(RequestWording.headline(request)), COLUMNS - 2);
        lines.add(headline.get(0));
        headline.stream().skip(1).forEach(line -> lines.add("  " + line));
        Optional<RestoreReview> restore = RestoreReview.of(request);
        add(
                restore.isPresent() ? "Restored" : "Asked by",
                (restore.isPresent() ? "by " : "") + askedBy(shown) + ", " + ago(request.opened()));
        RequestWording.origin(request).ifPresent(job -> {
            add("From", job.line() + " (checked by the service)");
            // A link that is folded cannot be opened.
            job.get(JobOrigin.Part.URL).ifPresent(url -> lines.add(row("Run", url)));
        });
        if (request.purpose() != null) {
            // Escapes can make a text eight times as long.
            List<String> said =
                    PlainText.folded(PlainText.line(request.purpose().replace('"', '\'')), LONGEST_PURPOSE);
            add("Says", "\"" + said.get(0) + (said.size() > 1 ? "\u2026" : "") + "\" (not checked)");
        }
    }

    /** A name has its own lines and its quotes, so that it cannot pass for another file. */
    private void addFiles(RequestedFiles list, Map<String, FileClaim> claims, boolean all) {
        int count = all ? list.files().size() : Math.min(list.files().size(), FILES_SHOWN);
        for (int i = 0; i < count; i++) {
            ListedFile file = list.files().get(i);
            FileClaim claim = claims.get(file.name());
            String whole = claim == null ? file.checksum() : claim.checksum();
            String checksum = all || count == 1 ? whole : whole.substring(0, 4 * SHORT_DIGEST) + "\u2026";
            String title = i > 0 ? "" : claim == null ? list.hash().toUpperCase(Locale.ROOT) : "Claimed";
            String indent = "";
            String name = PlainText.line(file.name().replace('"', '\''));
            for (String line : PlainText.folded(checksum + " \"" + name + "\"", COLUMNS - TITLE - 4)) {
                lines.add(row(title, indent + line));
                title = "";
                indent = "    ";
            }
        }
        if (count < list.files().size()) {
            add("", "and " + (list.files().size() - count) + " more, which --verbose shows");
        }
        if (list.format().isOpenPgp()) {
            add("OpenPGP", list.fingerprint());
        }
        if (list.format().isEmbedded()) {
            add(
                    "",
                    "These SHA-256 checksums are only the requester's claim. To check them, give the unsigned files to --file.");
            addItems("Signed as", signedWords(list, claims));
        }
        if (list.byMu()) {
            add(
                    "",
                    "Mu is ML-DSA's own hash of a file, which sha256sum cannot compute. To check it, give the files to --file.");
        }
    }

    /** Each description and address that a signature would have, however many files are shown. */
    private static List<String> signedWords(RequestedFiles list, Map<String, FileClaim> claims) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        new TreeMap<>(claims).forEach((name, claim) -> {
            String words = (claim.description().isEmpty()
                            ? ""
                            : "\"" + claim.description().replace('"', '\'') + "\"")
                    + (claim.url().isEmpty() ? "" : " <" + claim.url() + ">");
            names.computeIfAbsent(words.strip(), each -> new ArrayList<>()).add(name);
        });
        return names.entrySet().stream()
                .filter(each -> !each.getKey().isEmpty())
                .map(each -> each.getKey()
                        + (each.getValue().size() == list.files().size()
                                ? ""
                                : ", in "
                                        + each.getValue().stream()
                                                .map(PlainText::quoted)
                                                .collect(Collectors.joining(", "))))
                .toList();
    }

    private void addFacts(RestoreReview review) {
        review.facts().stream()
                .filter(fact -> !fact.title().equals(RestoreReview.BY))
                .collect(Collectors.groupingBy(
                        Fact::title, LinkedHashMap::new, Collectors.mapping(Fact::text, Collectors.toList())))
                .forEach(this::addItems);
    }

    private void addItems(String heading, List<String> items) {
        String title = heading;
        for (String item : items) {
            // What continues an item is indented further, so that it cannot pass for another item.
            String indent = "";
            for (String line : PlainText.folded(PlainText.line(item), COLUMNS - TITLE - 4)) {
                lines.add(row(title, indent + line));
                title = "";
                indent = "    ";
            }
        }
    }

    private void addContent(List<String> difference, Optional<String> comparison) {
        addItems("Changes", difference);
        DataChecksum.in(request.description()).ifPresent(checksum -> add("Checksum", checksum));
        byte[] data = request.subject().data();
        if (data == null) {
            comparison.ifPresent(verdict -> add("Data", "any; it " + verdict));
        } else if (comparison.isPresent() || ON_FILES.contains(request.subject().operation())) {
            add(
                    "Data",
                    grouped(HexFormat.of().formatHex(data, 0, SHORT_DIGEST)) + " \u2026 "
                            + comparison.orElse("(not compared: add --file FILE)"));
        }
    }

    private void addProgress() {
        Optional<RequestRecord> record = shown.record();
        long millis = now.toInstant().toEpochMilli();
        RequestState state = record.map(each -> each.isOverdue(millis) ? RequestState.EXPIRED : each.state())
                .orElse(millis < request.decideBy() ? RequestState.PENDING : RequestState.EXPIRED);
        if (record.isEmpty()) {
            add("Needs", RequestWording.quorum(request.quorum()));
        } else if (state == RequestState.EXPIRED) {
            List<String> names = RequestWording.approvers(record.get(), shown.people());
            add("Votes", names.isEmpty() ? "none" : String.join(", ", names));
        } else {
            add("Votes", RequestWording.votes(record.get(), shown.people()));
        }
        record.ifPresent(
                each -> RequestWording.comments(each, shown.people()).forEach(comment -> add("Comment", comment)));
        Emergency emergency = request.emergency();
        if (emergency != null && state == RequestState.PENDING) {
            add(
                    "Or else",
                    "in an emergency, " + RequestWording.quorum(emergency.quorum()) + ", once it has waited "
                            + length(emergency.after()));
        }
        String reason =
                record.map(each -> RequestWording.reason(each, shown.people())).orElse("");
        switch (state) {
            case PENDING ->
                add(
                        "Time",
                        request.isReview()
                                ? "it waits until it is decided"
                                : "decide within " + length(request.decideBy() - millis) + ", then usable for "
                                        + length(request.useWithin()));
            case APPROVED ->
                add("State", record.orElseThrow().isReviewed() ? "reviewed" : approved(record.orElseThrow(), millis));
            case CONSUMED -> add("State", "approved and carried out");
            case DENIED, REVOKED -> add("State", RequestText.name(state) + " " + reason);
            case EXPIRED -> add("State", "expired" + (reason.isEmpty() ? "" : ": " + reason));
            case SUPERSEDED -> add("State", "closed: " + reason);
        }
    }

    private static String approved(RequestRecord record, long now) {
        long until = Optional.ofNullable(record.usableUntil()).orElse(now);
        return "approved; usable " + (record.usesLeft() > 1 ? record.usesLeft() + " times" : "once") + " within "
                + length(until - now);
    }

    private void addIdentifiers() {
        Subject subject = request.subject();
        add("Request", request.id().toString());
        add("Digest", HexFormat.of().formatHex(request.digest()));
        RequestWording.origin(request).ifPresent(job -> add("Job", job.full()));
        add("Policy", "version " + request.policyVersion());
        if (request.caller() != null) {
            add("Program", request.caller().program() + " (not checked)");
        }
        if (subject.object() != null) {
            add("Key", subject.object() + ", revision " + subject.objectVersion());
        }
        KeyFingerprint.in(request.description()).ifPresent(hash -> add("Key hash", hash));
        if (!request.tags().isEmpty()) {
            add("Tags", request.tags());
        }
        if (subject.mechanism() != null) {
            add("Mechanism", Ckm.name(subject.mechanism()));
        }
        if (subject.parameters() != null) {
            add("Options", HexFormat.of().formatHex(subject.parameters()));
        }
        if (subject.data() != null) {
            add("Input", HexFormat.of().formatHex(subject.data()));
        }
    }

    private void add(String title, String text) {
        String first = title;
        for (String line : PlainText.folded(PlainText.line(text), COLUMNS - TITLE)) {
            lines.add(row(first, line));
            first = "";
        }
    }

    private static String row(String title, String text) {
        return title + " ".repeat(TITLE - title.length()) + text;
    }

    private static String grouped(String hex) {
        return hex.replaceAll("(.{4})(?=.)", "$1 ");
    }

    private String ago(long millis) {
        ZonedDateTime then = Instant.ofEpochMilli(millis).atZone(now.getZone());
        long passed = Duration.between(then, now).toMillis();
        return (passed < Duration.ofMinutes(1).toMillis() ? "just now" : length(passed) + " ago") + ", "
                + then.format(then.toLocalDate().equals(now.toLocalDate()) ? TODAY : EARLIER);
    }

    /** Rounded down, in the largest unit that loses little. */
    private static String length(long millis) {
        Duration time = Duration.ofMillis(millis);
        if (time.toDays() >= 2) {
            return count(time.toDays(), "day");
        }
        if (time.toHours() >= 2 || time.toMinutes() == Duration.ofHours(1).toMinutes()) {
            return count(time.toHours(), "hour");
        }
        return time.toMinutes() >= 1 ? count(time.toMinutes(), "minute") : count(time.toSeconds(), "second");
    }

    private static String count(long number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }
}
