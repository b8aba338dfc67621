// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.rest.http.Causes;
import org.ferrohsm.rest.watch.Log;

/** The credentials with which the service reads keys for people. The daemon decides what a person may learn and do. */
public record SignInCredentials(Path folder, Log log) {
    private static final Pattern SIGN_IN = Pattern.compile("fhsp_([0-9]{1,9})_[a-z0-9._-]+");

    /** A sign-in with its token's credential added, if the call reads keys, as the status does for its verdict. Anything else stays as it is. */
    String complete(String secret, String path) {
        Matcher parts = SIGN_IN.matcher(secret);
        if (!(path.startsWith("/api/v1/keys") || path.equals("/api/v1/system")) || !parts.matches()) {
            return secret;
        }
        Path file = folder.resolve(SignInFile.name(Long.parseLong(parts.group(1))));
        try {
            return secret + SignInFile.JOINER + SignInFile.secretIn(Files.readString(file));
        } catch (NoSuchFileException e) {
            return secret;
        } catch (IOException e) {
            log.say("ignoring " + file + ": " + Causes.of(e));
            return secret;
        }
    }
}
