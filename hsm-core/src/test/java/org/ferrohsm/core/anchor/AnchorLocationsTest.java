// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnchorLocationsTest {
    @ParameterizedTest
    @CsvSource({
        "git:/nowhere/tree, git@git.example:log, 1",
        "git:/nowhere/tree, https://git.example/log, 1",
        "git:/nowhere/tree, file:///nowhere/log, 0",
        "git:/nowhere/tree, ../a:b, 0",
        "git:/nowhere/tree, '', 0",
        "file:/nowhere/notes, git@git.example:log, 0",
        "s3:https://s3.example/bucket, '', 1",
        "tsa:https://tsa.example, '', 0"
    })
    void only_an_anchor_that_keeps_checkpoints_on_a_server_is_elsewhere(String place, String remote, int count) {
        assertEquals(
                count,
                AnchorLocations.elsewhere(Anchors.places(List.of(place.split("\\s+", -1)), remote))
                        .size());
    }
}
