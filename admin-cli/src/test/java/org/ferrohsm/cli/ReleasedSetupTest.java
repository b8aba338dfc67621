// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code setup} wrote in earlier releases, and scripts that were written for those. {@code write.sh} has made the files. */
@Tag("slow")
class ReleasedSetupTest extends EverydayFixture {
    private void applyFilesOf(String release) throws IOException {
        for (String name : List.of("ferrohsm.json", "policy.json")) {
            Files.copy(
                    Path.of("src/test/resources/released-setup", release, name),
                    folder.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        FAY.writePublicKey(folder);
        // It leaves a policy of a current format as it is.
        exits(0, "policy upgrade @/ferrohsm.json");
        setUp();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0.0", "1.1.0"})
    void its_files_apply_and_the_tasks_work_under_them(String release) throws IOException {
        applyFilesOf(release);
        assertEquals("unchanged", applies(0, " --prune").get("status").asText());

        task("project add plugin --ci token --ci-owner dev --signs files --out @/");
        task("person replace ann fay --public @/fay.key.pub");

        assertJobAsks("plugin.token", "plugin");
        assertEquals(List.of("bob", "cy", "fay"), column("approver list", "person"));
        assertExportChangesNothing();
    }

    @Test
    void a_task_edits_the_names_in_a_rule_and_nothing_else_of_the_policy() throws IOException {
        applyFilesOf("1.1.0");
        String before = Files.readString(folder.resolve("policy.json"));

        task("person replace ann fay --public @/fay.key.pub");
        task("person add ann --like bob --public @/ann.key.pub");
        task("project remove ci");

        assertExportChangesNothing();
        assertEquals(
                before.replace("\"client:ci\", \"ann\", \"bob\", \"cy\"", "\"ann\", \"bob\", \"cy\", \"fay\"")
                        .replace("\"version\": 1", "\"version\": 4"),
                Files.readString(folder.resolve("exported/policy.json")));
    }

    @Test
    void a_release_key_that_a_script_has_generated_keeps_its_type_unless_the_products_need_another()
            throws IOException {
        operator.hasToken("acme");
        operator.makesKey("ec:P-256", "release");
        writeSetup("--ci none");

        assertHas(texts(applies(17, "").get("notes")).toString(), "keeps the type ec:P-256");
        approve();
        applies(0, "");

        assertHas(exits(0, "key show release" + USER).out(), "ec:P-256");
        exits(
                0,
                "setup --out @/windows --name acme --approvers ann,bob,cy --requesters ann,bob,cy --public-keys @/ --signs windows,git");
        assertHas(exits(2, "apply @/windows/ferrohsm.json" + SO).err(), "the key release has the type ec:P-256");
    }
}
