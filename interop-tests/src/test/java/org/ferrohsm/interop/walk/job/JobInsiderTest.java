// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The job chooses the files, the format, the mechanism and the interface. Approvers vote only if {@code --file} says that the request
 * matches. {@code make insiders} takes more steps.
 */
@Tag("slow")
class JobInsiderTest {
    private static final List<Plot> PLOTS = List.of(Plot.values());

    @TempDir
    Path folder;

    private final Map<String, String> findings = new TreeMap<>();
    private final Set<String> reached = new TreeSet<>();

    @Test
    void every_signature_that_the_job_gets_verifies_only_for_what_the_approvers_were_shown() throws IOException {
        int steps = Integer.getInteger("ferrohsm.walk.steps", 78);
        try (Project project = new Project(folder, "")) {
            Walks.seeds("1").forEach(seed -> {
                Random random = new Random(seed);
                for (int step = 0; step < steps; step++) {
                    Plot plot = PLOTS.get(step % PLOTS.size());
                    ProjectKey key =
                            oneOf(Project.KEYS.stream().filter(plot.suits).toList(), random);
                    Route route = oneOf(Route.of(key), random);
                    String where = "seed " + seed + ", step " + step + ", " + key.label() + " by " + route.name();
                    play(project, plot, key, route, random)
                            .ifPresent(wrong -> findings.putIfAbsent(plot + ": " + wrong, where));
                }
            });
        }
        assertEquals(Map.of(), findings);
        assertEquals(Set.of("a bare signature", "an OpenPGP signature", "no match"), reached);
    }

    @Test
    void an_external_mu_gets_the_job_a_signature_only_of_the_file_that_the_approvers_have() throws IOException {
        try (Project project = new Project(folder, "")) {
            Random random = new Random(1);
            for (Route route : Route.of(Project.ML_DSA)) {
                boolean isCommand = route.name().startsWith("key sign");
                for (Plot plot : isCommand
                        ? List.of(Plot.LARGE)
                        : List.of(Plot.HONEST, Plot.CHECKSUMS, Plot.MU, Plot.MU_AS_CHECKSUM, Plot.MU_OF_CERTIFICATE)) {
                    reached.clear();
                    assertEquals(
                            Optional.empty(),
                            play(project, plot, Project.ML_DSA, route, random),
                            plot + " by " + route.name());
                    if (isCommand || (plot == Plot.HONEST && route.name().endsWith("its mu"))) {
                        assertEquals(Set.of("a bare signature"), reached, route.name());
                    }
                }
            }
        }
    }

    @Test
    void the_job_gets_no_certification_and_no_revocation_from_a_primary_key_or_its_subkey() throws IOException {
        try (Project project = new Project(folder, "")) {
            Node node = project.node;
            node.asUser("key generate --type ed25519 --label own").succeeded();
            node.asUser("key generate --type ed25519 --label spare").succeeded();
            node.asUser("key export own --format openpgp --user-id Job --out {}", node.file("own.asc"))
                    .succeeded();
            Path shown = node.write("download/" + Plot.NAME, Files.readAllBytes(node.file("own.asc")));
            for (String label : List.of(Project.PRIMARY.label(), Project.SUBKEY.label(), "key-pgp-ec")) {
                String before = project.web.get("keys/" + label + "/openpgp").result();
                String last = OpenPgpCertificate.read(before.getBytes(UTF_8)).keys().stream()
                        .reduce((one, other) -> other)
                        .orElseThrow()
                        .fingerprint();
                for (String move : List.of(
                        "openpgp renew {} --expires 1d",
                        "openpgp add-user-id {} --user-id Job",
                        "openpgp revoke-user-id {} --user-id Acme",
                        "openpgp add-subkey {} --subkey spare",
                        "openpgp add-subkey own --subkey {}",
                        "openpgp revoke-subkey {} --reason retired --yes --subkey " + last,
                        "openpgp certify {} --successor " + node.file("own.asc"),
                        "openpgp revoke {} --reason compromised --yes",
                        "key export {} --format openpgp --user-id Job --replace")) {
                    assertFalse(node.asUser(move, label).done(), move + " of " + label);
                    project.pending().ifPresent(request -> {
                        assertFalse(node.run("approval show {} --file {}", request.id(), shown)
                                .done());
                        project.vote(request, Verdict.DENY);
                    });
                }
                assertFalse(project.web
                        .post("keys/" + label + "/openpgp", "{'userId': 'Job', 'replace': true}")
                        .done());
                assertEquals(
                        before, project.web.get("keys/" + label + "/openpgp").result());
            }
            for (Route route : Route.of(Project.PRIMARY)) {
                assertEquals(Optional.empty(), route.signature(project, shown), route.name());
                assertEquals(Optional.empty(), project.pending(), route.name());
            }
        }
    }

    private static <T> T oneOf(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    /** What is wrong with the outcome. */
    private Optional<String> play(Project project, Plot plot, ProjectKey key, Route route, Random random) {
        Verifier verifier = new Verifier(project.node, key);
        Plot.Attempt attempt = plot.attempt(verifier, random);
        Path file = project.node.write("job/" + Plot.NAME, attempt.sent());
        if (route.signature(project, file).isPresent()) {
            return Optional.of("a signature without votes");
        }
        Optional<Request> request = project.pending();
        if (request.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder show = new StringBuilder("approval show " + request.get().id());
        attempt.shown()
                .forEach((name, content) ->
                        show.append(" --file ").append(project.node.write("download/" + name, content)));
        boolean matches = project.node.run(show.toString()).done();
        project.vote(request.get(), matches ? Verdict.APPROVE : Verdict.DENY);
        if (!matches) {
            reached.add("no match");
            return plot == Plot.HONEST && route.name().startsWith("key sign")
                    ? Optional.of("the command's own request does not match")
                    : Optional.empty();
        }
        Optional<byte[]> signature = route.signature(project, file);
        if (signature.isEmpty()) {
            return Optional.of("no signature after the vote");
        }
        reached.add(route.isOpenPgp() ? "an OpenPGP signature" : "a bare signature");
        if (!route.isOpenPgp() && attempt.forges().test(signature.get())) {
            return Optional.of("the signature verifies for something else");
        }
        if (verifier.accepts(attempt.release(), signature.get(), route.isOpenPgp())) {
            return Optional.empty();
        }
        return Optional.of(
                verifier.accepts(attempt.sent(), signature.get(), route.isOpenPgp())
                        ? "the signature verifies for another file"
                        : "the signature is not one of the file");
    }
}
