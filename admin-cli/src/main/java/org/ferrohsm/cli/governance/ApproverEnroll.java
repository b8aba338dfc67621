// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.PublicKeyFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approver enroll}. */
@Command(
        name = "enroll",
        description = {
            "adds an approver, or changes one",
            "Needs no approval until the first policy is in force. After that, the policy's own"
                    + " quorum must approve."
        })
public final class ApproverEnroll extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the key's name, e.g. alice")
    String name = "";

    @Option(
            names = "--public",
            required = true,
            paramLabel = "FILE",
            description = "the FILE.pub that `approver keygen` wrote, or a passkey file from the approvals page")
    Path open = Path.of("");

    @Option(names = "--group", split = ",", paramLabel = "GROUP", description = "the groups that the person belongs to")
    List<String> groups = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "RIGHT",
            description =
                    "what the person can do after signing in with this key, besides reading requests and the policy: audit, monitor, suspend")
    List<String> allow = new ArrayList<>();

    @Option(
            names = "--person",
            paramLabel = "PERSON",
            description =
                    "the person who owns the key (default: its present owner, or NAME for a new key); several keys of one person count as one vote")
    @Nullable
    String person;

    @Option(
            names = "--account",
            split = ",",
            paramLabel = "USER",
            description = "the accounts under which the person runs programs; the person cannot approve requests"
                    + " from these accounts. One at a forge is github:NAME or gitlab:NAME")
    List<String> accounts = new ArrayList<>();

    ApproverEnroll(Invocation invocation) {
        super(invocation);
    }

    /** An approver who is enrolled again can lose groups and rights. */
    @Override
    protected boolean mayTakeRights() {
        return true;
    }

    @Override
    protected ExitCode run() {
        if (groups.isEmpty() && allow.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "say what " + name + " is enrolled for, with --group or --allow");
        }
        Set<String> theirs = new TreeSet<>();
        accounts.forEach(account -> theirs.add(Account.ofPerson(account)));
        String file = TextFile.ascii(open);
        byte[] key = PublicKeyFile.read(file);
        if (Passkey.decode(key).isPresent()) {
            invocation.remark("This is the " + Passkey.describe(key)
                    + ". Check with its owner that the page showed the same fingerprint.");
        }
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            UnknownNames.checkGroups(invocation, hsm, session, groups);
            PersonKey approver = new PersonKey(name, owner(hsm, session), key, groups, List.copyOf(theirs), allow);
            hsm.admin().people().enroll(session.handle(), List.of(approver));
        }
        invocation
                .output()
                .statement(
                        name
                                + (groups.isEmpty()
                                        ? " is enrolled, in no group"
                                        : " is an approver in " + String.join(", ", groups))
                                + ".",
                        Map.of("approver", name));
        return ExitCode.OK;
    }

    /** Returns the key's person. A replaced key stays its owner's, or a person with two keys would get two votes. */
    private String owner(Hsm hsm, Session session) {
        if (person != null) {
            return person;
        }
        String owner = hsm.admin().people().keys(session.handle()).stream()
                .filter(present -> present.name().equals(name))
                .map(PersonKey::person)
                .findFirst()
                .orElse(name);
        if (!owner.equals(name)) {
            invocation.remark(name + " stays a key of " + owner + ". To give it to another person, add --person.");
        }
        return owner;
    }
}
