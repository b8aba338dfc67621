// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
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
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The job chooses the files, the format, the mechanism and the interface. Approvers vote only if {@code --file} says that the request
 * matches. {@code make insiders} takes more steps.
 */
@Tag("slow")
@Tag("one-jdk")
class JobInsiderTest {
    private static final List<Plot> PLOTS = List.of(Plot.values());

    @TempDir
    Path folder;

    private final Map<String, String> findings = new TreeMap<>();
    private final Set<String> reached = new TreeSet<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void every_signature_that_the_job_gets_verifies_only_for_what_the_approvers_were_shown(int version)
            throws IOException {
        int steps = Integer.getInteger("ferrohsm.walk.steps", 66);
        try (Project project = new Project(folder, version, "")) {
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
