// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.Phrase;

/** An event's sentence as one line of a list. Reports and webhooks have no details to open, so they keep the whole sentence. */
final class ShortSentence {
    private static final int LONGEST_QUOTE = 72;

    /** What the description of a change has for approvers to compare: keys, digests, ids and a credential's terms. */
    private static final Pattern PARTICULARS = Pattern.compile(String.join(
            "|",
            "^apply a change to ",
            ": (?:[a-z]+ ){0,3}(?:[0-9a-f]{4} ){5}[0-9a-f]{4}(?: for [^\\s,;]+)?",
            ": [0-9a-f]{64}",
            "(?<=revoke the credential) [0-9a-f]{12}",
            ",? valid for [0-9]+ days(?: through \\S+)?"));

    /** A checksum, with the part of it that a list shows. */
    private static final Pattern CHECKSUM = Pattern.compile("^([0-9a-f]{12})[0-9a-f]{52,}$");

    private ShortSentence() {}

    static List<Phrase> of(Event event) {
        Optional<String> change = event.detail("change");
        return event.sentence().stream()
                .map(phrase -> switch (phrase.kind()) {
                    case WORDS -> Phrase.words(CHECKSUM.matcher(phrase.text()).replaceFirst("$1…"));
                    case NAME -> phrase;
                    case QUOTED ->
                        Phrase.quoted(
                                change.equals(Optional.of(phrase.text())) ? gist(phrase.text()) : cut(phrase.text()));
                })
                .toList();
    }

    /** The first clause of a change's description. An ellipsis shows that there are more. */
    static String gist(String change) {
        String text = PARTICULARS.matcher(change).replaceAll("");
        int end = text.indexOf("; ");
        return end < 0 || end > LONGEST_QUOTE ? cut(text) : text.substring(0, end) + "…";
    }

    private static String cut(String text) {
        if (text.codePointCount(0, text.length()) <= LONGEST_QUOTE) {
            return text;
        }
        int end = text.offsetByCodePoints(0, LONGEST_QUOTE);
        int space = text.lastIndexOf(' ', end);
        return text.substring(0, space > end / 2 ? space : end) + "…";
    }
}
