// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.ferrohsm.interop.walk.Node.unchecked;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.KeyState;

/** What honest people do by the manual, with the real command. */
final class Tasks {
    static final String OPENPGP = "release-openpgp";

    /** For each change of state that a quorum can always make, a state from which it can (docs/reference/keys.md). */
    private static final Map<String, KeyState> PROMISED_FROM = Map.of(
            "suspend",
            KeyState.ACTIVE,
            "resume",
            KeyState.SUSPENDED,
            "retire",
            KeyState.ACTIVE,
            "compromise",
            KeyState.ACTIVE,
            "archive",
            KeyState.RETIRED,
            "recall",
            KeyState.ARCHIVED,
            "restore",
            KeyState.TRASHED);

    static final List<Move> MOVES = Stream.concat(
                    Stream.of(KeyOperations.Transition.values()).map(Tasks::transition),
                    Stream.of(
                            user("key-generate", (world, dice) -> generate(world, freeName(world, dice))),
                            user("application-start", (world, dice) -> world.workload.start(dice)),
                            user("key-use", (world, dice) -> world.workload.use(key(world, dice), dice)),
                            user("data-protect", (world, dice) -> world.workload.protect(key(world, dice), dice)),
                            user("key-sign", Tasks::sign),
                            user("key-rotate", (world, dice) -> world.honest.run("key rotate " + name(world, dice))),
                            user(
                                    "key-tag",
                                    (world, dice) -> world.honest.runWithAdvice("key tag " + name(world, dice)
                                            + " --tags=" + dice.word("tags", "release", ""))),
                            user("key-destroy", Tasks::destroy),
                            user("key-recover", Tasks::recover),
                            user("cert-self-sign", (world, dice) -> selfSign(world, authority(world, dice))),
                            user("cert-revoke", Tasks::revokeCertificate),
                            user("openpgp-begin", Tasks::beginOpenPgp),
                            user("openpgp-change", Tasks::changeOpenPgp),
                            user(
                                    "job-start",
                                    (world, dice) -> world.honest.run("job start "
                                            + dice.pick("job", List.of(KeyOperations.JobKind.values()))
                                                    .name()
                                                    .toLowerCase(Locale.ROOT))),
                            administrator(
                                    "policy-apply",
                                    (world, dice) -> applyPolicy(
                                            world,
                                            world.token.policy().isEmpty() || dice.chance("same", 50)
                                                    ? world.setup.policy
                                                    : Policies.draw(
                                                            dice,
                                                            world.setup
                                                                    .kindOf("release")
                                                                    .usage()
                                                                    .toString()))),
                            administrator(
                                    "policy-edit",
                                    (world, dice) -> applyPolicy(
                                            world,
                                            Policies.edited(world.token.policy().orElse(world.setup.policy), dice))),
                            administrator("apply", Tasks::applyFile),
                            administrator("approver-enroll", Tasks::enroll),
                            administrator(
                                    "approver-remove",
                                    (world, dice) -> removeApprover(
                                            world,
                                            dice.pick("person", Prepared.PEOPLE)
                                                    + (dice.chance("all-keys", 50) ? " --person" : ""))),
                            administrator("approvers-leave", Tasks::removeApprovers),
                            administrator("client-remove", (world, dice) -> world.insiders.removeClient()),
                            administrator("credential-revoke", (world, dice) -> world.insiders.revokeCredentials()),
                            administrator("user-add", Tasks::addUser),
                            administrator("backup-create", (world, dice) -> backUp(world)),
                            administrator("seal-replace", Tasks::replaceSeal),
                            administrator(
                                    "seal-rotate-root", (world, dice) -> world.honest.achieve("seal rotate-root")),
                            administrator("safe-visit", (world, dice) -> world.keys.visitSafe()),
                            administrator("maintain", (world, dice) -> world.honest.run("maintain")),
                            administrator(
                                    "audit-prune",
                                    (world, dice) -> world.honest.achieve("audit prune " + world.newPath("archive"))),
                            administrator("audit-anchor", (world, dice) -> world.honest.run("audit anchor")),
                            administrator("reset-time", (world, dice) -> world.honest.run("token reset-time")),
                            administrator("restart", (world, dice) -> Disasters.restart(world))))
            .toList();

    private Tasks() {}

    private static Move user(String name, BiFunction<World, Dice, Outcome> action) {
        return new Move(name, Move.Player.USERS, action);
    }

    static Move administrator(String name, BiFunction<World, Dice, Outcome> action) {
        return new Move(name, Move.Player.ADMINISTRATORS, action);
    }

    /** Does any task, as a part of another move. */
    static Outcome any(World world, Dice dice) {
        return dice.pick("task", MOVES).play(world, dice);
    }

