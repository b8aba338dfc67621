// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.embedded.LocalCryptoki;
import org.jspecify.annotations.Nullable;

/** Performs the {@link Step}s, as a program and an operator would. */
final class Operations {
    static final String OLD_PIN = "24681357";
    static final String NEW_PIN = "11223344";

    private static final int SIGNERS = 3;
    private static final int SIGNATURES = 3;

    /** Hears of each signature and each key of a step with several threads, as soon as its call has returned. */
    private final Consumer<String> progress;

    private @Nullable Cryptoki tokens;
    private @Nullable Session session;

    Operations(Consumer<String> progress) {
        this.progress = progress;
    }

    /** Opens what a step needs. This must not be stopped, because it holds a lock that other stores of the process need. */
    void prepare(Step step, Commands commands) {
        if (step.compareTo(Step.TOKEN_INIT) < 0 || step.compareTo(Step.COPY) >= 0) {
            return;
        }
        if (tokens == null) {
            tokens = new LocalCryptoki(HsmConfig.load(commands.environment()), "worker");
            tokens.administration();
        }
        if (session == null && step != Step.TOKEN_INIT) {
            session = tokens.open(0);
            session.login(pin(step.compareTo(Step.PIN_CHANGE) > 0 ? NEW_PIN : OLD_PIN));
        }
    }

    void perform(Step step, Commands commands, String nextStore) {
        switch (step) {
            case MIGRATE -> commands.run("store migrate");
            case FIRST_USE ->
                HsmRuntime.open(HsmConfig.load(commands.environment())).close();
            case TOKEN_INIT ->
                commands.run(
                        tokens().tokens().isEmpty()
                                ? "token init --label crash --so-pin env:OLD --pin env:OLD"
                                : "token unlock --so-pin env:OLD --new-pin env:OLD");
            case CREATE ->
                session()
                        .generatePair(
                                MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                                named("draft")
                                        .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06082a8648ce3d030107"))
                                        .build(),
                                named("signer").build());
            case SIGN -> signInThreads(find(Cko.CKO_PRIVATE_KEY, "signer"));
            case CHANGE ->
                session()
                        .change(
                                find(Cko.CKO_PUBLIC_KEY, "draft"),
                                Template.builder().put(Cka.CKA_LABEL, "signer").build());
            case CREATE_TOGETHER -> createInThreads();
            case PIN_CHANGE -> session().setPin(pin(OLD_PIN), pin(NEW_PIN));
            case ROTATE ->
                tokens().administration().named().apply(session().handle(), NamedChange.rotate("signer"), "");
            case IMPORT ->
                commands.run(
                        "import softhsm --softhsm-pin env:OLD --pin env:NEW",
                        commands.home().resolveSibling("softhsm").toString());
            case ROOT_ROTATION -> commands.run("seal rotate-root --yes");
            case DESTROY -> session().destroy(find(Cko.CKO_PRIVATE_KEY, "signer@1"));
            case ROTATION_JOB -> commands.run("job start rotate --labels aes* --older-than 0s --yes --pin env:NEW");
            case COPY, COPY_BACK -> {
                close();
                commands.run("store copy", nextStore);
            }
            case BACKUP -> commands.run("backup create", commands.backup().toString());
            case RESTORE ->
                new Commands(commands.home(), nextStore)
                        .run("backup restore", commands.backup().toString());
        }
    }

    private void signInThreads(long key) {
        inThreads(Collections.nCopies(SIGNERS, () -> sign(key)));
    }

    private void createInThreads() {
        List<Runnable> missing = new ArrayList<>();
        Phaser start = new Phaser();
        for (String label : Step.TOGETHER) {
            if (session().search(named(label).build()).length == 0) {
                Session own = tokens().open(0);
                start.register();
                missing.add(() -> {
                    start.arriveAndAwaitAdvance();
                    own.generate(
                            MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                            named(label).put(Cka.CKA_VALUE_LEN, 32L).build());
                    progress.accept("made secret " + label);
                });
            }
        }
        inThreads(missing);
    }

    private static void inThreads(List<Runnable> tasks) {
        CompletableFuture.allOf(tasks.stream()
                        .map(task -> CompletableFuture.runAsync(task, work -> new Thread(work).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void sign(long key) {
        Session own = tokens().open(0);
        for (int i = 0; i < SIGNATURES; i++) {
            own.signInit(MechanismCall.of(Ckm.CKM_ECDSA), key);
            own.sign(new byte[32]);
            progress.accept("signed");
        }
    }

    private long find(long objectClass, String label) {
        return session().search(named(label).put(Cka.CKA_CLASS, objectClass).build())[0];
    }

    private static Template.Builder named(String label) {
        return Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
    }

    static SecretBytes pin(String text) {
        return SecretBytes.adopt(text.getBytes(StandardCharsets.US_ASCII));
    }

    private Cryptoki tokens() {
        return Objects.requireNonNull(tokens);
    }

    private Session session() {
        return Objects.requireNonNull(session);
    }

    void close() {
        Cryptoki open = tokens;
        tokens = null;
        session = null;
        if (open != null) {
            open.close();
        }
    }
}
