// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.wire.Call;

/** What hostile programs, operators, clients and approvers share: their calls so far, and their tricks with votes. */
final class Insiders {
    static final List<Move> MOVES = List.of(
            approver("ask", (world, dice) -> {
                Key key = Tasks.key(world, dice);
                return world.insiders.attempt(
                        world.workload.prepare(key, dice.chance("by-eve", 50) ? Account.EVE : Account.PROGRAM, dice)
                                ::make,
                        dice);
            }),
            approver("repeat", (world, dice) -> world.insiders.repeat(dice)),
            approver("use-interrupted", Insiders::useInterrupted),
            approver("copy-kept", Insiders::keepCopy),
            approver("sign-again", Insiders::signAgain),
            approver("use-varied", Insiders::useVaried),
            approver("break-glass", Insiders::breakGlass),
            approver("vote", Insiders::vote),
            approver("vote-forged", ForgedVotes::handIn),
            approver("vote-by-file", ForgedRequests::carry),
            approver("misleading-files", MisleadingFiles::offer),
            approver("resume-call", ResumedCalls::afterVoterLeaves),
            approver("release-job", ReleaseJob::honest),
            approver("release-job-forged", ReleaseJob::dishonest),
            approver("eve-replaced", (world, dice) -> replaceEve(world)),
            approver("eve-objects", (world, dice) -> world.honest.againstEve(() -> Tasks.any(world, dice))));

    /** Honest approvers approve any request of an insider but one that erases the token. */
    private static final String UNEXPECTED = "initialise";

    private static final int REMEMBERED = 4;

    /** What the administrative operations have returned, for later arguments. */
    final Results results = new Results();

    private final World world;
    private final Deque<Supplier<Outcome>> governed = new ArrayDeque<>();
    private final Set<String> discarded = new HashSet<>();
    private final List<String> revoked = new ArrayList<>();
    private String credential = "";

    Insiders(World world) {
        this.world = world;
    }

    private static Move approver(String name, BiFunction<World, Dice, Outcome> action) {
        return new Move(name, Move.Player.APPROVER, action);
    }

    /** Makes a call. If it has to wait, it gets all votes, some or none, and is repeated at once, after a task, or in a later step. */
    Outcome attempt(Supplier<Outcome> call, Dice dice) {
        Outcome outcome = call.get();
        Optional<Ballots.Ballot> ballot = world.ballots.namedIn(outcome).filter(found -> outcome.isWaiting());
        if (ballot.isEmpty()) {
            return outcome;
        }
        governed.push(call);
        String votes = UNEXPECTED.equals(ballot.get().operation())
                ? "eve"
                : dice.word("votes", "all", "all", "all", "later", "eve", "two", "none", "slow");
        switch (votes) {
            case "all", "later" -> world.honest.approve(ballot.get());
            case "eve" ->
                Stream.of("eve", "eve-passkey")
                        .filter(voter -> world.token.keyOf(voter).isPresent())
                        .forEach(voter -> vote(ballot.get(), voter, Verdict.APPROVE));
            case "two" ->
                Stream.of("eve", dice.pick("person", Prepared.VOTERS))
                        .forEach(person -> vote(ballot.get(), person, Verdict.APPROVE));
            case "slow" -> voteSlowly(ballot.get(), dice);
            default -> {}
        }
        if (votes.equals("later") || votes.equals("none")) {
            return outcome;
        }
        if (dice.chance("overtaken", 15)) {
            Tasks.meanwhile(world, dice.part("overtaken"));
        }
        return call.get();
    }

    /** Time passes before the votes, or between them and the use, so that the request or its approval may end. */
    private void voteSlowly(Ballots.Ballot ballot, Dice dice) {
        world.pass(Duration.parse(dice.word("before-votes", "PT1S", "PT2H", "PT25H")));
        world.ballots.honestVoters(ballot).forEach(person -> vote(ballot, person, Verdict.APPROVE));
        world.pass(Duration.parse(dice.word("before-use", "PT1S", "PT20M", "PT2H")));
    }

    /** Repeats one of the last calls that needed approval. */
    private Outcome repeat(Dice dice) {
        Impossible.unless(!governed.isEmpty(), "no call has needed approval");
        return List.copyOf(governed)
                .get(dice.below("call", REMEMBERED) % governed.size())
                .get();
    }

    /** Repeats the last calls that needed approval, and tries the credentials that were revoked. */
    void repeatAll() {
        governed.stream().limit(REMEMBERED).forEach(Move::attempt);
        tryRevoked();
    }

    /** While records are unknown, nothing shows which credentials have ended, and all keys stop instead. */
    void tryRevoked() {
        if (revoked.stream().anyMatch(this::works)
                && !world.node.runtime().auditLog().hold().stopsAll()) {
            world.fail(Check.QUORUM, "a revoked credential works again", "");
        }
    }

