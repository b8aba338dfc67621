// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.boot.BackupTrial;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UntilTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 24 * 365})
    void keys_from_after_a_jump_of_the_clock_are_restored(int hours, @TempDir Path folder) throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        HsmConfig config;
        try (HsmFixture fixture = store.openWithToken()) {
            config = fixture.hsm.config();
        }
        for (int ahead : List.of(hours, 0, 2)) {
            store.later = Duration.ofHours(ahead);
            store.addKey("ahead-" + ahead);
        }

        Selection selection = new Selection("", Until.time(Instant.now().plus(Duration.ofHours(1))), false);
        HsmRestore.FromPlace result =
                BackupTrial.run(new FolderPlace(store.place), selection, config.unsealer(), folder, (done, all) -> {});
        assertEquals(2, result.contents().objects());
        assertTrue(result.chosen().warnings().toString().contains("the clock has jumped"));
        assertTrue(result.chosen().later().orElseThrow().sentences().toString().contains("ahead-2"));
    }

    @Test
    void a_key_that_is_left_out_for_its_wrong_time_comes_with_the_limit_that_includes_it(@TempDir Path folder)
            throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        HsmConfig config;
        try (HsmFixture fixture = store.openWithToken()) {
            config = fixture.hsm.config();
        }
        for (int ahead : List.of(960, 2)) {
            store.later = Duration.ofHours(ahead);
            store.addKey("ahead-" + ahead);
        }
        Function<Until, HsmRestore.FromPlace> trial = until -> BackupTrial.run(
                new FolderPlace(store.place),
                new Selection("", until, false),
                config.unsealer(),
                folder,
                (done, all) -> {});

        HsmRestore.FromPlace early = trial.apply(Until.time(Instant.now().plus(Duration.ofHours(1))));
        assertEquals(0, early.contents().objects());
        Matcher advice = Pattern.compile("the clock has jumped.* use --until ([0-9]+)")
                .matcher(early.chosen().later().orElseThrow().lines().toString());
        assertTrue(advice.find());
        assertEquals(
                1,
                trial.apply(Until.record(Long.parseLong(advice.group(1))))
                        .contents()
                        .objects());
    }
}
