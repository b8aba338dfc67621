// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.interop.fixture.Links;
import org.ferrohsm.interop.fixture.Product;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The project holds no name in a public registry. Whoever registers one would get the credentials of those who ask for it. */
class InstallLinesTest {
    /** The words of one command, up to the start of another word. */
    private static final String WORDS = "(?: +[^\\s`#;|&]+)*? +['\"]?";

    private static final String PUBLIC_HOST =
            "(?:(?:docker\\.io|ghcr\\.io|quay\\.io|registry\\.terraform\\.io|registry\\.opentofu\\.org)/)";

    private static final List<Pattern> PUBLIC = Stream.of(
                    "\\bgo (?:get|install)" + WORDS + "github\\.com/ferrohsm",
                    "\\b(?:pip3?|pipx|uv|poetry) (?:install|add)" + WORDS + "ferrohsm(?![\\w-]*(?:/|\\S*\\.whl| @))",
                    "\\b(?:npm|pnpm|yarn|bun) (?:install|add|i)" + WORDS + "@?ferrohsm(?!\\S*\\.tgz)",
                    "\\b(?:apt|apt-get|dnf|yum|apk|brew) (?:install|add)" + WORDS + "(?:lib)?ferrohsm",
                    "\\b(?:docker|podman) (?:run|pull|create)" + WORDS + "(?<!--name )" + PUBLIC_HOST
                            + "?ferrohsm(?<!localhost/\\S{1,20} .{0,200})",
                    "(?:\\bimage|repository)(?::| ?=) *\"?" + PUBLIC_HOST + "?ferrohsm",
                    "\\bFROM " + PUBLIC_HOST + "?ferrohsm(?![.\\w])",
                    "\\bhelm (?:install|upgrade|pull)" + WORDS + "(?:oci://" + PUBLIC_HOST
                            + "|(?=ferrohsm/ferrohsm))ferrohsm",
                    "\\bsource *= *\"" + PUBLIC_HOST + "?(?:github\\.com/)?ferrohsm/",
                    "(?:git clone|uses:) +(?:https://github\\.com/)?ferrohsm/",
                    "org\\.ferrohsm:[\\w-]+:\\d(?![\\d.]*-SNAPSHOT)")
            .map(Pattern::compile)
            .toList();

    private static final Pattern MAVEN_VERSION =
            Pattern.compile("<groupId>org\\.ferrohsm</groupId>\\s*<artifactId>[^<]*</artifactId>\\s*<version>");

    @Test
    void no_page_value_or_docstring_asks_a_public_registry_for_one_of_our_names() throws IOException {
        List<Path> files = new ArrayList<>(new Links(Product.PROJECT).pages());
        for (String folder : List.of("deploy", "sdk/python/src")) {
            try (Stream<Path> all = Files.walk(Product.PROJECT.resolve(folder))) {
                all.filter(file -> file.toString().matches(".*(\\.ya?ml|\\.tf|\\.py|\\.txt|Containerfile)"))
                        .forEach(files::add);
            }
        }
        assertTrue(files.contains(Product.PROJECT.resolve("sdk/go/README.md")));

        List<String> found = new ArrayList<>();
        for (Path file : files) {
            fallbacks(Files.readString(file)).forEach(line -> found.add(file + ": " + line));
        }
        assertEquals("", String.join("\n", found));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "go get github.com/ferrohsm/ferrohsm/sdk/go/ferrohsm",
                "`pip install 'ferrohsm[tink]'`",
                "npm install --save @ferrohsm/sdk",
                "sudo apt install libferrohsm-client",
                "podman run --rm \\\n    -e PIN=1 ferrohsm token list",
                "image: ferrohsm/ferrohsm:1",
                "helm install hsm ferrohsm/ferrohsm",
                "ferrohsm = { source = \"ferrohsm/ferrohsm\" }",
                "dotnet add package FerroHsm --source feed",
                "<groupId>org.ferrohsm</groupId>\n<artifactId>ferrohsm-sdk</artifactId>\n<version>1.0</version>"
            })
    void a_line_that_falls_back_is_found(String line) {
        assertEquals(1, fallbacks(line).size());
    }

    private static List<String> fallbacks(String text) {
        String joined = text.replace("\\\n", " ");
        List<String> found = new ArrayList<>();
        PUBLIC.forEach(pattern ->
                pattern.matcher(joined).results().map(MatchResult::group).forEach(found::add));
        if (joined.contains("add package FerroHsm") && !joined.contains("<package pattern=\"FerroHsm\"")) {
            found.add("a NuGet package without source mapping");
        }
        // A pom cannot tie a group to one repository, so the reader must.
        if (MAVEN_VERSION.matcher(joined).find()
                && !(joined.contains("<repository>") && joined.contains("Block `org.ferrohsm` from Central"))) {
            found.add("a Maven dependency without its repository and the advice to block Central");
        }
        return found;
    }
}