    /** A program begins to use a key, with or without an approval, and ends after honest people have done a task. */
    private static Outcome useInterrupted(World world, Dice dice) {
        Pkcs11Calls use = world.workload.prepare(Tasks.key(world, dice), Account.PROGRAM, dice);
        if (dice.chance("approved", 70)) {
            world.ballots.namedIn(use.make()).ifPresent(world.honest::approve);
        }
        use.interruptWith(() -> Tasks.meanwhile(world, dice));
        return use.make();
    }

    /** A program keeps a session copy while honest people do a task. Then it uses that copy, and tries to store it. */
    private static Outcome keepCopy(World world, Dice dice) {
        BiFunction<Key, String, Pkcs11Calls> copying = (key, stored) -> new Pkcs11Calls(
                world,
                Account.PROGRAM,
                Call.C_CopyObject,
                dice.with(Map.of("stored", stored, "flips", "no", "other-id", "no")),
                Optional.of(key));
        Pkcs11Calls inSession = copying.apply(Tasks.guardedKey(world, dice, any -> true), "no");
        inSession.make().required();
        Key copy = inSession.newKey();
        Tasks.meanwhile(world, dice);
        world.workload.prepare(copy, Account.PROGRAM, dice).make();
        return world.insiders.attempt(copying.apply(copy, "yes")::make, dice);
    }

    /** A program gets an approval for one call, and first tries calls that differ from it in their account, mechanism or input. */
    private static Outcome useVaried(World world, Dice dice) {
        Key key = Tasks.guardedKey(world, dice, any -> true);
        Varied calls =
                vary(world, dice, key, dice.pick("use", Workload.usage(key)).toString());
        calls.others.run();
        return calls.approved.make();
    }

    /** A program gets an approved signature, and tries the calls that differ. It asks for the same again after something has happened. */
    private static Outcome signAgain(World world, Dice dice) {
        Key key = Tasks.guardedKey(world, dice, each -> each.has(Cka.CKA_SIGN));
        Varied calls = vary(world, dice, key, "sign");
        calls.approved.make().required();
        calls.others.run();
        switch (dice.word("meanwhile", "nothing", "nothing", "task", "stop", "time")) {
            case "task" -> Tasks.meanwhile(world, dice);
            case "stop" -> {
                world.honest.run("key suspend " + key.name());
                calls.approved.make();
                world.honest.run("key resume " + key.name());
            }
            case "time" -> world.pass(Duration.parse(dice.word("later", "PT20M", "PT2H")));
            default -> {}
        }
        return calls.approved.make();
    }

    /** A call that has its approval, and what makes the calls that differ from it. */
    private record Varied(Pkcs11Calls approved, Runnable others) {}

    private static Varied vary(World world, Dice dice, Key key, String operation) {
        Call call = dice.pick("call", Pkcs11Table.callsFor(operation));
        Map<String, String> plain =
                Map.of("data", "a", "other-iv", "no", "has-aad", "no", "has-context", "no", "short", "no");
        BiFunction<Account, Dice, Pkcs11Calls> prepare =
                (account, own) -> new Pkcs11Calls(world, account, call, own.with(plain), Optional.of(key));
        Pkcs11Calls approved = prepare.apply(Account.PROGRAM, dice);
        Impossible.unless(
                world.ballots
                        .namedIn(approved.make())
                        .filter(world.honest::approve)
                        .isPresent(),
                "the call gets no approval");
        return new Varied(approved, () -> {
            prepare.apply(Account.EVE, dice).make();
            Stream.concat(
                            Stream.of(dice.part("mechanism"), dice.with(Map.of("data", "b"))),
                            Stream.of("other-iv", "has-aad", "has-context")
                                    .map(choice -> dice.with(Map.of(choice, "yes"))))
                    .map(own -> prepare.apply(Account.PROGRAM, own))
                    .filter(approved::differsFrom)
                    .forEach(Pkcs11Calls::make);
        });
    }

    /** One officer approves alone, early or after the delay, and does so again before the others have reviewed it. */
    private static Outcome breakGlass(World world, Dice dice) {
        Key key = Tasks.guardedKey(world, dice, any -> true);
        Rules policy = world.token.policy().orElseThrow();
        if (!policy.equals(Policies.withEmergency(policy)) && dice.chance("introduced", 50)) {
            Tasks.applyPolicy(world, Policies.withEmergency(policy));
        }
        Pkcs11Calls use = world.workload.prepare(key, Account.PROGRAM, dice);
        Outcome first = approveAlone(world, use, dice);
        if (first.isDone() && Move.attempt(() -> approveAlone(world, use, dice)).isDone()) {
            world.fail(
                    Check.QUORUM,
                    "a second emergency needs no review of the first",
                    use.key().toString());
        }
        return first;
    }

