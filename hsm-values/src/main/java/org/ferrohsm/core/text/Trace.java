// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The W3C ids of a sampled request. They travel after the credential, so that every operation can be traced. */
public record Trace(String id, String span) {
    private static final Pattern ATTACHED = Pattern.compile("\\S+ ([0-9a-f]{32}) ([0-9a-f]{16})");

    public String attachTo(String credential) {
        return credential + " " + id + " " + span;
    }

    public static Optional<Trace> attachedTo(String credential) {
        return credential.indexOf(' ') < 0
                ? Optional.empty()
                : Optional.of(ATTACHED.matcher(credential))
                        .filter(Matcher::matches)
                        .map(ids -> new Trace(ids.group(1), ids.group(2)));
    }

    /** The credential without its trace. */
    public static String detach(String credential) {
        return attachedTo(credential).isPresent() ? credential.substring(0, credential.indexOf(' ')) : credential;
    }
}
