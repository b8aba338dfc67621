// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.Arrays;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.ck.Ckm;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code token show}. */
@Command(name = "show", description = "shows everything about a token that needs no PIN")
public final class TokenShow extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    TokenShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            TokenInfo info = token.info();
            Map<String, Object> fields = token.fields();
            fields.put("manufacturer", info.manufacturer());
            fields.put("model", info.model());
            fields.put("profile", hsm.admin().tokens().profile(token.slot()));
            fields.put("flags", "0x" + Long.toHexString(info.flags()));
            fields.put("minPinLength", info.minPinLength());
            fields.put("maxPinLength", info.maxPinLength());
            fields.put(
                    "mechanisms",
                    Arrays.stream(hsm.mechanisms(token))
                            .mapToObj(Ckm::name)
                            .sorted()
                            .toList());
            invocation.output().details(fields);
        }
        return ExitCode.OK;
    }
}
