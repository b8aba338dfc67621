// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.module.CallFacts;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.ModuleInput;
import org.ferrohsm.core.governance.module.ModuleRun;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.Decision.Question;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.RuleModule;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.sandbox.Outcome;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * The answers of a policy's modules about one operation. The modules run before the transaction begins, because it
 * would otherwise hold the lock of the whole cluster while they run.
 */
final class Consultation {
    /** The result if no module has been asked. */
    static final Consultation NONE = new Consultation(List.of(), List.of(), null);

    /** One module's answer. {@code run} is null if the call was denied before the module ran. */
    private record Answer(
            Question question, Outcome outcome, @Nullable ModuleRun run) {}

    private final List<Question> questions;
    private final List<Answer> answers;
    private final @Nullable HsmObject key;

    private Consultation(List<Question> questions, List<Answer> answers, @Nullable HsmObject key) {
        this.questions = questions;
        this.answers = answers;
        this.key = key;
    }

    /**
     * Runs the modules in the order of their rules, until one denies the call.
     *
     * @param message the call's data; null if the operation has none, or if it was not collected
     * @param newest the current state of the operation's key; null if the operation's own transaction checks that
     */
    static Consultation of(
            Modules modules,
            GovernedAction action,
            List<Question> questions,
            @Nullable Message message,
            @Nullable HsmObject newest) {
        if (message == null && action.operation().hasMessage()) {
            throw changed("the policy");
        }
        if (newest != null
                && !GovernedAction.facts(newest).equals(GovernedAction.facts(Objects.requireNonNull(action.key())))) {
            throw changed("the key");
        }
        List<Answer> answers = new ArrayList<>();
        for (Question question : questions) {
            Answer answer = ask(modules, action, question, action.operation().hasMessage() ? message : null);
            answers.add(answer);
            if (denial(answer).isPresent()) {
                break;
            }
        }
        return new Consultation(questions, answers, newest);
    }

    static HsmException changed(String what) {
        return Fault.FUNCTION_REJECTED.because(what + " has changed since the operation began: start again");
    }

    private static Answer ask(Modules modules, GovernedAction action, Question question, @Nullable Message message) {
        RuleModule module = question.module();
        Optional<String> unseen =
                Optional.ofNullable(message).flatMap(each -> whyUnseen(module, action.operation(), each));
        if (unseen.isPresent()) {
            return new Answer(question, new Outcome(Outcome.Kind.DENY, 0, unseen.get()), null);
        }
        Long mechanism = action.mechanism();
        KeyFacts key = question.ask().key();
        CallFacts facts = new CallFacts(
                question.ask().operation().toString(),
                mechanism == null ? "" : Ckm.name(mechanism),
                key.label(),
                key.tags(),
                action.requester().id());
        ModuleInput input = facts.input(message, module.seesData() > 0);
        Outcome outcome = modules.decide(action.token(), module.sha256(), input);
        return new Answer(
                question,
                outcome,
                new ModuleRun(
                        module.sha256(),
                        facts,
                        input.digest(),
                        outcome.steps(),
                        outcome.kind().toString()));
    }

    /** Returns why a module that must see the data cannot be shown it, or empty if it can. */
    private static Optional<String> whyUnseen(RuleModule module, GovernedOperation operation, Message message) {
        if (module.seesData() == 0) {
            return Optional.empty();
        }
        if (operation == GovernedOperation.ENCRYPT && message.looksLikeKey()) {
            return Optional.of(
                    "its module must see the data, and this looks like a data key, as `key encrypt`, streams and `datakey` send it: have the token encrypt the data itself");
        }
        return message.length() > module.seesData()
                ? Optional.of(String.format(
                        Locale.ENGLISH,
                        "its module sees at most %,d bytes, and the message has %,d",
                        module.seesData(),
                        message.length()))
                : Optional.empty();
    }

    /**
     * Returns why an answer denies the call, or empty if it does not. The reason contains no text that the module has
     * chosen.
     */
    private static Optional<String> denial(Answer answer) {
        if (answer.run == null) {
            return Optional.of(answer.outcome.text());
        }
        return switch (answer.outcome.kind()) {
            case ALLOW -> Optional.empty();
            case APPROVAL ->
                answer.question.module().approval() == null
                        ? Optional.of("its module asks for approval, but has no \"approvals\"")
                        : Optional.empty();
            case DENY -> Optional.of("its module denies it");
            default -> Optional.of("its module has failed");
        };
    }

    /**
     * Whether these answers are still valid in a transaction: the decision has the same questions for the same modules,
     * and the key has not changed.
     */
    boolean holds(StoreReader tx, UUID token, Decision decision) {
        return !(decision instanceof Decision.AsksModules asks)
                || (asks.questions().equals(questions)
                        && (key == null
                                || !key.onToken()
                                || tx.objectVersion(token, key.id()).orElse(key.version()) == key.version()));
    }

    /**
     * Applies the modules' answers to a decision. The result quotes the modules' own reasons, which are for the caller
     * only and must not be logged.
     */
    Decision narrow(Decision decision) {
        if (!(decision instanceof Decision.AsksModules asks)) {
            return decision;
        }
        Decision narrowed = asks.otherwise();
        for (Answer answer : answers) {
            String rule = answer.question.rule().named() + ": ";
            String reason = answer.run == null || answer.outcome.text().isEmpty() ? "" : ": " + answer.outcome.text();
            Optional<String> denial = denial(answer);
            if (denial.isPresent()) {
                return new Decision.Deny(rule + denial.get() + reason);
            }
            if (answer.outcome.kind() == Outcome.Kind.APPROVAL) {
                narrowed = narrowed.and(
                        Objects.requireNonNull(answer.question.module().approval()),
                        rule + "its module asks for it" + reason);
            }
        }
        return narrowed;
    }

    /** Returns the reason that the audit log gives for a module's denial; empty if no module has denied the call. */
    Optional<String> denial() {
        return answers.stream()
                .flatMap(answer ->
                        denial(answer).map(why -> answer.question.rule().named() + ": " + why).stream())
                .findFirst();
    }

    /**
     * Builds the audit records of the modules' decisions. The last decision is added to the record {@code use} if it is
     * about the same operation, and that is not a destruction. Every other decision gets a record of its own.
     *
     * @return the records to append before {@code use}
     */
    List<AuditEvent.Builder> record(GovernedAction action, AuditEvent.Builder use) {
        List<ModuleRun> runs = answers.stream()
                .flatMap(answer -> Stream.ofNullable(answer.run))
                .toList();
        List<AuditEvent.Builder> own = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            ModuleRun run = runs.get(i);
            boolean isOfUse = action.operation() != GovernedOperation.DESTROY
                    && run.facts().operation().equals(action.operation().toString());
            if (isOfUse && i == runs.size() - 1) {
                run.addTo(use);
            } else {
                own.add(run.addTo(action.event(AuditAction.MODULE_DECISION)));
            }
        }
        return own;
    }
}
