// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.Optional;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;

/** A new API token as a step of a change. */
final class ApiTokenItem {
    private static final String SUFFIX = "/api-token";
    private static final String DAYS = " days after the change";

    private ApiTokenItem() {}

    /**
     * The step that makes an API token for a client. It names the recipient of the secret, so that no other SO can collect the secret by
     * carrying out the approved change.
     */
    static Item of(String client, long days, RequesterId recipient) {
        return new Item(
                Kind.CREDENTIAL,
                client + SUFFIX,
                Optional.empty(),
                Optional.of(Fields.NONE
                        .with("for", "api-token")
                        .with("until", days + DAYS)
                        .with("account", recipient.text())));
    }

    static boolean is(Item item) {
        return item.kind() == Kind.CREDENTIAL && item.name().endsWith(SUFFIX);
    }

    static String client(Item item) {
        return item.name().replace(SUFFIX, "");
    }

    static long days(Item item) {
        return Long.parseLong(item.after().orElseThrow().text("until").replace(DAYS, ""));
    }
}
