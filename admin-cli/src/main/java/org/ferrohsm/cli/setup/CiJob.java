// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.apply.ProjectKeys;

/** The job that signs releases. It has a {@code jwt} unless it uses an API token. */
record CiJob(Platform platform, String owner, Optional<CiIdentity> jwt) {
    static final String CLIENT = "ci";

    enum Platform {
        GITHUB("""
                # For the GitHub Actions job that signs. In the repository's settings, limit the environment to release tags.
                environment: release
                permissions: {id-token: write, contents: read}
                steps:
                  - uses: actions/checkout@v5
                  # Build or download the files here.
                  - uses: ./.ferrohsm
                    with:
                      url: "%1$s"
                      # For OpenPGP: the key %3$s, the public-key %2$s.asc, and `format: openpgp`.
                      key: %2$s
                      # The output of `ferrohsm key export %2$s`. No other key's signature is accepted.
                      public-key: %2$s.pem
                      files: SHA256SUMS
                """),
        GITLAB("""
                # For .gitlab-ci.yml. In the project's settings, protect the tags v*.
                include:
                  - local: .ferrohsm/templates/sign.yml
                    inputs:
                      url: "%1$s"
                      # For OpenPGP: the key %3$s, the public-key %2$s.asc, and `format: openpgp`.
                      key: %2$s
                      # The output of `ferrohsm key export %2$s`. No other key's signature is accepted.
                      public-key: %2$s.pem
                      # An artifact of an earlier stage. The signature is an artifact of the job `sign`.
                      files: SHA256SUMS
                      rules:
                        - if: $CI_COMMIT_TAG =~ /^v/
                        - if: $CI_COMMIT_BRANCH == "main"
                          when: manual
                          allow_failure: true
                """),
        TOKEN("""
                #!/bin/sh
                # FERROHSM_CREDENTIAL_FILE must name a file with %4$s.
                # %2$s.pem is the output of `ferrohsm key export %2$s`. No other key's signature is accepted.
                # For OpenPGP: the key %3$s, with --format openpgp --public %2$s.asc.
                exec ferrohsm key sign %2$s --in SHA256SUMS --out SHA256SUMS.sig --server '%1$s' --public %2$s.pem --wait
                """);

        private final String step;

        Platform(String step) {
            this.step = step;
        }
    }

    String fileName() {
        return platform == Platform.TOKEN ? "ci-step.sh" : "ci-step.yml";
    }

    String step(URI url) {
        return step(url.toString(), "release", "the output of `ferrohsm client token " + CLIENT + " --wait`");
    }

    /** {@code apiToken} says where the job's API token comes from. */
    String step(String url, String key, String apiToken) {
        return platform.step.formatted(url, key, key + ProjectKeys.OPENPGP, apiToken);
    }

    /** What is left to do in the repository, once the key exists. */
    List<String> advice(Path folder) {
        String pin = "Commit the output of `ferrohsm key export release` to your repository as release.pem";
        return List.of(
                platform == Platform.TOKEN ? pin + "." : pin + ", and a copy of " + action() + " as .ferrohsm.",
                "Add " + folder.resolve(fileName()) + " to your release job.");
    }

    /** The packages move the manual, which has the action, out of the installation. */
    private static Path action() {
        Path installed = Path.of(System.getProperty("ferrohsm.home", "/usr"), "share/doc/ferrohsm/ci");
        return Files.isDirectory(installed) ? installed : Path.of("/usr/share/doc/ferrohsm/ci");
    }
}
