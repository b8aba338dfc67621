// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.session.Caller;

/** How a world is set up. Everything is drawn. */
final class Setup {
    /** There are few names, so that moves meet at the same keys. */
    static final List<String> NAMES = List.of("release", "release-openpgp", "orders", "spare");

    final boolean isPostgres;
    final int nodes;
    final boolean hasPlace;
    final boolean isBucket;
    final boolean hasAnchor;
    final Rules policy;

    /** Whether the policy is in force from the start. Otherwise a move can apply it. */
    final boolean isGoverned;

    private final Dice dice;
    private final KeyKind release;

    Setup(Dice dice) {
        this.dice = dice;
        isPostgres = dice.chance("postgres", 6);
        nodes = (int) (isPostgres ? dice.number("nodes", 1, 2, 2, 3) : dice.number("nodes", 1, 1, 1, 1, 2));
        hasPlace = dice.chance("place", 75);
        isBucket = dice.chance("s3", 20) && hasPlace;
        hasAnchor = dice.chance("anchor", 75);
        isGoverned = dice.chance("governed", 70);
        KeyKind drawn = KeyKind.draw(dice);
        policy = Policies.draw(dice, drawn.usage().toString());
        // The documented policies, which alone have a revision, are for signing keys.
        release = policy.revision() == 0 ? drawn : KeyKind.drawPair(dice, KeyUsage.SIGN);
    }

    Map<String, String> settings(Path place, Path anchor) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("audit.mode", dice.word("audit", "lease", "lease", "per-use"));
        if (hasPlace) {
            settings.put("backup.to", place.toString());
            settings.put("backup.days", dice.word("days", "0", "1", "7", "7"));
        }
        if (hasAnchor) {
            settings.put("audit.anchors", "file:" + anchor);
            settings.put("audit.anchor.when-away", dice.word("when-away", "continue", "continue", "stop"));
            settings.put("audit.anchor.spool", dice.word("spool", "2", "1000"));
        }
        return settings;
    }

    /** A key's name for a step. Each world has one that its steps prefer. */
    String name(Dice step) {
        List<String> names = new ArrayList<>(NAMES);
        names.addAll(Collections.nCopies(
                8, dice.word("focus", "release", "release", "release", "release-openpgp", "orders")));
        return step.pick("key", names);
    }

    KeyKind kindOf(String name) {
        return switch (name) {
            case "release" -> release;
            case "release-openpgp" -> new KeyKind(KeyType.ED25519, KeyUsage.SIGN);
            default -> KeyKind.draw(dice.part(name));
        };
    }

    /** The option that tags a key with its own name, if the policy has such a tag. */
    String tagsOf(String name) {
        return policy.namesTag(name) ? " --tags " + name : "";
    }

    /** The option that lets a key be wrapped, for some keys. */
    String exportOf(String name) {
        return dice.part(name).chance("exportable", 10) ? " --exportable" : "";
    }

    /** Three people are in all groups, or six in separate ones. */
    List<String> people() {
        return dice.chance("six-people", 35) ? Prepared.PEOPLE : List.of("ann", "bob", "eve");
    }

    PersonKey enrollment(String voter) {
        String person = Authenticator.personOf(voter);
        List<String> groups = people().size() == 3
                ? List.of("admins", "officers", "release")
                : List.of("ann", "bob", "eve").contains(person) ? List.of("release") : List.of("admins", "officers");
        String account =
                person.equals("eve") ? Account.EVE.id() : Caller.accountOf(5000L + Prepared.PEOPLE.indexOf(person));
        return new PersonKey(voter, person, Prepared.publicKey(voter), groups, List.of(account), List.of());
    }

    /** The profile strict forbids two curves. */
    private String profile() {
        return release.type() == KeyType.X25519 || release.type() == KeyType.SECP256K1
                ? "default"
                : dice.word("profile", "default", "default", "default", "default", "strict");
    }

    /** Does what the manual says for a new installation. */
    Outcome install(World world) {
        world.say(this + ", with these settings: " + world.site.settings);
        world.site.start().required();
        world.beforeToken = world.site.database.snapshot();
        world.node
                .command(Account.ROOT, "token init --label acme --profile " + profile())
                .required();
        world.keys.visitSafe();
        Client officer = world.node.client(Account.ROOT, Cku.CKU_SO);
        Prepared.VOTERS.stream()
                .filter(voter ->
                        Authenticator.isPasskey(voter) ? dice.chance("passkeys", 80) : people().contains(voter))
                .forEach(voter -> officer.admin.people().enroll(officer.session(), List.of(enrollment(voter))));
        Tasks.generate(world, "release").required();
        if (dice.chance("orders", 50)) {
            Tasks.generate(world, "orders");
        }
        if (isGoverned) {
            Tasks.applyPolicy(world, policy).required();
        }
        if (dice.chance("openpgp", 35)) {
            Tasks.beginOpenPgp(world, dice);
        }
        if (hasAnchor) {
            world.honest.run("audit anchor");
        }
        Tasks.backUp(world);
        world.quorum.readVerdict();
        world.token.keys().values().stream()
                .filter(key -> dice.chance("in-use", 80))
                .forEach(key -> Move.attempt(() -> dice.chance("protects", 50)
                        ? world.workload.protect(key, dice.part("use"))
                        : world.workload.use(key, dice.part("use"))));
        world.takeSnapshot();
        return Outcome.DONE;
    }

    @Override
    public String toString() {
        return (isPostgres ? "PostgreSQL" : "SQLite") + " has " + nodes + (nodes == 1 ? " node and " : " nodes and ")
                + people().size() + " approvers" + (isBucket ? ", and its place is a bucket" : "");
    }
}