    /** Does a task with a key, the policy or an approver, on any node while an insider's call is unfinished. */
    static void meanwhile(World world, Dice dice) {
        Daemon insiders = world.node;
        world.node = world.site.anyNode(dice.part("meanwhile"));
        try {
            dice.pick(
                            "task",
                            MOVES.stream()
                                    .filter(move -> move.name().matches("key-.*|policy-.*|approver-.*"))
                                    .toList())
                    .play(world, dice);
        } finally {
            world.node = insiders;
        }
    }

    private static Move transition(KeyOperations.Transition transition) {
        String verb = transition.name().toLowerCase(Locale.ROOT);
        return user("key-" + verb, (world, dice) -> {
            String name = name(world, dice);

            boolean stops = List.of("suspend", "retire", "compromise").contains(verb);
            String line = "key " + verb + " " + name;
            List<Key> keys = world.token.named(name);
            boolean isPromised = keys.size() == 1
                    && world.quorum.isProtected(keys.get(0))
                    && keys.get(0).label().equals(name)
                    && keys.get(0).state() == PROMISED_FROM.get(verb);
            Outcome outcome = isPromised ? world.honest.achieve(line) : world.honest.run(line);
            return world.truth.requireEffect(
                    outcome,
                    () -> !stops || world.token.named(name).stream().anyMatch(key -> key.isStoppedFor("sign")),
                    "key " + verb);
        });
    }

    /** The newest key of a drawn name. */
    static Key key(World world, Dice dice) {
        List<Key> keys = world.token.named(world.setup.name(dice));
        return keys.isEmpty() ? dice.pick("other-key", world.token.keys().values()) : keys.get(keys.size() - 1);
    }

    /** A key that fits, and of which a use needs approval. */
    static Key guardedKey(World world, Dice dice, Predicate<Key> fits) {
        return dice.pick(
                "guarded",
                world.token.keys().values().stream()
                        .filter(world.quorum::isGuarded)
                        .filter(fits)
                        .toList());
    }

    static Key lostKey(World world, Dice dice) {
        return dice.pick(
                "lost",
                world.everSeen.values().stream()
                        .filter(key -> !world.token.keys().containsKey(key.id()))
                        .toList());
    }

    private static String name(World world, Dice dice) {
        String name = key(world, dice).name();
        Impossible.unless(!name.isEmpty(), "the key has no name");
        return name;
    }

    private static String freeName(World world, Dice dice) {
        return dice.pick(
                "key",
                Setup.NAMES.stream()
                        .filter(name -> world.token.named(name).isEmpty())
                        .toList());
    }

    static Outcome generate(World world, String name) {
        Outcome outcome = world.honest.run(
                world.workload.generation(name) + world.setup.tagsOf(name) + world.setup.exportOf(name));
        if (outcome.isDone() && world.setup.kindOf(name).usage() == KeyUsage.UNWRAP) {
            world.honest.run("key trust --label " + name);
        }
        return outcome;
    }

    /** Runs a command by which a key signs a certificate or a revocation list. */
    private static Outcome certify(World world, String name, String line) {
        return world.quorum.signing(name, () -> world.honest.run(line), () -> true);
    }

    private static Outcome selfSign(World world, String name) {
        return certify(world, name, "cert self-sign " + name + " --ca --subject CN=acme --out " + world.newPath("ca"));
    }

    private static Outcome sign(World world, Dice dice) {
        Key key = key(world, dice);
        String line = signCommand(world, key, world.newFile("file", "version 1"), dice.chance("set", 30));
        return world.honest.run(line, outcome -> {
            if (outcome.isDone()) {
                world.quorum.used(new QuorumCheck.Use(key, "sign", Account.ROOT, "", ""));
            }
        });
    }

    static String signCommand(World world, Key key, Path file, boolean inSet) {
        return "key sign --unique-id " + key.id() + (key.name().equals(OPENPGP) ? " --format openpgp" : "")
                + (inSet ? " --files " + file : " --in " + file + " --out " + world.newPath("signature"));
    }

    /** Destroys a key with its copies. A quorum must be able to do that, unless its policy or a state forbids it. */
    private static Outcome destroy(World world, Dice dice) {
        Key chosen = key(world, dice);
        boolean isPromised = world.quorum.isProtected(chosen)
                && world.token
                        .policy()
                        .filter(policy -> !policy.denies(chosen, "destroy")
                                && !policy.document().has("lifecycle"))
                        .isPresent();
        Outcome outcome = Outcome.DONE;
        for (Key key : world.token.keys().values()) {
            if (key.value().equals(chosen.value()) && world.token.keys().containsKey(key.id())) {
                String line = "key destroy --unique-id " + key.id();
                outcome = isPromised && !key.state().isHidden() ? world.honest.achieve(line) : world.honest.run(line);
                world.truth.requireEffect(
                        outcome,
                        () -> Optional.ofNullable(world.token.keys().get(key.id())).stream()
                                .allMatch(Key::isStopped),
                        "key destroy");
            }
        }
        return outcome;
    }

