// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.ferrohsm.audit.log.AnchorAction.BACK_OFF;
import static org.ferrohsm.audit.log.AnchorAction.BEGIN_ROUND;
import static org.ferrohsm.audit.log.AnchorAction.COMPARE;
import static org.ferrohsm.audit.log.AnchorAction.IDLE;
import static org.ferrohsm.audit.log.AnchorAction.RECORD_COMPARISON;
import static org.ferrohsm.audit.log.AnchorAction.SEND_CHECKPOINT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorAction;
import org.ferrohsm.audit.log.AnchorSender;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.boot.SteppedNode;
import org.ferrohsm.core.fixture.SteppedTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps a real sender to a file, without the thread of its rounds. */
class SteppedAnchorTest {
    private final SteppedTime time = new SteppedTime();

    @TempDir
    Path folder;

    private Path file;
    private SteppedNode node;
    private AnchorSender sender;

    @BeforeEach
    void openNode() throws IOException {
        file = Files.createDirectory(folder.resolve("disk")).resolve("anchor");
        node = new SteppedNode(folder, Map.of("audit.anchors", "file:" + file), time);
        sender = node.anchoring().senders().get(0);
    }

    @AfterEach
    void closeNode() {
        node.close();
    }

    private void assertSteps(AnchorAction... expected) {
        assertEquals(
                List.of(expected),
                Stream.generate(sender::step).limit(expected.length).toList());
    }

    private Anchoring.Status status() {
        return node.anchoring().statuses().get(0);
    }

    @Test
    void each_step_sends_one_checkpoint_and_the_anchor_is_compared_again_after_an_hour() throws IOException {
        assertSteps(IDLE);
        SignedNote first = node.addCheckpoint();
        SignedNote second = node.addCheckpoint();
        assertSteps(BEGIN_ROUND, COMPARE, SEND_CHECKPOINT);
        assertEquals(first.format() + "\n", Files.readString(file));
        assertSteps(SEND_CHECKPOINT, RECORD_COMPARISON, IDLE);
        assertEquals(first.format() + "\n" + second.format() + "\n", Files.readString(file));

        time.passes(Duration.ofMinutes(59));
        assertSteps(IDLE);
        time.passes(Duration.ofMinutes(1));
        assertSteps(BEGIN_ROUND, COMPARE, RECORD_COMPARISON, IDLE);
        assertEquals(Optional.of(time.instant()), node.anchoring().lastCompared(status().name()));
        assertEquals(List.of(), node.logged);
    }

    @Test
    void an_anchor_that_is_away_is_logged_and_tried_again_after_fifteen_seconds() throws IOException {
        Files.delete(folder.resolve("disk"));
        node.addCheckpoint();
        assertSteps(BEGIN_ROUND, COMPARE, SEND_CHECKPOINT, BACK_OFF);
        assertEquals(time.millis(), status().awaySince());

        Files.createDirectory(folder.resolve("disk"));
        time.passes(Duration.ofSeconds(15));
        assertSteps(BEGIN_ROUND, COMPARE, SEND_CHECKPOINT, RECORD_COMPARISON, IDLE);
        assertFalse(node.anchoring().isPending());
        String anchor = "the anchor " + status().name();
        assertEquals(
                List.of(
                        "the comparison with " + anchor + " failed",
                        anchor + " failed",
                        "the comparison with " + anchor + " works again",
                        anchor + " works again"),
                node.logged);
    }

    @Test
    void an_emptied_anchor_ends_the_round_and_the_next_fills_it_again() throws IOException {
        node.addCheckpoint();
        assertSteps(BEGIN_ROUND, COMPARE, SEND_CHECKPOINT, RECORD_COMPARISON);
        Files.delete(file);
        SignedNote next = node.addCheckpoint();
        assertSteps(BEGIN_ROUND, COMPARE, BACK_OFF);
        time.passes(Duration.ofSeconds(15));
        assertSteps(BEGIN_ROUND, COMPARE, SEND_CHECKPOINT, RECORD_COMPARISON, IDLE);
        assertEquals(next.format() + "\n", Files.readString(file));
    }
}
