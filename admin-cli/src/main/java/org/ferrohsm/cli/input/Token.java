// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.call.TokenInfo;

/** A token and where it is. */
public record Token(long slot, TokenInfo info) {
    /** What tells it from others. */
    public String described() {
        return "label " + PlainText.quoted(info.label()) + ", serial " + info.serial() + ", slot:" + slot;
    }

    /** The state of the user's PIN, in a word or two. */
    public String userPin() {
        return info.userPin();
    }

    /** The state of the security officer's PIN, in a word or two. */
    public String soPin() {
        return info.soPin();
    }

    /** The token in a list. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("slot", slot);
        fields.put("label", info.label());
        fields.put("serial", info.serial());
        fields.put("userPin", userPin());
        fields.put("soPin", soPin());
        return fields;
    }
}
