// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients whose JWTs are chosen by conditions on their claims. */
class JwtConditionsTest {
    private static final String OTHER = "https://id.example";
    private static final String TAGS = Forge.client(
            "ci",
            Forge.GITHUB,
            "'subject': 'repo:acme*/app*:environment:release', 'claims': {'repository': 'acme/app', 'ref': 'refs/tags/v*'}");

    @TempDir
    Path folder;

    private Site site;
    private Forge forge;

    @BeforeEach
    void open() throws Exception {
        site = new Site(folder);
        forge = new Forge(site, folder);
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void both_subjects_of_github_and_a_tag_of_gitlab_are_accepted() throws IOException {
        forge.apply(
                TAGS,
                Forge.client(
                        "lab",
                        Forge.GITLAB,
                        "'subject': 'project_path:acme/app:ref_type:tag:ref:v*', 'claims': {'runner_id': ['2', '3']}"));
        assertEquals("ci", name(forge.github()));
        assertEquals("ci", name(forge.github("sub", "repo:acme@123/app@456:environment:release")));
        assertEquals("lab", name(forge.gitlab()));
    }

    @Test
    void a_refusal_names_the_claim_and_not_what_the_client_wants() throws IOException {
        forge.apply(
                TAGS,
                Forge.client("shop", Forge.GITHUB, "'claims': {'repository': 'acme/shop', 'ref': 'refs/heads/main'}"));
        Web.Answer branch = forge.github("ref", "refs/heads/try").get("whoami");
        branch.refused(401, "its claim ref does not match");
        assertFalse(branch.body().contains("refs/tags"));
        assertTrue(site.log.toString().contains("ref [refs/heads/try]"), site.log.toString());
        forge.github("ref", List.of()).get("whoami").refused(401, "its claim ref is missing");
        forge.github("sub", "repo:acme/app:pull_request").get("whoami").refused(401, "the claim sub, does not match");
        forge.github("sub", "repo:acme-x/app:environment:release", "repository", "acme-x/app")
                .get("whoami")
                .refused(401, "its claim repository does not match");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GITHUB | 'claims': {'repo': 'acme/app'}                                            | have no claim repo
            GITHUB | 'claims': {'repository': 'app'}                                           | a path such as
            GITHUB | 'claims': {'repository_id': 'acme'}                                       | a number
            GITHUB | 'claims': {'repository_id': '4', 'ref': 'main'}                           | begins with refs/
            GITHUB | 'claims': {'repository_id': '4', 'ref': 'refs/tags/v[0-9]*'}              | only wildcard
            GITHUB | 'claims': {'repository_id': '4', 'ref': 'refs/heads/*', 'ref_type': 'tag'} | never both
            GITHUB | 'claims': {'repository_id': '4', 'ref_protected': 'yes'}                  | true or false
            GITHUB | 'subject': 'repo:acme*/app*:environment:release'                          | anybody with an account
            GITHUB | 'claims': {'repository': ['acme/app', '*/app']}                           | anybody with an account
            GITLAB | 'claims': {'ref': 'main'}                                                 | anybody with an account
            GITLAB | 'claims': {'project_id': '4', 'ref': 'refs/tags/v*'}                      | short name
            GITLAB | 'subject': 'project_path:acme/app:ref_type:tag:ref:v?'                    | only wildcard
            OTHER  | 'subject': '*'                                                            | every JWT
            OTHER  | 'subject': 'a', 'claims': {'sub': 'b'}                                    | given twice
            OTHER  | 'claims': {'team': 'a', '/team': 'b'}                                     | given twice
            OTHER  | 'claims': {'jti': '1'}                                                    | differs in every JWT
            OTHER  | 'claims': {'team': 'a '}                                                  | ends with a space
            OTHER  | 'claims': {}                                                              | is empty
            """)
    void conditions_that_no_job_or_every_job_would_meet_are_refused(String issuer, String conditions, String why) {
        String url = Map.of("GITHUB", Forge.GITHUB, "GITLAB", Forge.GITLAB).getOrDefault(issuer, OTHER);
        assertRefused(why, () -> forge.apply(Forge.client("ci", url, conditions)));
    }

    @Test
    void two_clients_cannot_have_one_jwt_but_can_swap_theirs() throws IOException {
        String main = "'claims': {'repository': 'acme/app', 'ref': 'refs/heads/main'}";
        String tags = "'claims': {'repository': 'acme/*', 'ref': 'refs/tags/*'}";
        assertRefused("could stand for both", () -> forge.apply(TAGS, Forge.client("other", Forge.GITHUB, tags)));
        forge.apply(Forge.client("a", Forge.GITHUB, tags), Forge.client("b", Forge.GITHUB, main));
        assertEquals("a", name(forge.github()));
        forge.apply(Forge.client("a", Forge.GITHUB, main), Forge.client("b", Forge.GITHUB, tags));
        assertEquals("b", name(forge.github()));
    }

    @Test
    void lists_and_nested_claims_match_unless_they_fit_two_clients() throws IOException {
        forge.apply(
                Forge.client("a", OTHER, "'claims': {'groups': 'a', '/kubernetes.io/namespace': 'shop'}"),
                Forge.client("b", OTHER, "'claims': {'groups': 'b'}"));
        Function<List<String>, Web> in =
                groups -> site.with(forge.jwt(OTHER, "groups", groups, "kubernetes.io", Map.of("namespace", "shop")));
        assertEquals("a", name(in.apply(List.of("x", "a"))));
        in.apply(List.of("a", "b")).get("whoami").refused(401, "exactly one client");
    }

    @Test
    void a_file_whose_conditions_were_taken_out_is_refused() throws IOException {
        forge.apply(TAGS);
        Path file = folder.resolve("clients/ci.jwt");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("credential\" : 2", "credential\" : 1")
                        .replace("\"subject\" : \"\"", "\"subject\" : \"repo:acme/app:environment:release\""));
        site.service.refresh();
        forge.github("ref", "refs/heads/try").get("whoami").refused(403, "another JWT identity than the approved one");
    }

    @Test
    void a_star_that_an_earlier_release_has_stored_stays_a_star() throws IOException {
        site.client("old", "*");
        String secret = site.admin
                .credentials()
                .create(
                        site.so,
                        "old",
                        Identity.ofJwt(OTHER, "v*", "hsm"),
                        List.of(),
                        1,
                        "uid:990",
                        new FileForm(".jwt", "", ""))
                .secret();
        Files.writeString(Files.createDirectories(folder.resolve("clients")).resolve("old.jwt"), """
                {"ferrohsm-jwt-credential": 1, "issuer": "%s", "subject": "v*", "audience": "hsm", "jwks": "%s", "ca": "",
                 "algorithms": ["ES256"], "secret": "%s"}""".formatted(
                        OTHER, folder.resolve("jwks.json"), secret));
        site.service.refresh();
        assertEquals("old", name(site.with(forge.jwt(OTHER, "sub", "v*"))));
        site.with(forge.jwt(OTHER, "sub", "v1")).get("whoami").refused(401, "subject");
    }

    private static String name(Web job) {
        return job.get("whoami").expect(200).text("name");
    }

    private static void assertRefused(String why, Executable change) {
        String message = String.valueOf(assertThrows(HsmException.class, change).getMessage());
        assertTrue(message.contains(why), message);
    }
}
