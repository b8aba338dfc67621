// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.MechanismWriter;

/**
 * A part of check 1: approvers read the same about a signature, whichever session asks for it. A program saves a call that waits, and
 * resumes it in another session after one of its voters has left (PKCS#11 3.2 section 5.21).
 */
final class ResumedCalls {
    private static final int ROOM = 65_536;

    private final Client program;
    private final Call function;
    private final long session;

    private ResumedCalls(Client program, Call function) {
        this.program = program;
        this.function = function;
        session = program.open(0, Client.SESSION_FLAGS | Ckf.CKF_ASYNC_SESSION);
    }

    static Outcome afterVoterLeaves(World world, Dice dice) {
        boolean verifies = dice.chance("verifies", 30);
        Call function = verifies ? Call.C_Verify : Call.C_Sign;
        Key key = Tasks.guardedKey(world, dice, each -> each.has(verifies ? Cka.CKA_VERIFY : Cka.CKA_SIGN));
        MechanismCall mechanism = Mechanisms.draw(dice, verifies ? Purpose.VERIFY : Purpose.SIGN, Optional.of(key), 0);
        Client program = world.node.user(Account.PROGRAM);
        ResumedCalls first = new ResumedCalls(program, function);
        Outcome asked = world.act(() -> Outcome.of(() -> first.ask(mechanism, key, "A release")));
        Ballots.Ballot ballot = world.ballots
                .namedIn(asked)
                .filter(each -> asked.isWaiting())
                .orElseThrow(() -> new Impossible("no request waits"));
        long[] id = {0};
        world.act(() -> Outcome.of(() -> id[0] = first.save())).required();
        if (dice.chance("second-call", 50)) {
            ResumedCalls second = new ResumedCalls(program, function);
            world.act(() -> Outcome.of(() -> second.ask(mechanism, key, "Another release")));
            world.act(() -> Outcome.of(() -> {
                if (second.save() == id[0]) {
                    world.fail(Check.TRUTH, "two saved calls with different input have one id", ballot.headline());
                }
            }));
        }
        Impossible.unless(world.honest.approve(ballot), "the request is not approved");
        String voter = dice.pick(
                "voter",
                Prepared.PEOPLE.stream().filter(ballot.approvers::contains).toList());
        world.honest.run("approver remove " + voter + " --person").required();

        Outcome resumed = world.act(() -> Outcome.of(() -> new ResumedCalls(program, function).resume(id[0])));
        world.ballots
                .namedIn(resumed)
                .filter(again -> !Objects.equals(again.request.description(), ballot.request.description()))
                .ifPresent(again -> world.fail(
                        Check.QUORUM, "a resumed call asks approvers in other words than before", again.headline()));
        return Outcome.DONE;
    }

    /** Signs the digest of a text, or offers it as the MAC of fixed data. */
    private void ask(MechanismCall mechanism, Key key, String text) {
        Consumer<WireWriter> init = out -> {
            MechanismWriter.write(mechanism, out);
            out.ulong(program.handle(key));
        };
        byte[] digest = HostJce.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        boolean verifies = function == Call.C_Verify;
        call(verifies ? Call.C_VerifyInit : Call.C_SignInit, init, in -> true);
        Consumer<WireWriter> data = out -> {
            if (verifies) {
                out.bytes(new byte[1]);
                out.bytes(digest);
            } else {
                out.bytes(digest);
                out.u32(ROOM);
            }
        };
        call(function, data, in -> true);
    }

    private long save() {
        return call(Call.C_AsyncGetID, out -> out.text(function.name()), WireReader::ulong);
    }

    private void resume(long id) {
        Consumer<WireWriter> join = out -> {
            out.text(function.name());
            out.ulong(id);
            out.u32(ROOM);
        };
        call(Call.C_AsyncJoin, join, WireReader::output);
        Consumer<WireWriter> complete = out -> {
            out.text(function.name());
            out.u32(ROOM);
        };
        call(Call.C_AsyncComplete, complete, WireReader::output);
    }

    private <T> T call(Call call, Consumer<WireWriter> arguments, Function<WireReader, T> answer) {
        Consumer<WireWriter> handle = out -> out.ulong(session);
        return program.call(call, handle.andThen(arguments), answer);
    }
}
