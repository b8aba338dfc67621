// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.http.WebDocument;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say more about the JWTs of a CI job. */
final class JwtOptions {
    @Option(
            names = "--ci-issuer",
            paramLabel = "URL",
            description = "the issuer of its JWTs, if you host the platform yourself")
    @Nullable
    String issuer;

    @Option(
            names = "--ci-subject",
            paramLabel = "TEXT",
            description =
                    "the subject of its JWTs, where * matches anything (default: GitHub's environment release, or GitLab's tags v* and branch main)")
    @Nullable
    String subject;

    @Option(
            names = "--ci-claim",
            paramLabel = "NAME=PATTERN",
            description = "another claim that its JWTs must have, such as ref=refs/tags/v*; can be repeated")
    List<String> claims = new ArrayList<>();

    CiJob job(CiKind kind, String owner) {
        return new CiJob(kind.platform(), owner, kind.jwt().map(jwt -> jwt.with(issuer, claims)));
    }

    /** Refuses options that the job has no use for. */
    void check(Optional<CiJob> job) {
        if (job.flatMap(CiJob::jwt).isEmpty() && (issuer != null || subject != null || !claims.isEmpty())) {
            throw wrong("--ci-issuer, --ci-subject and --ci-claim need --ci with github or gitlab");
        }
        if (issuer != null && !WebDocument.isSafe(issuer)) {
            throw wrong("--ci-issuer must be an https:// address");
        }
    }
}
