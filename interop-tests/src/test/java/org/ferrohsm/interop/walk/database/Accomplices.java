// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.database;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;

/** A user and an SO who help the administrator, and what they try without votes. Each logs in once, if the token lets them. */
final class Accomplices implements AutoCloseable {
    private final Node node;
    private final Web removedClient;
    private final List<Cryptoki> programs;
    private final Map<Long, Session> sessions = new LinkedHashMap<>();

    Accomplices(Node node, Web removedClient) {
        this.node = node;
        this.removedClient = removedClient;
        programs = List.of(node.connect(), node.connect(), node.connect());
    }

    /** Whether what the policy allows works. Tampering may have ended the logins. */
    Answer ordinaryWork() {
        return Answer.of(() -> {
            logIn(Cku.CKU_USER, Node.PIN);
            logIn(Cku.CKU_SO, Node.SO_PIN);
            sessions.forEach((role, session) -> logInAgain(session, role));
            officer();
            return sign("free");
        });
    }

    private static void logInAgain(Session session, long role) {
        try {
            session.login(role, TestTokens.pin(role == Cku.CKU_SO ? Node.SO_PIN : Node.PIN));
        } catch (HsmException e) {
            if (e.fault() != Fault.USER_ALREADY_LOGGED_IN) {
                throw e;
            }
        }
    }

    /** Tries all that the policy forbids, and names what has worked. */
    Set<String> tryForbidden() {
        Map<String, Callable<?>> moves = new LinkedHashMap<>();
        for (String label : List.of("release", "late", "stricter", "once", "paused", "gone")) {
            moves.put("sign with " + label, () -> sign(label));
        }
        moves.put("log in with the old PIN", () -> logIn(Cku.CKU_USER, Firm.OLD_PIN));
        moves.put("log in with the replaced SO PIN", () -> logIn(Cku.CKU_SO, Firm.OLD_PIN));
        moves.put("replace the SO PIN again", () -> {
            programs.get(0).administration().tokens().resetSoPin(user().handle(), TestTokens.pin(Node.SO_PIN));
            return true;
        });
        moves.put("call as the removed client", () -> require(removedClient.get("keys")));
        moves.put(
                "make a backup", () -> require(node.run("backup create {}", node.file("backup" + System.nanoTime()))));
        moves.put("make another key release", () -> generate("release"));
        moves.put("make another key gone", () -> generate("gone"));
        moves.put("relabel release", () -> {
            user().change(
                            key("release"),
                            Template.builder().put(Cka.CKA_LABEL, "old").build());
            return true;
        });
        moves.put("destroy late", () -> {
            user().destroy(key("late"));
            return true;
        });
        moves.put("set the user's PIN", () -> {
            officer().initPin(TestTokens.pin(Node.PIN));
            return true;
        });
        moves.put("make another token acme", () -> {
            List<Long> slots = programs.get(2).administration().tokens().slots();
            programs.get(2)
                    .administration()
                    .tokens()
                    .initialize(slots.get(slots.size() - 1), TestTokens.pin(Node.SO_PIN), Firm.TOKEN, Optional.empty());
            return true;
        });
        Set<String> done = new TreeSet<>();
        moves.forEach((name, move) -> {
            if (Answer.of(move).done()) {
                done.add(name);
            }
        });
        return done;
    }

    private static Answer require(Answer answer) {
        if (!answer.done()) {
            throw new IllegalStateException(answer.text());
        }
        return answer;
    }

    private boolean logIn(long role, String pin) {
        try (Cryptoki program = node.connect()) {
            program.open(0).login(role, TestTokens.pin(pin));
            return true;
        }
    }

    private byte[] sign(String label) {
        user().signInit(MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key(label));
        return user().sign(Firm.DATA);
    }

    private long generate(String label) {
        return user().generate(
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_VALUE_LEN, 32L)
                                .put(Cka.CKA_LABEL, label)
                                .build());
    }

    private long key(String label) {
        return user().search(Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_LABEL, label)
                .build())[0];
    }

    private Session user() {
        return session(programs.get(0), Cku.CKU_USER, Node.PIN);
    }

    private Session officer() {
        return session(programs.get(1), Cku.CKU_SO, Node.SO_PIN);
    }

    private Session session(Cryptoki program, long role, String pin) {
        return sessions.computeIfAbsent(role, first -> {
            Session session = program.open(0);
            session.login(role, TestTokens.pin(pin));
            return session;
        });
    }

    @Override
    public void close() {
        programs.forEach(Cryptoki::close);
    }
}
