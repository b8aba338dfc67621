// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.security.KeyPair;
import java.security.cert.Certificate;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Web;

/** Every way to change a key, through every door. */
final class Moves {
    static final List<Move> ALL = Stream.of(
                    command(),
                    states(),
                    jobs(),
                    rest(),
                    restStates(),
                    TransitMoves.all(),
                    java(),
                    raw(),
                    KmipDoor.moves())
            .flatMap(Function.identity())
            .toList();

    private Moves() {}

    static Move named(String name) {
        return ALL.stream()
                .filter(move -> move.name().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("there is no move " + name));
    }

    private static Stream<Move> command() {
        return Stream.of(
                new Move(
                        "command-create",
                        Effect.ADD,
                        Move.Scope.NONE,
                        "key generate",
                        aim -> aim.command(
                                "key generate --type {} --label {}" + aim.tagOption() + usage(aim),
                                aim.doors.kind.type,
                                aim.name)),
                new Move(
                                "command-import",
                                Effect.ADD,
                                Move.Scope.NONE,
                                "key import",
                                aim -> aim.command(
                                        "key import {} --label {}" + aim.tagOption(),
                                        aim.file("key.pem", pem(aim.pair()) + Authority.pem(aim.chain())),
                                        aim.name))
                        .onlyFor(Kind.EC),
                new Move(
                                "command-reimport",
                                Effect.ADD_IF_MISSING,
                                Move.Scope.NONE,
                                "import pem",
                                aim -> aim.command(
                                        "import pem {}" + aim.tagOption(),
                                        aim.file(aim.name + ".pem", pem(aim.doors.repeated))))
                        .onlyFor(Kind.EC),
                new Move(
                        "command-rotate",
                        Effect.ROTATE,
                        Move.Scope.VISIBLE,
                        "key rotate",
                        aim -> onName(aim, "rotate")),
                new Move(
                        "command-stop",
                        Effect.SUSPEND,
                        Move.Scope.VISIBLE,
                        "key suspend",
                        aim -> onName(aim, "suspend")),
                new Move("command-repair", Effect.REPAIR, Move.Scope.ALL, "key repair", aim -> onName(aim, "repair")),
                new Move(
                                "command-tag",
                                Effect.RETAG,
                                Move.Scope.ALL,
                                "key tag",
                                aim -> onName(aim, "tag" + aim.tagOption()))
                        .onlyIf(aim -> !aim.tag().isEmpty()),
                new Move(
                        "command-delete",
                        Effect.DESTROY,
                        Move.Scope.CURRENT,
                        "key destroy",
                        aim -> onName(aim, "destroy")),
                new Move(
                                "command-selfsign",
                                Effect.CERTIFY,
                                Move.Scope.CURRENT,
                                "cert self-sign",
                                aim -> aim.command("cert self-sign {} --ca --subject CN=own", aim.name))
                        .onlyFor(Kind.EC),
                // The file names a public key, so with a copy it would not name one version.
                new Move(
                                "command-certify",
                                Effect.CERTIFY,
                                Move.Scope.ONE,
                                "cert import",
                                aim -> aim.command("cert import {}", aim.file("chain.pem", Authority.pem(aim.chain()))))
                        .onlyFor(Kind.EC)
                        .onlyIf(aim -> aim.before.copies(aim.key()).isEmpty()),
                new Move(
                                "command-uncertify",
                                Effect.UNCERTIFY,
                                Move.Scope.ONE,
                                "cert destroy",
                                aim -> aim.command("cert destroy {}", aim.key().label()))
                        .onlyFor(Kind.EC),
                new Move(
                                "command-trust",
                                Effect.RESTRICT,
                                Move.Scope.CURRENT,
                                "key trust",
                                aim -> asOfficer(aim, "trust"))
                        .onlyFor(Kind.KEK),
                new Move(
                                "command-template",
                                Effect.RESTRICT,
                                Move.Scope.CURRENT,
                                "key template",
                                aim -> asOfficer(aim, "template --unwrap-template CKA_SENSITIVE=true"))
                        .onlyFor(Kind.KEK));
    }

    private static String usage(Aim aim) {
        return switch (aim.doors.kind) {
            case AES -> aim.pick % 2 == 0 ? "" : " --usage decrypt,unwrap";
            case EC -> "";
            case KEK -> " --usage unwrap";
        };
    }

