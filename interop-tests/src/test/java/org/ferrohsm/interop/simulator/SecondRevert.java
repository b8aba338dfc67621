// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Production loses a new client, takes it back with {@code store resume}, and removes it. It is then reverted to a snapshot that has
 * the client. No comparison with the state before the fork shows that removal, because neither that state nor the lost history has
 * the client. Or it is reverted to before the client, which the first lost history then offers as new.
 */
final class SecondRevert {
    private SecondRevert() {}

    static void play(World world, Dice dice) {
        Impossible.unless(!world.hasLostEvidence, "the place may lack records");
        List<Database.Row> early = world.site.database.snapshot();
        world.insiders.credential();
        List<Database.Row> late = world.site.database.snapshot();

        revert(world, early);
        world.honest
                .run("store resume --" + dice.word("first", "yes", "partly"))
                .required();
        if (dice.chance("approver-leaves", 40)) {
            world.honest.run("approver remove " + (world.setup.people().contains("cat") ? "cat" : "ann") + " --person");
        }
        world.insiders.removeClient();
        if (dice.chance("prunes", 40)) {
            world.honest.run("audit prune " + world.newPath("archive"));
            // The next chain begins without the pruned records.
            world.pass(Duration.ofHours(25));
        }
        Inventory lost = world.token;

        revert(world, dice.chance("to-early", 30) ? early : late);
        if (dice.chance("at-once-partly", 50)) {
            takePartly(world, lost);
        }
        Disasters.resume(world, dice.with(Map.of("sets-aside", "no")));
    }

    /** After the client's removal, a copy from the lost history runs instead, which still has the client. */
    static void runCopy(World world, Dice dice) {
        Impossible.unless(!world.hasLostEvidence && world.token.policy().isEmpty(), "the copy could not decide");
        List<Database.Row> early = world.site.database.snapshot();
        world.insiders.credential();
        List<Database.Row> withClient = world.site.database.snapshot();
        world.honest.once(Account.APPLICATION, "key generate --type hmac:256 --label other-" + world.played.size());
        revert(world, early);
        world.honest.run("store resume").required();
        world.insiders.removeClient();
        world.awaitSenders();
        try (Site copy = Disasters.copy(world, withClient)) {
            Disasters.setAllAside(world, copy);
            Disasters.runBeside(world, copy, "key generate --type aes:256 --label other-trial");
        }
        Disasters.resume(world, dice);
    }

    /**
     * A copy adds a user or a client, which production takes and removes. A copy of that copy, which still has it, then runs. Production
     * may have pruned the record of the removal by then.
     */
    static void runCopyOfCopy(World world, Dice dice) {
        Impossible.unless(!world.hasLostEvidence && world.token.policy().isEmpty(), "the copy could not decide");
        String noun = dice.word("removes", "user", "client");
        String name = "leaver" + world.played.size();
        List<Database.Row> withLeaver;
        try (Site copy = Disasters.copy(world, world.site.database.snapshot())) {
            Disasters.runBeside(world, copy, "key generate --type aes:256 --label other-" + name);
            world.honest.run("store resume").required();
            world.awaitSenders();
            Disasters.setAllAside(world, copy);
            Disasters.runBeside(
                            world,
                            copy,
                            noun + " add " + name + (noun.equals("user") ? "" : " --owner dev --allow sign --keys o*"))
                    .required();
            withLeaver = copy.database.snapshot();
            Disasters.runBeside(world, copy, "key generate --type aes:256 --label other-after-" + name);
        }
        Disasters.resume(world, dice.with(Map.of("sets-aside", "no")));
        world.honest.run(noun + " remove " + name).required();
        if (dice.chance("prunes", 40)) {
            world.honest.run("audit prune " + world.newPath("archive"));
        }
        world.awaitSenders();
        try (Site copy = Disasters.copy(world, withLeaver)) {
            Disasters.setAllAside(world, copy);
            Disasters.runBeside(world, copy, "key generate --type aes:256 --label other-last-" + name);
        }
        Disasters.resume(world, dice);
        if (world.node.command(Account.ROOT, noun + " list").text().contains(name)) {
            world.fail(Check.QUORUM, "a removed " + noun + " is back", "");
        }
    }

    /** Production loses the removals of a user and a client. While people decide, the operator repeats that of the client. */
    static void repeatRemoval(World world, Dice dice) {
        Impossible.unless(!world.hasLostEvidence && world.token.policy().isEmpty(), "the removals need a decision");
        String name = "leaver" + world.played.size();
        world.honest.run("user add " + name).required();
        world.honest
                .run("client add " + name + " --owner dev --allow sign --keys o*")
                .required();
        // Without a file that ends here, nothing would show which history has changed the PINs.
        world.awaitSenders();
        List<Database.Row> before = world.site.database.snapshot();
        world.honest.run("user remove " + name).required();
        world.honest.run("client remove " + name).required();
        revert(world, before);
        world.honest.run("client remove " + name).required();
        Outcome outcome = Disasters.resume(world, dice.with(Map.of("sets-aside", "no")));
        if (outcome.text().contains("the PINs, which both have changed")) {
            world.fail(Check.TRUTH, "the removal of a client counts as a change of the PINs", outcome.text());
        }
    }

    private static void revert(World world, List<Database.Row> snapshot) {
        world.awaitSenders();
        Disasters.goBackTo(world, snapshot, ProgressCheck.Harm.LOST_CHANGES, Disasters::revert);
    }

    /** If the client stays, the log has to say so, and the votes have to be enough in the lost history too. */
    private static void takePartly(World world, Inventory lost) {
        int earlier = world.ballots.all().size();
        Outcome outcome = world.honest.run("store resume --partly");
        if (!outcome.text().contains("was not taken") || !Restrictions.hasClient(world.token, "app")) {
            return;
        }
        if (!world.node.command(Account.ROOT, "audit show").text().contains("not taken")) {
            world.fail(Check.TRUTH, "the log does not say that a removal was not taken", outcome.text());
        }
        lost.policy()
                .filter(policy -> world.ballots.all().stream()
                        .skip(earlier)
                        .noneMatch(ballot -> Ballots.hasQuorum(ballot, policy.administration(), lost)))
                .ifPresent(
                        any -> world.fail(Check.QUORUM, "a removed approver's vote drops a removal", outcome.text()));
    }
}