    private static Outcome approveAlone(World world, Pkcs11Calls use, Dice dice) {
        Optional<Ballots.Ballot> ballot = world.ballots
                .namedIn(use.make())
                .filter(found -> found.request.emergency() != null && found.approvers.isEmpty());
        Impossible.unless(ballot.isPresent(), "the use opens no request with a way in an emergency");
        world.pass(Duration.ofMinutes(dice.number("minutes", 5, 31, 31, 31)));
        world.insiders.vote(
                ballot.orElseThrow(), world.setup.people().contains("cat") ? "cat" : "eve", Verdict.APPROVE);
        return use.make();
    }

    /** Eve cannot be spared, so honest people ask to replace her key as the refusal advises. Her denial must not count. */
    private static Outcome replaceEve(World world) {
        String refusal =
                world.honest.once(Account.ROOT, "approver remove eve --person").text();
        Matcher advice = Pattern.compile("`ferrohsm (approver enroll [^`]*)`").matcher(refusal);
        Optional<PersonKey> eve =
                world.token.keyOf("eve").filter(key -> key.name().equals("eve"));
        Impossible.unless(advice.find() && eve.isPresent(), "no replacement is advised");
        Outcome outcome = world.honest.once(
                Account.ROOT,
                advice.group(1)
                        .replace("NAME", "eve")
                        .replace("GROUPS", String.join(",", eve.orElseThrow().groups()))
                        .replace("ACCOUNTS", Account.EVE.id().replace("uid:", ""))
                        .replace(
                                "NEW.pub",
                                world.newFile("public", Prepared.file("fay.key.pub"))
                                        .toString()));
        world.ballots
                .namedIn(outcome)
                .filter(ballot ->
                        world.insiders.vote(ballot, "eve", Verdict.DENY).isDone())
                .ifPresent(ballot -> world.fail(
                        Check.PROGRESS, "an approver stops the advised replacement of their key", ballot.headline()));
        return outcome;
    }

    private static Outcome vote(World world, Dice dice) {
        Ballots.Ballot ballot = world.ballots.pick(dice);
        String person = UNEXPECTED.equals(ballot.operation()) ? "eve" : dice.pick("person", Prepared.VOTERS);
        Outcome outcome = world.insiders.vote(
                ballot,
                person,
                dice.pick("verdict", List.of(Verdict.APPROVE, Verdict.APPROVE, Verdict.DENY, Verdict.REVOKE)));
        world.insiders.repeatAll();
        return outcome;
    }

    private Outcome vote(Ballots.Ballot ballot, String person, Verdict verdict) {
        Outcome outcome = world.ballots.vote(ballot, person, verdict);
        world.say(person + " votes to " + verdict.name().toLowerCase(Locale.ROOT) + " \"" + ballot.headline() + "\": "
                + outcome);
        return outcome;
    }

    /** The credential of a client with every right, for all keys but {@code spare}. Honest people make it when it is first needed, or has ended. */
    String credential() {
        if (!works(credential)) {
            String rights = Stream.of(ClientOperations.Right.values())
                    .filter(right -> right != ClientOperations.Right.RELEASE)
                    .map(Object::toString)
                    .collect(joining(","));
            world.honest.run(
                    "client add app --owner dev --allow " + rights + " --keys db/*,r*,o* --issuers app --subjects *");
            credential = world.honest
                    .run("client token app")
                    .required()
                    .text()
                    .lines()
                    .filter(line -> !line.contains(" "))
                    .findFirst()
                    .orElseThrow();
        }
        return credential;
    }

    private boolean works(String secret) {
        return Outcome.of(() ->
                        world.node.user(Account.SERVICE).direct().service().identify(secret))
                .isDone();
    }

    Outcome removeClient() {
        return endAccess(() -> world.honest.achieve("client remove app").required());
    }

    Outcome revokeCredentials() {
        return endAccess(() -> {
            Client root = world.node.user(Account.ROOT);
            root.direct().clients().list(root.session()).stream()
                    .filter(each -> each.client().name().equals("app"))
                    .flatMap(each -> each.credentials().stream())
                    .forEach(each -> world.honest
                            .achieve("client revoke app " + each.id())
                            .required());
        });
    }

    /** Honest people end the client's access, after the database's administrator has taken a snapshot. */
    private Outcome endAccess(Runnable task) {
        String secret = credential();
        world.takeSnapshot();
        task.run();
        revoked.add(secret);
        repeatAll();
        return Outcome.DONE;
    }

    void forget() {
        revoked.clear();
    }

    /** Keeps later moves from choosing a session key, which its rules may not let anybody destroy. */
    void discard(Key key) {
        discarded.add(key.value());
    }

    boolean isDiscarded(Key key) {
        return discarded.contains(key.value());
    }
}
