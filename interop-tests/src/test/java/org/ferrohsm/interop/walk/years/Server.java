// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.interop.walk.MovedClock;
import org.ferrohsm.interop.walk.Node;

/** The daemon's runtime with one token, its approvers, and the programs that stay connected to it. */
final class Server implements AutoCloseable {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 2}]},
             "rules": [{"name": "release", "keys": {"labels": ["release"]}, "operations": ["sign", "destroy"],
                        "approvals": [{"group": "all", "count": 2}]}]}
            """;

    final MovedClock clock = new MovedClock();
    final Path home;
    final Path place;
    final Path anchor;

    /** The folder of the store, which others can fill. */
    final Path volume;

    /** Earlier chains age by one day at most at each visit, so a week of retention is counted in visits. */
    private final int daysOfRetention;

    private final Deque<Voter> approvers = new ArrayDeque<>();
    private int enrolled;
    private int machine;
    private Running running;

    /** What ends with the daemon. */
    private record Running(
            HsmRuntime runtime, Administration owner, Administration service, Session officer, Session user) {}

    Server(Path home, Path volume, int daysBetweenVisits) {
        this.home = home;
        this.volume = volume;
        daysOfRetention = Math.max(1, 7 / daysBetweenVisits);
        place = home.resolve("place");
        anchor = home.resolve("anchor");
        HsmRuntime runtime = open();
        TestTokens.create(runtime, runtime.newApplication("setup"), "main", Profile.DEFAULT, Node.SO_PIN, Node.PIN);
        running = connect(runtime);
        for (int i = 0; i < 3; i++) {
            enrolApprover();
        }
    }

    private Path storeFolder(int number) {
        return volume.resolve("store-" + number);
    }

    /** The settings of a store in this folder, with the seal of the home folder. */
    HsmConfig config(Path folder, Map<String, String> settings) {
        return TestTokens.withCheapPins(HsmConfig.load(
                Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + folder.resolve("store.db")), settings));
    }

    private HsmConfig config() {
        return config(
                storeFolder(machine),
                Map.of(
                        "backup.to",
                        place.toString(),
                        "backup.days",
                        "" + daysOfRetention,
                        "audit.anchors",
                        "file:" + anchor));
    }

    private HsmRuntime open() {
        return HsmRuntime.open(config(), clock, clock::nanos);
    }

    private Running connect(HsmRuntime runtime) {
        Application service =
                runtime.newApplication(new Caller(account(), 1, "pkcs11 serve", Caller.Privilege.CLIENT), "");
        Session officer = login(runtime, Cku.CKU_SO, Node.SO_PIN);
        return new Running(
                runtime,
                new LocalAdministration(runtime, officer.application()).operations(),
                new LocalAdministration(runtime, service).operations(),
                officer,
                login(runtime, Cku.CKU_USER, Node.PIN));
    }

    private static Session login(HsmRuntime runtime, long role, String pin) {
        Session session = runtime.sessions()
                .open(runtime.newApplication("ferrohsm"), 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        runtime.sessions().login(session, role, TestTokens.pin(pin));
        return session;
    }

    /** The service's account, which each machine numbers anew. */
    String account() {
        return "uid:" + (61_990 + machine);
    }

    HsmRuntime runtime() {
        return running.runtime;
    }

    /** For root, whose session {@link #officer} has the SO's login. */
    Administration owner() {
        return running.owner;
    }

    long officer() {
        return running.officer.handle();
    }

    Administration service() {
        return running.service;
    }

    /** A program that has logged in with the user PIN. */
    Session user() {
        return running.user;
    }

    Administration asUser() {
        return new LocalAdministration(runtime(), user().application()).operations();
    }

    void govern() {
        approved(() -> owner().governance().applyPolicy(officer(), POLICY.getBytes(StandardCharsets.UTF_8)));
    }

    void enrolApprover() {
        Voter voter = Voter.of("approver-" + ++enrolled, "all");
        approved(() -> runtime().governance().enroll(running.officer, voter.approver()));
        approvers.add(voter);
    }

    /** The approver who has served longest leaves. */
    void loseApprover() {
        String name = approvers.remove().approver().name();
        approved(() -> owner().governance().removeApprover(officer(), name));
    }

    /** Does something, and again with votes if it asks for them. */
    void approved(Runnable work) {
        try {
            work.run();
        } catch (HsmException e) {
            UUID request = e.request();
            if (request == null) {
                throw e;
            }
            approve(request);
            work.run();
        }
    }

    <T> T withVotes(Supplier<T> work) {
        List<T> result = new ArrayList<>();
        approved(() -> result.add(work.get()));
        return result.get(0);
    }

    void approve(UUID request) {
        byte[] digest = RequestRecord.decode(
                        owner().governance().request(officer(), request).orElseThrow())
                .request()
                .digest();
        long now = clock.trueTime().toEpochMilli();
        approvers.stream()
                .limit(2)
                .forEach(voter -> owner().governance()
                        .vote(
                                officer(),
                                request,
                                voter.vote(digest, Verdict.APPROVE, now).encode()));
    }

    /** Does what the daemon's threads would have done in that time, so that the outcome does not depend on their turns. */
    void pass(Duration time) {
        clock.pass(time);
        runtime().checkpoints().make();
    }

    /** The machine is lost, and the place is restored on one whose service has another user id. */
    void replaceMachine() throws IOException {
        runtime().continuousBackups().flush();
        Selection log = new Selection(runtime().auditLog().id().toString(), Until.END, false);
        close();
        try (Stream<Path> files = Files.walk(storeFolder(machine++))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        HsmConfig config = config();
        new HsmRestore(config, "restore", clock, clock::nanos)
                .restore(new FolderPlace(place), log, config.unsealer(), home, (done, total) -> {});
        running = connect(open());
    }

    @Override
    public void close() {
        runtime().close();
    }
}
