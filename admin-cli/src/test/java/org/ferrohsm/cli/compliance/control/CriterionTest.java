// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.cli.compliance.archive.Draft;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CriterionTest {
    @ParameterizedTest
    @EnumSource(Check.class)
    void every_check_answers_a_criterion_and_is_in_the_manual(Check check) throws IOException {
        assertTrue(
                Criterion.ALL.stream().anyMatch(criterion -> criterion.checks().contains(check)));
        String page = Files.readString(Path.of("../docs/reference/compliance-checks.md"));
        assertTrue(page.contains("`" + check + "`"));
    }

    @ParameterizedTest
    @EnumSource(Sheet.class)
    void every_table_is_in_the_specification_with_its_columns(Sheet sheet) throws IOException {
        String columns = sheet.columns().contains("times") ? "events" : String.join(", ", sheet.columns());
        assertTrue(
                Files.readString(Path.of("../docs/spec/evidence.md"))
                        .contains("| `" + sheet.file() + "` | " + columns + " |"),
                columns);
    }

    @Test
    void a_check_that_nobody_has_concluded_is_not_seen(@TempDir Path folder) {
        try (Draft draft = new Draft(folder.resolve("evidence.zip"))) {
            assertEquals(List.of(), new Assessment(draft).with(Status.MET));
        }
    }
}
