// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Phrase;
import org.ferrohsm.core.admin.SignedData;

/** Puts an event into words, for the command, the page and webhooks alike. */
final class Sentence {
    private static final Pattern OPTIONAL = Pattern.compile("\\[([^]]*)]");
    private static final Pattern FIELD = Pattern.compile("\\{([a-z-]+)}");
    private static final Pattern THOUSANDS = Pattern.compile("(?<=[0-9])(?=([0-9]{3})+$)");
    private static final Pattern HEX = Pattern.compile("[0-9a-f]+");
    private static final int SHORT_ID = 8;

    private final EventRecords event;
    private final Entry main;
    private final String label;
    private final Labels.Distinction distinction;
    private final List<Phrase> phrases = new ArrayList<>();

    private Sentence(EventRecords event, String label, Labels.Distinction distinction) {
        this.event = event;
        this.main = event.main();
        this.label = label;
        this.distinction = distinction;
    }

    static List<Phrase> of(EventRecords event, String label, Labels.Distinction distinction) {
        Sentence sentence = new Sentence(event, label, distinction);
        if (event.main().isUnreadable()) {
            sentence.words("Record " + event.main().seq() + " is damaged: run `ferrohsm audit verify`");
        } else if (event.isRequest()) {
            sentence.request();
        } else {
            sentence.deed();
        }
        return List.copyOf(sentence.phrases);
    }

    /** What a record says by itself, without those of its request. */
    static List<Phrase> ofRecord(Entry entry) {
        Sentence sentence =
                new Sentence(new EventRecords(entry, List.of(entry)), entry.label(), Labels.Distinction.NONE);
        sentence.deed();
        return sentence.phrases;
    }

    private void deed() {
        Verbs.Verb verb = Verbs.of(main);
        subject("FerroHSM");
        if (event.outcome() == Outcome.DONE) {
            fill(" " + verb.past());
        } else {
            fill((main.text("policy").isEmpty() ? " failed to " : " was not allowed to ") + verb.infinitive());
        }
        count();
        if (!main.succeeded() && main.text("policy").isEmpty()) {
            words(" (" + main.event().result().toLowerCase(Locale.ROOT).replace('_', ' ') + ")");
        }
        job();
        approvers();
        quote(": ", main.text("policy"));
        quote(main.succeeded() ? ", saying " : ": ", main.text("reason"));
        if (main.event().is(AuditAction.SIGN)) {
            signedData();
        }
    }

    /** A single signature has no file's name, but the command sends that as the purpose of the request. */
    private void signedData() {
        SignedData signed = SignedData.of(main.action(), main::text, event.text(SignedData.CHECKSUM));
        event.find(AuditAction.APPROVAL_REQUEST)
                .filter(opening -> signed.file().isEmpty())
                // An activation has no checksum, and its purpose is that of its first call.
                .filter(opening -> opening.text(SignedData.CHECKSUM).equals(event.text(SignedData.CHECKSUM)))
                .ifPresent(opening -> quote("; the request said ", opening.text("purpose")));
        signed.shown().ifPresent(checksum -> {
            words(
                    checksum.kind().equals(SignedData.CLAIMED)
                            ? "; the requester claims that the unsigned file has the SHA-256 "
                            : "; " + checksum.kind().replace("sha", "SHA-") + " ");
            phrases.add(
                    HEX.matcher(checksum.value()).matches()
                            ? Phrase.words(checksum.value())
                            : Phrase.quoted(checksum.value()));
        });
    }

    private void count() {
        long times = event.times();
        if (main.part() == Entry.Part.LEASE_OPENING
                && event.find(AuditAction.KEY_USE_CLOSE).isEmpty()) {
            words(" (not counted yet, at most " + times(main.number("uses")) + ")");
        } else if (main.number("repeats") > 0) {
            words(" again" + (times > 1 ? ", " + times(times) : ""));
        } else if (times != 1) {
            words(" " + times(times));
        } else if (main.number("set-size") > 1) {
            words(" (file " + grouped(main.number("set-position")) + " of " + grouped(main.number("set-size")) + ")");
        }
    }

