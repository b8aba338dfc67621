// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.client.Session;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key list}. */
@Command(name = "list", aliases = "ls", description = "lists the keys of a token")
public final class KeyList extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName keys = new KeyName();

    @Option(names = "--public", description = "list public keys only, without a PIN")
    boolean publicOnly;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "only keys in this state: ${COMPLETION-CANDIDATES} (default: all but the last two)")
    @Nullable
    KeyState state;

    KeyList(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = publicOnly ? hsm.session(token) : pin.login(invocation, hsm, token);
            List<StoredKey> found = state == null
                    ? keys.all(session)
                    : keys.among(state).all(session).stream()
                            .filter(key -> key.state().equals(String.valueOf(state)))
                            .toList();
            List<Map<String, Object>> rows =
                    found.stream().map(StoredKey::fields).toList();
            List<String> columns = new ArrayList<>(List.of("class", "type", "label", "id", "usage", "state"));
            rows.forEach(row -> nameType(invocation, row));
            if (rows.stream().anyMatch(row -> row.containsKey("heldFor"))) {
                columns.addAll(List.of("heldFor", "lastFetch", "fetchedWith"));
            }
            invocation.output().table(columns, rows);
            if (found.isEmpty()) {
                invocation.remark("The token with " + token.described() + " has no such key.");
            }
        }
        return ExitCode.OK;
    }

    /** People read a type as {@code key generate} takes it. JSON keeps its two fields, which scripts compare. */
    static void nameType(Invocation invocation, Map<String, Object> fields) {
        if (invocation.output() instanceof TextOutput) {
            String type = String.valueOf(fields.getOrDefault("variant", fields.get("type")));
            fields.remove("variant");
            fields.put(
                    "type",
                    type.startsWith("CKK_")
                            ? type.replace("CKK_", "").toLowerCase(Locale.ROOT).replace('_', '-')
                            : type);
        }
    }
}
