// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.TreeSet;
import org.ferrohsm.core.governance.people.Approver;

/** Converts policies and approvers to and from the {@link Fields} of a change. */
public final class GovernanceFields {
    private GovernanceFields() {}

    public static Fields ofPolicy(byte[] document) {
        String text = new String(document, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), document)
                ? Fields.NONE.with("text", text)
                : Fields.NONE.with("base64", Base64.getEncoder().encodeToString(document));
    }

    /** Returns the exact bytes of the policy document in these fields. */
    public static byte[] policy(Fields fields) {
        try {
            byte[] document = fields.text("base64").isEmpty()
                    ? fields.text("text").getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(fields.text("base64"));
            if (!ofPolicy(document).equals(fields)) {
                throw ChangeText.invalid("its policy is not in its canonical form");
            }
            return document;
        } catch (IllegalArgumentException e) {
            throw ChangeText.invalid("its policy is not base64");
        }
    }

    public static Fields of(Approver approver) {
        return Fields.NONE
                .with("person", approver.person())
                .with("key", HexFormat.of().formatHex(approver.key()))
                .withSet("groups", approver.groups())
                .withSet("allow", approver.allow())
                .withSet("accounts", approver.accounts());
    }

    public static Approver approver(String name, Fields fields) {
        return new Approver(
                name,
                fields.text("person"),
                key(fields.text("key")),
                new TreeSet<>(fields.list("groups")),
                new TreeSet<>(fields.list("accounts")),
                new TreeSet<>(fields.list("allow")));
    }

    static byte[] key(String hex) {
        try {
            byte[] key = HexFormat.of().parseHex(hex);
            if (!Approver.isKey(key)) {
                throw ChangeText.invalid("an approver's key is of an unknown kind");
            }
            return key;
        } catch (IllegalArgumentException e) {
            throw ChangeText.invalid("an approver's key is not hexadecimal");
        }
    }
}