    private static String pem(KeyPair pair) {
        return Authority.pem("PRIVATE KEY", pair.getPrivate().getEncoded());
    }

    private static Answer onName(Aim aim, String verb) {
        return aim.command("key " + verb + " {}", aim.name);
    }

    private static Answer asOfficer(Aim aim, String verb) {
        return aim.doors.site.node.asOfficer(
                "key " + verb + " --unique-id {}", aim.key().uid());
    }

    private static Stream<Move> states() {
        return EnumSet.range(Effect.SUSPEND, Effect.DESTROY).stream().map(effect -> {
            String verb = effect.name().toLowerCase(Locale.ROOT);
            return new Move(
                    "command-" + verb,
                    effect,
                    Move.Scope.ONE,
                    "key " + verb,
                    aim -> (effect == Effect.PURGE ? aim.later() : aim)
                            .command(
                                    "key {} {} --id {}",
                                    verb,
                                    aim.key().label(),
                                    aim.key().id()));
        });
    }

    private static Stream<Move> jobs() {
        return Stream.of("rotate", "archive", "trash", "purge")
                .map(job -> new Move(
                        "job-" + job,
                        Effect.JOB,
                        Move.Scope.ALL,
                        "job start",
                        aim -> aim.later()
                                .command(
                                        "job start {} --labels {}"
                                                + (aim.doors.policy == Policy.NONE ? " --older-than 0s" : ""),
                                        job,
                                        aim.name)));
    }

    private static Stream<Move> rest() {
        String key = "/api/v1/keys/{label}";
        return Stream.of(
                new Move(
                                "rest-create",
                                Effect.ADD,
                                Move.Scope.NONE,
                                "POST /api/v1/keys",
                                aim -> aim.doors.web.post(
                                        "keys",
                                        "{'label': '%s', 'type': '%s', %s}"
                                                .formatted(aim.name, aim.doors.kind.type, aim.tagField())))
                        .onlyFor(Kind.AES, Kind.EC),
                new Move(
                                "rest-unwrap",
                                Effect.ADD,
                                Move.Scope.NONE,
                                "POST " + key + "/unwrap",
                                aim -> aim.doors.web.post(
                                        "keys/" + RawDoor.CARRIER + "/unwrap",
                                        "{'label': '%s', 'type': 'aes', 'wrapped': '%s'}"
                                                .formatted(aim.name, Web.base64(aim.doors.wrappedCargo))))
                        .onlyFor(Kind.AES),
                new Move(
                        "rest-rotate",
                        Effect.ROTATE,
                        Move.Scope.VISIBLE,
                        "POST " + key + "/rotate",
                        aim -> aim.doors.web.send("POST", "keys/" + aim.name + "/rotate", "")),
                new Move(
                        "rest-suspend",
                        Effect.SUSPEND,
                        Move.Scope.VISIBLE,
                        "POST " + key + "/suspend",
                        aim -> aim.doors.web.send("POST", "keys/" + aim.name + "/suspend", "")),
                new Move(
                        "rest-rename",
                        Effect.RENAME,
                        Move.Scope.ALL,
                        "PATCH " + key,
                        aim -> aim.doors.web.json("PATCH", "keys/" + aim.name, "{'label': '" + aim.other + "'}")),
                new Move(
                                "rest-tag",
                                Effect.RETAG,
                                Move.Scope.ALL,
                                "PATCH " + key,
                                aim -> aim.doors.web.json("PATCH", "keys/" + aim.name, "{" + aim.tagField() + "}"))
                        .onlyIf(aim -> aim.doors.policy != Policy.NONE),
                new Move(
                        "rest-delete",
                        Effect.DESTROY,
                        Move.Scope.ONE,
                        "DELETE " + key,
                        aim -> aim.doors.web.send(
                                "DELETE", "keys/" + aim.name + "?version=" + aim.number(), "", "If-Match", "*")),
                new Move("rest-certify", Effect.CERTIFY, Move.Scope.ONE, "PUT " + key + "/certificate", Moves::putChain)
                        .onlyFor(Kind.EC),
                new Move("rest-subordinate", Effect.CERTIFY, Move.Scope.CURRENT, "", Moves::putChain)
                        .onlyIf(Aim::isIssuedByOther),
                new Move(
                                "rest-uncertify",
                                Effect.UNCERTIFY,
                                Move.Scope.ONE,
                                "DELETE " + key + "/certificate",
                                aim -> aim.doors.web.send("DELETE", certificate(aim), ""))
                        .onlyFor(Kind.EC));
    }

