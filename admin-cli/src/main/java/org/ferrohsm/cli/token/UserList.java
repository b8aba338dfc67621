// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code user list}. */
@Command(
        name = "list",
        aliases = "ls",
        description = "lists the people with their own PINs, and how many attempts are left")
public final class UserList extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    UserList(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Hsm hsm = invocation.open()) {
            hsm.admin().tokens().users(hsm.session(choice.in(hsm)).handle()).forEach(user -> {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("name", user.name());
                row.put("role", user.officer() ? "SO" : "USER");
                row.put("triesLeft", user.triesLeft());
                rows.add(row);
            });
        }
        invocation.output().table(List.of("name", "role", "triesLeft"), rows);
        return ExitCode.OK;
    }
}
