// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Outcome;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.crypto.object.KeyState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs that change a key's state. */
abstract class KeyTransition extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(names = "--reason", paramLabel = "TEXT", description = "why, for the audit log")
    String reason = "";

    private final Transition transition;

    KeyTransition(Invocation invocation, Transition transition, KeyState... places) {
        super(invocation);
        this.transition = transition;
        key.among(places);
    }

    void confirm(Plan plan, StoredKey first) {}

    @Override
    protected final ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            KeyChanges changes = new KeyChanges(invocation, hsm, session);
            NamedChange change =
                    NamedChange.move(key.target(hsm, session), transition).because(reason);
            Plan plan = changes.plan(change);
            StoredKey first = changes.keysOf(plan.effects().get(0)).get(0);
            confirm(plan, first);
            Outcome outcome = changes.apply(change, plan);
            Map<String, Object> fields;
            if (transition == Transition.PURGE) {
                fields = first.fields();
                fields.put("state", "destroyed");
                Remnants.mention(invocation, hsm);
            } else {
                fields = StoredKey.read(
                                session, outcome.version().map(Version::handle).orElse(first.handle()))
                        .fields();
            }
            changes.report(outcome.plan(), Groups.unaffected(first), fields);
            Object state = fields.get("state");
            if (transition == Transition.RESTORE
                    && isOfKmipClient(first)
                    && (KeyState.RETIRED.toString().equals(state)
                            || KeyState.COMPROMISED.toString().equals(state))) {
                invocation.remark("The key is " + state + ". `ferrohsm key resume` makes it active again.");
            }
        }
        return ExitCode.OK;
    }

    private static boolean isOfKmipClient(StoredKey key) {
        Map<String, Object> fields = key.fields();
        return fields.containsKey("heldFor") || fields.containsKey("kmipClient");
    }

    /** A transition that cannot be undone. */
    abstract static class Permanent extends KeyTransition {
        @Mixin
        Confirmation confirmation = new Confirmation();

        Permanent(Invocation invocation, Transition transition, KeyState place) {
            super(invocation, transition, place);
        }

        @Override
        final void confirm(Plan plan, StoredKey first) {
            boolean isFinal = super.transition == Transition.PURGE || !isOfKmipClient(first);
            confirmation.require(invocation.terminal(), plan.text() + (isFinal ? ". That cannot be undone" : ""));
        }
    }

    @Command(name = "suspend", description = "takes all active versions of a key out of use until they are resumed")
    static final class Suspend extends KeyTransition {
        Suspend(Invocation invocation) {
            super(invocation, Transition.SUSPEND, KeyState.ACTIVE);
        }
    }

    @Command(
            name = "resume",
            description = "puts a suspended key back in use, or a key that its KMIP client has revoked")
    static final class Resume extends KeyTransition {
        Resume(Invocation invocation) {
            super(invocation, Transition.RESUME, KeyState.ACTIVE);
        }
    }

    @Command(name = "retire", description = "permanently limits a key to verifying, decrypting and unwrapping")
    static final class Retire extends Permanent {
        Retire(Invocation invocation) {
            super(invocation, Transition.RETIRE, KeyState.ACTIVE);
        }
    }

    @Command(name = "compromise", description = "permanently takes a key out of use because others may know it")
    static final class Compromise extends Permanent {
        Compromise(Invocation invocation) {
            super(invocation, Transition.COMPROMISE, KeyState.ACTIVE);
        }
    }

    @Command(name = "archive", description = "hides a retired key from programs")
    static final class Archive extends KeyTransition {
        Archive(Invocation invocation) {
            super(invocation, Transition.ARCHIVE, KeyState.ACTIVE);
        }
    }

    @Command(name = "recall", description = "brings a key back from the archive")
    static final class Recall extends KeyTransition {
        Recall(Invocation invocation) {
            super(invocation, Transition.RECALL, KeyState.ARCHIVED);
        }
    }

    @Command(name = "trash", description = "moves a key that is not active to the trash")
    static final class Trash extends KeyTransition {
        Trash(Invocation invocation) {
            super(invocation, Transition.TRASH, KeyState.ACTIVE, KeyState.ARCHIVED);
        }
    }

    @Command(name = "restore", description = "brings a key back from the trash, in the state it had")
    static final class Restore extends KeyTransition {
        Restore(Invocation invocation) {
            super(invocation, Transition.RESTORE, KeyState.TRASHED);
        }
    }

    @Command(
            name = "purge",
            description = "permanently destroys a key in the trash, with its public key and certificate")
    static final class Purge extends Permanent {
        Purge(Invocation invocation) {
            super(invocation, Transition.PURGE, KeyState.TRASHED);
        }
    }
}