    private static Outcome recover(World world, Dice dice) {
        List<String> sources = new ArrayList<>();
        world.keys.backups.stream()
                .reduce((older, newer) -> newer)
                .ifPresent(backup -> sources.add(backup.file().toString()));
        if (world.setup.hasPlace) {
            sources.add(world.place.volume.folder.toString());
        }
        String source = dice.pick("source", sources, path -> path.endsWith("place") ? "place" : "file");

        Outcome outcome = world.honest.run("key recover " + lostKey(world, dice).id() + " --from " + source
                + (dice.chance("as-import", 15) ? " --as-import" : ""));
        if (outcome.isDone() && world.progress.harm() == ProgressCheck.Harm.CHANGED_ROWS) {
            // In a damaged token the key may not open, so the checks would not see that it is back.
            world.keys.releaseChanged();
        }
        return outcome;
    }

    private static Outcome revokeCertificate(World world, Dice dice) {
        String authority = authority(world, dice);
        selfSign(world, authority);
        Path issued = world.newPath("issued");
        certify(
                        world,
                        authority,
                        "cert sign " + authority + " --subject CN=ann --public-key "
                                + world.newFile("public", Prepared.file("ann.key.pub")) + " --out " + issued)
                .required();
        world.honest
                .run("cert revoke " + authority + " --certificate " + issued)
                .required();
        if (dice.chance("unlisted", 30)) {
            return Outcome.DONE;
        }
        Path list = world.newPath("list");
        return world.truth.requireEffect(
                certify(world, authority, "cert crl " + authority + " --out " + list),
                () -> isListed(issued, list),
                "cert revoke");
    }

    private static boolean isListed(Path certificate, Path list) {
        return unchecked(() -> {
            CertificateFactory x509 = CertificateFactory.getInstance("X.509");
            return x509.generateCRL(new ByteArrayInputStream(Folders.read(list)))
                    .isRevoked(x509.generateCertificate(new ByteArrayInputStream(Folders.read(certificate))));
        });
    }

    /** The name of a private key that signs. A new one takes the place of a drawn key that cannot, and has its tags. */
    private static String authority(World world, Dice dice) {
        Key drawn = key(world, dice);
        if (drawn.objectClass() == Cko.CKO_PRIVATE_KEY && drawn.has(Cka.CKA_SIGN)) {
            return name(world, dice);
        }
        if (world.token.named("release-ca").isEmpty()) {
            world.honest.run("key generate --label release-ca --type ec:P-256" + world.setup.tagsOf(drawn.name()));
        }
        return "release-ca";
    }

    /** Gives the token an OpenPGP key: its own, or a subkey whose primary key is offline. */
    static Outcome beginOpenPgp(World world, Dice dice) {
        Impossible.unless(world.token.named(OPENPGP).isEmpty(), "there is such a key");
        if (dice.chance("offline", 50)) {
            world.honest.run("key import " + world.newFile("subkey", Prepared.file("subkey.pem")) + " --label "
                    + OPENPGP + world.setup.tagsOf(OPENPGP));
            return world.honest.run("cert import " + world.newFile("bound", Prepared.file("bound.asc")));
        }
        generate(world, OPENPGP);
        return certify(
                world,
                OPENPGP,
                "key export " + OPENPGP + " --format openpgp --user-id <release@example.org> --out "
                        + world.newPath("certificate"));
    }

    /** Changes the certificate where its primary key is. The token must take a revocation that was made offline, unless the policy may refuse the key a signature. */
    private static Outcome changeOpenPgp(World world, Dice dice) {
        Key key = dice.pick("version", world.token.named(OPENPGP));
        Client root = world.node.user(Account.ROOT);
        Impossible.unless(
                !key.state().isHidden()
                        && root.direct()
                                .named()
                                .openPgpCertificate(root.session(), key.id())
                                .isPresent(),
                "the key has no certificate");
        if (!key.has(Cka.CKA_LOCAL)) {
            String line = "cert import " + world.newFile("revoked", Prepared.file("revoked.asc"));
            Optional<Rules> policy = world.token.policy();
            return world.honest.achieve(
                    line,
                    refusal -> policy.map(
                                    rules -> rules.denies(key, "sign") || rules.explainsOpenPgpRefusal(key, refusal))
                            .orElse(!key.tags().isEmpty()));
        }
        String change = dice.chance("revokes", 40) ? "revoke --reason compromised " : "renew --expires 2y ";
        Supplier<List<Optional<String>>> certificates = () -> world.token.named(OPENPGP).stream()
                .filter(each -> !each.state().isHidden())
                .map(each -> root.direct().named().openPgpCertificate(root.session(), each.id()))
                .toList();
        List<Optional<String>> before = certificates.get();
        String line = "openpgp " + change + OPENPGP + " --out " + world.newPath("certificate");
        return world.quorum.signing(
                OPENPGP, () -> world.honest.run(line), () -> !certificates.get().equals(before));
    }

