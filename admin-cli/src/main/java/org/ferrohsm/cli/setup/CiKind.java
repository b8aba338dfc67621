// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What {@code --ci} names: a platform, and which of its JWTs stand for the job unless it uses an API token. */
record CiKind(CiJob.Platform platform, Optional<CiIdentity> jwt) {
    /** Empty for {@code none}. */
    static Optional<CiKind> read(String text, @Nullable String subject) {
        String project = text.substring(text.indexOf(':') + 1);
        return switch (text.substring(0, text.contains(":") ? text.indexOf(':') + 1 : text.length())) {
            case "github:" ->
                Optional.of(new CiKind(CiJob.Platform.GITHUB, Optional.of(CiIdentity.github(project, subject))));
            case "gitlab:" ->
                Optional.of(new CiKind(CiJob.Platform.GITLAB, Optional.of(CiIdentity.gitlab(project, subject))));
            case "token" -> Optional.of(new CiKind(CiJob.Platform.TOKEN, Optional.empty()));
            case "none" -> Optional.empty();
            default -> throw wrong("write it like github:acme/app or gitlab:acme/app, or token, or none");
        };
    }
}
