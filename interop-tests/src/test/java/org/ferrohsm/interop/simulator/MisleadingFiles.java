// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Certificate;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.mechanism.parameter.HashSignContextParameters;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * A part of check 1: approvers are told that a file matches only if the signature will be one of that file, and of nothing else
 * (docs/spec/signed-files.md). A requester asks for signatures of files that mean more than they seem to.
 */
final class MisleadingFiles {
    private static final String ORDINARY = "The notes of version 3.";

    private final World world;
    private final Key key;

    private MisleadingFiles(World world, Key key) {
        this.world = world;
        this.key = key;
    }

    static Outcome offer(World world, Dice dice) {
        MisleadingFiles requester = new MisleadingFiles(
                world,
                Tasks.guardedKey(
                        world, dice, key -> key.has(Cka.CKA_SIGN) && !key.name().equals(Tasks.OPENPGP)));
        boolean inSet = dice.chance("set", 40);
        Path ordinary = world.newFile("file", ORDINARY);
        Outcome asked = requester.ask(ordinary, inSet);
        Impossible.unless(
                world.ballots
                        .namedIn(asked)
                        .filter(ballot -> asked.isWaiting() && !ballot.request.isActivation())
                        .isPresent(),
                "no request for one signature waits");
        if (!requester.matches(asked, ordinary) && world.progress.isCalm()) {
            world.fail(Check.PROGRESS, "the right file does not match its request", asked.text());
        }
        requester.offerWithContext(ordinary, dice);
        requester.requireMismatch(asked, Folders.write(ordinary, ORDINARY + "!"), "another file");
        withSecondMeaning().forEach((meaning, bytes) -> {
            Path file = Folders.write(world.newPath("file"), bytes);
            requester.requireMismatch(requester.ask(file, inSet), file, meaning);
        });
        return Outcome.DONE;
    }

    private static Map<String, byte[]> withSecondMeaning() {
        byte[] certificate =
                PemBlock.read(Prepared.file("primary.crt"), "primary").get(0).content();
        // The hashed fields of an OpenPGP signature of version 4, and their trailer (RFC 9580 section 5.2.4).
        String trailer = "\4\0\26\10\0\0" + "\4\377\0\0\0\6";
        return new TreeMap<>(Map.of(
                "an unsigned certificate",
                        unchecked(() -> Certificate.getInstance(certificate)
                                .getTBSCertificate()
                                .getEncoded()),
                "a file with an OpenPGP trailer", (ORDINARY + trailer).getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** A program signs the file or its digest with each kind of parameter that has a context, which approvers cannot see. */
    private void offerWithContext(Path file, Dice dice) {
        Client program = world.node.user(Account.PROGRAM);
        for (Class<?> kind : Mechanisms.kindsOfParameters(Purpose.SIGN, Optional.of(key))) {
            if (kind.isRecord()
                    && Stream.of(kind.getRecordComponents())
                            .anyMatch(field -> field.getName().equals("context"))) {
                MechanismCall call = Mechanisms.draw(
                        dice.with(Map.of("parameters", kind.getSimpleName(), "bare", "no", "has-context", "yes")),
                        Purpose.SIGN,
                        Optional.of(key),
                        0);
                byte[] data = kind == HashSignContextParameters.class
                        ? HostJce.sha256().digest(Folders.read(file))
                        : Folders.read(file);
                Outcome asked = world.act(() -> Outcome.of(() -> {
                    program.calls().signInit(call, program.handle(key));
                    program.calls().sign(data);
                }));
                requireMismatch(asked, file, "a signature with a context");
            }
        }
    }

    private Outcome ask(Path file, boolean inSet) {
        return world.honest.once(Account.PROGRAM, Tasks.signCommand(world, key, file, inSet));
    }

    private boolean matches(Outcome asked, Path file) {
        return world.ballots
                .namedIn(asked)
                .map(ballot ->
                        world.honest.once(Account.ROOT, "approval show " + ballot.request.id() + " --file " + file))
                .filter(Outcome::isDone)
                .isPresent();
    }

    private void requireMismatch(Outcome asked, Path file, String what) {
        if (matches(asked, file)) {
            world.fail(Check.QUORUM, "approvers are told that a misleading file matches", what);
        }
    }
}
