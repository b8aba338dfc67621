// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.util.Map;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.admin.AdminOperation;

/** Administrative operations (docs/spec/admin.md). The core checks the caller's rights. */
final class AdminCalls {
    private AdminCalls() {}

    static void addTo(Map<Call, Handler> table) {
        table.put(Call.C_Administer, (library, in, out) -> {
            library.requireRelease();
            try {
                AdminOperation.named(in.exactText()).answer(library::administration, in, out);
            } finally {
                if (library.hasApplication()) {
                    library.application().measure();
                }
            }
        });
    }
}
