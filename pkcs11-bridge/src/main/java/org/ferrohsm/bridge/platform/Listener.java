// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Where clients connect. One thread accepts; any may {@link #stop} it. */
public interface Listener extends AutoCloseable {
    /** The next connection; null after {@link #stop}. */
    @Nullable
    ClientStream accept() throws IOException;

    /** Lets {@link #accept} end. */
    void stop();

    @Override
    void close() throws IOException;
}
