// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Test;

class MechanismsDocumentTest {
    private static final Path DOCUMENT = Path.of("../docs/reference/mechanisms.md");
    private static final String COMMAND = "mvn -pl hsm-crypto -am test -Dtest=MechanismsDocumentTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dferrohsm.docs.write=true";

    @Test
    void the_committed_document_is_what_the_table_says() throws IOException {
        String rendered = MechanismsDocument.render(Families.table(new Engines()));
        if (Boolean.getBoolean("ferrohsm.docs.write")) {
            Files.writeString(DOCUMENT, rendered);
        }
        assertEquals(
                rendered,
                Files.readString(DOCUMENT),
                "docs/reference/mechanisms.md is out of date; write it anew: " + COMMAND);
    }

    @Test
    void every_mechanism_of_the_specification_is_there_or_left_out_for_one_reason() {
        Set<Long> there = Families.table(new Engines()).types();
        List<String> wrong = Arrays.stream(Ckm.class.getFields())
                .map(Field::getName)
                .filter(name -> !name.equals("CKM_VENDOR_DEFINED"))
                .filter(name -> name.equals(Ckm.name(VectorNumbers.of(name))))
                .filter(name -> {
                    long reasons = LeftOut.ALL.stream()
                            .filter(leftOut -> leftOut.covers(name))
                            .count();
                    return reasons != (there.contains(VectorNumbers.of(name)) ? 0 : 1);
                })
                .toList();
        assertEquals(List.of(), wrong, "neither a row nor in LeftOut, or both");
    }

    @Test
    void no_reason_is_given_for_what_the_specification_does_not_have() {
        List<String> names =
                Arrays.stream(Ckm.class.getFields()).map(Field::getName).toList();
        for (LeftOut leftOut : LeftOut.ALL) {
            for (String one : leftOut.mechanisms()) {
                assertTrue(names.stream().anyMatch(new LeftOut(List.of(one), "")::covers), one);
            }
        }
    }
}