    private void request() {
        Optional<Entry> opening = event.find(AuditAction.APPROVAL_REQUEST);
        if (event.isReview()) {
            fill(main.objects().isEmpty() ? "A restore by " : "An emergency use of {key} by ");
            subject("FerroHSM");
            words(event.outcome() == Outcome.OPEN ? " needs a review" : " was up for review");
        } else if (opening.isPresent()) {
            subject("Somebody");
            fill(" asked to " + Verbs.requested(opening.get().text("operation")));
            job();
            quote(", saying ", opening.get().text("purpose"));
        } else {
            fill("A request" + (main.objects().isEmpty() ? "" : " about {key}")
                    + " was opened in the archived part of the log");
        }
        approvers();
        if (main.event().is(AuditAction.APPROVAL_DENY) || main.event().is(AuditAction.APPROVAL_REVOKE)) {
            words(main.event().is(AuditAction.APPROVAL_DENY) ? "; denied by " : "; revoked by ");
            phrases.add(Phrase.name(main.actor()));
            quote(", saying ", main.text("comment"));
        } else if (event.outcome() == Outcome.EXPIRED || event.outcome() == Outcome.CANCELLED) {
            // The product writes these reasons itself.
            words("; " + event.outcome() + ": " + main.text("reason"));
        } else if (event.outcome() == Outcome.OPEN && !event.isReview()) {
            words(main.completesQuorum() ? "; not carried out yet" : "; not decided yet");
        }
    }

    /** One job can ask several times, so the request's id tells its sentences apart. */
    private void job() {
        event.find(AuditAction.APPROVAL_REQUEST)
                .filter(opening -> !opening.text("job").isEmpty())
                .ifPresent(opening -> {
                    quote(" from ", opening.text("job"));
                    event.request()
                            .ifPresent(id -> words(" (request " + id.toString().substring(0, SHORT_ID) + ")"));
                });
    }

    private void subject(String otherwise) {
        phrases.add(event.actor().isEmpty() ? Phrase.words(otherwise) : Phrase.name(event.actor()));
    }

    private void approvers() {
        List<String> people = event.approvers();
        for (int at = 0; at < people.size(); at++) {
            if (at == 0) {
                words(", approved" + (event.text("activation").isEmpty() ? "" : " for any data")
                        + (event.text("break-glass").isEmpty() ? "" : " as an emergency") + " by ");
            } else {
                words(at == people.size() - 1 ? " and " : ", ");
            }
            phrases.add(Phrase.name(people.get(at)));
        }
    }

    /** Writes a phrase of {@link Verbs}. Values become phrases of their own, and are never read as a template. */
    private void fill(String template) {
        String chosen = OPTIONAL.matcher(template)
                .replaceAll(part -> FIELD.matcher(part.group(1))
                                .results()
                                .allMatch(field -> !main.text(field.group(1)).isEmpty())
                        ? "$1"
                        : "");
        Matcher field = FIELD.matcher(chosen);
        int at = 0;
        while (field.find()) {
            words(chosen.substring(at, field.start()));
            if (field.group(1).equals("key")) {
                key();
            } else {
                phrases.add(Phrase.name(main.text(field.group(1))));
            }
            at = field.end();
        }
        words(chosen.substring(at));
    }

    private void key() {
        if (!label.isEmpty()) {
            words(
                    switch (event.text("class")) {
                        case "CKO_PUBLIC_KEY" -> "the public key of ";
                        case "CKO_CERTIFICATE" -> "the certificate ";
                        default -> "";
                    });
            phrases.add(Phrase.name(label));
            distinguish();
        } else if (main.objects().isEmpty()) {
            words(main.event().object() == null ? "an object" : "a session object");
        } else {
            words("the object " + main.objects().get(0).substring(0, SHORT_ID));
        }
    }

    /** For example {@code (version 2, object 1a2b3c4d) of the token acme}. */
    private void distinguish() {
        if (!distinction.object().isEmpty()) {
            boolean hasVersion =
                    distinction.version().matches("[0-9]+") && !main.event().is(AuditAction.KEY_GENERATE);
            words(" (" + (hasVersion ? "version " + distinction.version() + ", " : "") + "object "
                    + distinction.object().substring(0, SHORT_ID)
                    + (distinction.isStranger() ? ", which the log does not show as stored)" : ")"));
        }
        if (!distinction.token().isEmpty()) {
            words(" of the token ");
            phrases.add(Phrase.name(distinction.token()));
        }
    }

    private void quote(String before, String text) {
        if (!text.isEmpty()) {
            words(before);
            phrases.add(Phrase.quoted(text));
        }
    }

    private void words(String text) {
        if (!text.isEmpty()) {
            phrases.add(Phrase.words(text));
        }
    }

    private static String times(long count) {
        return count == 1 ? "once" : grouped(count) + " times";
    }

    private static String grouped(long number) {
        return THOUSANDS.matcher(Long.toString(number)).replaceAll(",");
    }
}
