// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key rotate}. */
@Command(name = "rotate", description = "replaces a key with a new version, and retires the old one as NAME@NUMBER")
public final class KeyRotate extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(paramLabel = "NAME", description = "the key's label")
    String label = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "why, for the audit log")
    String reason = "";

    @Mixin
    Confirmation confirmation = new Confirmation();

    KeyRotate(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            KeyName named = new KeyName();
            named.setName(label);
            List<StoredKey> old = named.all(session, Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY);
            if (old.stream().anyMatch(key -> key.flag(Cka.CKA_DERIVE))) {
                confirmation.require(
                        invocation.terminal(),
                        "retire " + PlainText.quoted(label)
                                + ", which then cannot derive the keys that old data may need");
            }
            boolean certified = !named.all(session, Cko.CKO_CERTIFICATE).isEmpty();
            StoredKey made = StoredKey.read(session, hsm.admin().keys().rotate(session.handle(), label, reason));
            List<StoredKey> replaced = old.stream()
                    .map(key -> StoredKey.read(session, key.handle()))
                    .toList();
            List<String> lines = new ArrayList<>(List.of("Created " + made.described() + "."));
            replaced.forEach(key ->
                    lines.add("The old key is now " + PlainText.quoted(key.label()) + ", and " + key.state() + "."));
            if (certified) {
                lines.add(
                        "The new key has no certificate yet: use `ferrohsm cert request` or `ferrohsm cert self-sign`.");
            }
            Map<String, Object> fields = made.fields();
            fields.put("replaced", replaced.stream().map(StoredKey::fields).toList());
            invocation.output().statement(lines, fields);
        }
        return ExitCode.OK;
    }
}
