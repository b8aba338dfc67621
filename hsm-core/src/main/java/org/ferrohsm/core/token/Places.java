// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The places of {@code backup.to}, as a caller that waits for one sees them. */
public interface Places {
    /** A place. {@code problem} says why the last attempt to write to it failed, and {@code since} when such failures began. */
    record State(
            String name, Optional<Path> folder, Optional<String> problem, Optional<Long> since, List<String> notices) {}

    /** Whether this process has the setting. */
    boolean isSet();

    /** Whether this process or the store's others have it. It can be asked in a transaction. */
    boolean exist();

    /** Lets {@link #exist} notice that the others no longer have it. */
    void refresh();

    /** Without the setting, those that other processes send to. */
    List<State> states();

    /** Whether a place has the store as it was at this record of the log, at the latest after {@code most}. */
    boolean await(long seq, Duration most);

    /** Whether a change of keys or rights is in no place yet. */
    boolean hasUnsent();

    /** Whether a place of this process answers now, at the latest after {@code most}. */
    boolean awaitAnswer(Duration most);
}