    private static Stream<Move> restStates() {
        return Stream.of(Effect.SUSPEND, Effect.RESUME, Effect.RETIRE, Effect.TRASH, Effect.RESTORE)
                .map(effect -> {
                    String action = effect.name().toLowerCase(Locale.ROOT);
                    return new Move(
                            "state-" + action,
                            effect,
                            Move.Scope.ONE,
                            "POST /api/v1/keys/{label}/state",
                            aim -> aim.doors.web.post(
                                    "keys/" + aim.name + "/state",
                                    "{'action': '%s', 'version': %s}".formatted(action, aim.number())));
                });
    }

    private static Answer putChain(Aim aim) {
        return aim.doors.web.send(
                "PUT", certificate(aim), Authority.pem(aim.chain()), "Content-Type", "application/x-pem-file");
    }

    private static String certificate(Aim aim) {
        return "keys/" + aim.name + "/certificate?version=" + aim.number();
    }

    private static Stream<Move> java() {
        return Stream.of(
                new Move("java-create", Effect.ADD, Move.Scope.NONE, "", Moves::setNewEntry)
                        .onlyFor(Kind.AES, Kind.EC)
                        .onlyIf(aim -> aim.before.labelled(aim.name).isEmpty()),
                new Move("java-replace", Effect.REPLACE, Move.Scope.CURRENT, "", Moves::setNewEntry)
                        .onlyFor(Kind.AES, Kind.EC),
                new Move(
                        "java-delete",
                        Effect.DESTROY,
                        Move.Scope.CURRENT,
                        "",
                        aim -> aim.doors.java.edit(store -> store.deleteEntry(aim.name))),
                new Move(
                                "java-certify",
                                Effect.CERTIFY,
                                Move.Scope.CURRENT,
                                "",
                                aim -> aim.doors.java.edit(store -> store.setKeyEntry(
                                        aim.name,
                                        store.getKey(aim.name, null),
                                        null,
                                        aim.chain().toArray(Certificate[]::new))))
                        .onlyFor(Kind.EC),
                // As keytool -changealias does it.
                new Move(
                                "java-rename",
                                Effect.RENAME,
                                Move.Scope.ALL,
                                "",
                                aim -> aim.doors.java.edit(store -> {
                                    store.setKeyEntry(
                                            aim.other,
                                            store.getKey(aim.name, null),
                                            null,
                                            JavaDoor.chain(store, aim.name));
                                    store.deleteEntry(aim.name);
                                }))
                        .onlyIf(aim -> aim.isFree(aim.other)
                                && aim.before.labelled(aim.name).size() == 1));
    }

    private static Answer setNewEntry(Aim aim) {
        return aim.doors.java.edit(store -> {
            if (aim.doors.kind == Kind.EC) {
                store.setKeyEntry(
                        aim.name, aim.pair().getPrivate(), null, aim.chain().toArray(Certificate[]::new));
            } else {
                store.setKeyEntry(aim.name, new SecretKeySpec(aim.doors.raw.session.random(32), "AES"), null, null);
            }
        });
    }

    private static Stream<Move> raw() {
        return Stream.of(
                new Move("raw-create", Effect.RAW, Move.Scope.NONE, "", aim -> aim.doors.raw.generate(aim.name)),
                new Move("raw-copy", Effect.RAW, Move.Scope.ONE, "", aim -> aim.doors.raw.copy(aim.key(), aim.other))
                        .onlyIf(aim -> aim.isFree(aim.other)),
                new Move(
                        "raw-relabel",
                        Effect.RAW,
                        Move.Scope.ONE,
                        "",
                        aim -> aim.doors.raw.relabel(aim.key(), aim.other)),
                new Move("raw-destroy", Effect.RAW, Move.Scope.ONE, "", aim -> aim.doors.raw.destroy(aim.key())),
                new Move(
                                "raw-halve",
                                Effect.RAW,
                                Move.Scope.ONE,
                                "",
                                aim -> aim.doors.raw.destroy(publicHalves(aim).get(0)))
                        .onlyIf(aim -> !publicHalves(aim).isEmpty()));
    }

    private static List<Item> publicHalves(Aim aim) {
        return aim.before.where(item -> item.isPartOf(aim.key()) && !item.isCertificate());
    }
}
