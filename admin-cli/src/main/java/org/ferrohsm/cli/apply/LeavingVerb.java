// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.text.ShellCommand;
import picocli.CommandLine.Parameters;

/** A task by which a person leaves. */
abstract class LeavingVerb extends ApiTokenVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "the person who leaves")
    String name = "";

    LeavingVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    final String afterDenial() {
        return "Ask anew with --again. If the person who leaves has denied it, first run "
                + choice.passOn(ShellCommand.of("ferrohsm approver remove")
                        .argument(name)
                        .option("--person"))
                + ", which they cannot stop.";
    }

    @Override
    final List<String> conclude(Target target, Session session) {
        List<String> lines = new ArrayList<>();
        PeopleOperations people = target.hsm().admin().people();
        if (people.invitations(session.handle()).stream()
                .anyMatch(each -> each.person().equals(name))) {
            people.cancel(session.handle(), name);
            lines.add("Cancelled the invitation of " + name + ".");
        }
        target.hsm().tokens().stream()
                .filter(other -> other.slot() != target.token().slot())
                .filter(other ->
                        !Newcomer.keysOf(name, new Target(target.hsm(), other)).isEmpty())
                .forEach(other -> lines.add("Warning: " + name + " is also an approver of another token. Run "
                        + ShellCommand.of("ferrohsm person remove")
                                .argument(name)
                                .option("--token", other.info().label())
                        + "."));
        lines.addAll(KeptShares.warnings(target.hsm()));
        lines.add(
                "If " + name + " knew the shared user PIN or the SO PIN, change it with "
                        + choice.passOn(ShellCommand.of("ferrohsm token set-pin"))
                        + ", and --so for the SO PIN. If they have made or seen API tokens of other clients, replace those with `ferrohsm client renew` and `ferrohsm client revoke`.");
        return lines;
    }
}
