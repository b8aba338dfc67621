// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Duration;
import java.util.List;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.token.Places;

/** Continuous backups for the tokens, which lie below them in the order of packages. */
record ContinuousPlaces(ContinuousBackups backups) implements Places {
    @Override
    public boolean isSet() {
        return backups.isOn();
    }

    @Override
    public boolean exist() {
        return backups.hasPlaces();
    }

    @Override
    public void refresh() {
        backups.refresh();
    }

    @Override
    public List<State> states() {
        return backups.places().stream()
                .map(each ->
                        new State(each.place(), each.folder(), each.problem(), each.failingSince(), each.notices()))
                .toList();
    }

    @Override
    public boolean await(long seq, Duration most) {
        return backups.await(seq + 1, most);
    }

    @Override
    public boolean hasUnsent() {
        return backups.hasUnsent();
    }

    @Override
    public boolean awaitAnswer(Duration most) {
        return backups.awaitAnswer(most);
    }
}
