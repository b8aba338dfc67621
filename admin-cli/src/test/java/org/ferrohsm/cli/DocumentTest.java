// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.audit.verify.Damage;
import org.junit.jupiter.api.Test;

class DocumentTest {
    private static final Path AUDIT = Path.of("../docs/spec/audit.md");

    @Test
    void the_audit_specification_has_every_damage_with_its_code() throws IOException {
        String document = Files.readString(AUDIT);
        for (Damage damage : Damage.values()) {
            assertTrue(document.contains("| " + damage.exitCode() + " | " + damage.name()), damage.name());
        }
    }
}