    static Outcome applyPolicy(World world, Rules policy) {
        String text = Policies.next(policy, world.token);
        Outcome outcome = world.honest.runWithAdvice(policyCommand(world, text));
        return world.truth.requireEffect(
                outcome, () -> world.token.policy().equals(Optional.of(Rules.parse(text))), "policy apply");
    }

    static String policyCommand(World world, String text) {
        return "policy apply " + world.newFile("policy", text)
                + moduleFile(world, text).map(" --module "::concat).orElse("");
    }

    /** Writes the module that a policy names, if it names one. */
    private static Optional<String> moduleFile(World world, String policy) {
        return Rules.parse(policy).hasModule()
                ? Optional.of(Folders.write(world.newPath("module"), Prepared.module())
                        .toString())
                : Optional.empty();
    }

    private static Outcome applyFile(World world, Dice dice) {
        String policy = Policies.next(world.setup.policy, world.token);
        return world.honest.run("apply "
                + world.newFile(
                        "declared",
                        dice.chance("with-policy", 40)
                                ? withPolicy(world, declaration(world, dice), policy)
                                : declaration(world, dice)));
    }

    /** Adds a policy to a file for {@code apply}. */
    static String withPolicy(World world, String declaration, String policy) {
        ObjectNode file = (ObjectNode) Rules.parse(declaration).document();
        ObjectNode token = file.withObject("/tokens/acme")
                .put("policy", world.newFile("policy", policy).toString());
        moduleFile(world, policy).ifPresent(module -> token.withArray("modules").add(module));
        return file.toString();
    }

    /** A file for {@code apply}, with a key and a client. */
    static String declaration(World world, Dice dice) {
        String name = world.setup.name(dice);
        KeyKind kind = world.setup.kindOf(name);
        return """
                {"ferrohsm-apply": 1, "tokens": {"acme": {
                  "keys": {"%s": {"type": "%s", "usage": ["%s"]}},
                  "clients": {"ci": {"owners": ["%s"], "allow": ["sign"], "keys": ["%1$s"]}}}}}
                """.formatted(name, kind.spec(), kind.usage(), dice.word("owner", "dev", "ops"));
    }

    private static Outcome enroll(World world, Dice dice) {
        PersonKey person = world.setup.enrollment(dice.pick("person", Prepared.PEOPLE));
        return world.honest.run("approver enroll %s --group %s --account %s --public %s"
                .formatted(
                        person.name(),
                        String.join(",", person.groups()),
                        person.accounts().get(0).replace("uid:", ""),
                        world.newFile("public", Prepared.file(person.name() + ".key.pub"))));
    }

    /** Several people leave at once. The token must keep enough of them. */
    private static Outcome removeApprovers(World world, Dice dice) {
        Impossible.unless(world.token.policy().isPresent(), "no policy needs them");
        Stream.of("eve", "fay", "dan", "bob")
                .filter(person -> dice.part(person).chance("leaves", 70))
                .forEach(person -> removeApprover(world, person + " --person"));
        return Outcome.DONE;
    }

    private static Outcome removeApprover(World world, String who) {
        int before = world.token.people().size();
        Outcome outcome = world.honest.run("approver remove " + who);
        return world.truth.requireEffect(outcome, () -> world.token.people().size() < before, "approver remove");
    }

    private static Outcome addUser(World world, Dice dice) {
        return world.honest.run("user add dev --request " + world.newFile("request", Prepared.file("dev.request"))
                + (dice.chance("replace", 30) ? " --replace" : ""));
    }

    static Outcome backUp(World world) {
        Path file = world.newPath("backup");
        Outcome outcome = world.honest.achieve("backup create " + file);
        if (outcome.isDone()) {
            world.keys.backups.add(new KeyCheck.Backup(file, world.token, world.progress.isCalm()));
        }
        return outcome;
    }

    /** Adds a seal and removes the oldest. Somebody takes the new one to the safe, at once or in a later step. */
    private static Outcome replaceSeal(World world, Dice dice) {
        String old = dice.pick(
                "seal",
                world.token.seals().stream()
                        .map(seal -> seal.split(" ", -1)[0])
                        .limit(1)
                        .toList());
        world.honest
                .run("seal add " + world.newPath("seal").getFileName() + " --type file")
                .required();
        Outcome outcome = world.honest.achieve("seal remove " + old);
        if (dice.chance("safe", 50)) {
            world.keys.visitSafe();
        }
        return outcome;
    }
}
