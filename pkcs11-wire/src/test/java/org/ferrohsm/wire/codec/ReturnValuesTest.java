// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.UUID;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReturnValuesTest {
    @ParameterizedTest
    @EnumSource
    void a_fault_becomes_the_return_value_of_its_name(Fault fault) {
        assertEquals("CKR_" + fault, Ckr.name(ReturnValues.of(fault)));
    }

    @ParameterizedTest
    @EnumSource
    void a_return_value_is_its_fault_again(Fault fault) {
        HsmException failure = ReturnValues.failure(ReturnValues.of(fault), "words", new UUID(1, 2));
        assertEquals(fault, failure.fault());
        assertEquals("words", failure.getMessage());
        assertEquals(new UUID(1, 2), failure.request());
    }

    @Test
    void success_reported_as_a_failure_is_a_general_error() {
        assertEquals(
                Fault.GENERAL_ERROR, ReturnValues.failure(Ckr.CKR_OK, "", null).fault());
    }
}
