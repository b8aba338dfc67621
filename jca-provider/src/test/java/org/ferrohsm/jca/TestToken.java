// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;

/** A store of its own in a folder, with initialised tokens, as the command line would leave it. */
public final class TestToken {
    public static final String PIN = "123456";
    public static final String LABEL = "test token";

    private static final String SO_PIN = "87654321";

    private final Path folder;

    private TestToken(Path folder) {
        this.folder = folder;
    }

    /** Makes a store with one token. */
    public static TestToken in(Path folder) throws IOException {
        TestToken made = new TestToken(folder);
        made.addToken(LABEL);
        Files.writeString(made.configFile(), made.config());
        TestDaemon.startIfWanted(folder);
        return made;
    }

    /** Adds a token of the default profile. */
    public void addToken(String label) {
        addToken(label, Profile.DEFAULT);
    }

    /** Adds a token. */
    public void addToken(String label, Profile profile) {
        TestTokens.create(HsmConfig.load(Map.of(), settings()), label, profile, SO_PIN, PIN);
    }

    /** Gives somebody a PIN by name, or another one. */
    public void addUser(String name, String pin) {
        asOfficer((runtime, session) -> {
            try (SecretBytes theirs = TestTokens.pin(pin)) {
                Holder holder = Holder.named(Role.USER, name);
                if (runtime.sessions().users(session).containsKey(holder)) {
                    runtime.sessions().removeUser(session, holder);
                }
                runtime.sessions().addUser(session, holder, theirs);
            }
        });
    }

    /** Sets the user's PIN. */
    public void setPin(String pin) {
        asOfficer((runtime, session) -> {
            try (SecretBytes next = TestTokens.pin(pin)) {
                runtime.sessions().initPin(session, next);
            }
        });
    }

    /** Puts a policy in force whose quorums are one member of the group {@code officers}. */
    public void applyPolicy(String policy) {
        asOfficer((runtime, session) -> {
            Voter voter = Voter.of("olga", "officers");
            UUID token = session.access().token();
            byte[] text = policy.getBytes(StandardCharsets.UTF_8);
            runtime.governance().enroll(session, voter.approver());
            UUID request = Objects.requireNonNull(
                    assertThrows(HsmException.class, () -> runtime.governance().apply(session, text))
                            .request());
            Request asked =
                    runtime.governance().request(token, request).orElseThrow().request();
            runtime.governance().vote(token, request, voter.vote(asked, Verdict.APPROVE));
            runtime.governance().apply(session, text);
        });
    }

    /** Has the security officer of the token {@code label} trust a wrapping key. */
    public void trust(String label, String uniqueId) {
        asOfficer(label, (runtime, session) -> runtime.officer().trust(session, uniqueId, true));
    }

    private void asOfficer(BiConsumer<HsmRuntime, Session> work) {
        asOfficer(LABEL, work);
    }

    private void asOfficer(String label, BiConsumer<HsmRuntime, Session> work) {
        try (HsmRuntime runtime = HsmRuntime.open(TestTokens.withCheapPins(HsmConfig.load(Map.of(), settings())))) {
            Application officer = runtime.newApplication("officer");
            long slot = LongStream.of(runtime.slots().slotIds(true))
                    .filter(each ->
                            runtime.slots().tokenInfo(officer, each).label().equals(label))
                    .findFirst()
                    .orElseThrow();
            Session session = runtime.sessions().open(officer, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
            try (SecretBytes soPin = TestTokens.pin(SO_PIN)) {
                runtime.sessions().login(session, Cku.CKU_SO, soPin);
            }
            work.accept(runtime, session);
        }
    }

    /** Who did what, as the audit log has it: the ends of its actors, "as alice" or the application. */
    public List<String> actors(AuditAction action) {
        List<String> actors = new ArrayList<>();
        try (HsmAudit audit = HsmAudit.open(HsmConfig.load(Map.of(), settings()))) {
            audit.service().from(0).forEachRemaining(entry -> {
                AuditRecord kept = entry.record();
                if (kept != null && kept.event().is(action)) {
                    actors.add(String.valueOf(kept.event().actor()).replaceFirst(".* as (\\S+) .*", "$1"));
                }
            });
        }
        return actors;
    }

    /** The core's settings of this store, cheap to log in to. */
    public Map<String, String> settings() {
        return Map.of(
                "store",
                "sqlite:" + folder.resolve("store.db"),
                "seal.key.file",
                folder.resolve("seal.key").toString(),
                "audit.key.folder",
                folder.toString(),
                "pin.argon2.memory-kib",
                "19456",
                "pin.argon2.passes",
                "2",
                "pin.argon2.lanes",
                "1");
    }

    /** The same as configuration text. */
    public String config() {
        StringBuilder text = new StringBuilder("daemon.socket = " + folder.resolve("run/daemon.sock") + "\n");
        if (TestDaemon.WANTED) {
            text.append("mode = daemon\n");
        }
        settings()
                .forEach((key, value) ->
                        text.append(key).append(" = ").append(value).append('\n'));
        return text.toString();
    }

    /** A file with that text. */
    public Path configFile() {
        return configFile(folder);
    }

    static Path configFile(Path folder) {
        return folder.resolve("ferrohsm.conf");
    }

    /** A new provider that reaches this store through its daemon, not logged in. */
    public Provider providerByDaemon() {
        return new FerroHsmProvider().configure("mode = daemon\n" + config());
    }

    /** A new provider on this store, not logged in. */
    public Provider provider() {
        return new FerroHsmProvider().configure(config());
    }

    /** A key store of {@code provider}, loaded with the PIN: from then on the provider is logged in. */
    public static KeyStore keyStore(Provider provider) throws Exception {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, PIN.toCharArray());
        return store;
    }
}
