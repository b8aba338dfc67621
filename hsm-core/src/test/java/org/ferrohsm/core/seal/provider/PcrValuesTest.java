// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output is shaped like that of tpm2_pcrread; {@code make seals} runs the tool itself. */
class PcrValuesTest {
    private static final String OUTPUT = """
              sha1:
                11: 0x%1$s
              sha256:
                0 : 0x%2$s3
                7 : 0x%1$s
                11: 0x%2$s0
                17: 0x%3$s
                23: 0x%1$s
              sha384:
            """.formatted("5A".repeat(32), "0".repeat(63), "F".repeat(64));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sha384:7       | does not have the PCRs sha384:7
            sha256:7,24    | does not have the PCRs sha256:7,24
            sha256:11      | nothing was measured into PCR 11
            sha256:0,17,23 | into PCR 0; nothing was measured into PCR 17; any program can reset PCR 23
            """)
    void values_that_any_software_would_have_are_a_defect(String selection, String why) {
        String defect = PcrValues.parse(selection, OUTPUT).defect().orElseThrow();

        assertTrue(defect.contains(why), defect);
    }

    @Test
    void one_measured_pcr_is_enough_and_the_others_are_named() {
        PcrValues values = PcrValues.parse("sha256:7,11", OUTPUT);

        assertEquals(Optional.empty(), values.defect());
        assertEquals(List.of("nothing was measured into PCR 11, so it protects nothing"), values.warnings());
        assertEquals(List.of(), PcrValues.parse("sha256:7", OUTPUT).warnings());
    }
}
