// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.rest.watch.Log;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.admin.AdminOperation;
import org.junit.jupiter.api.function.Executable;

/** A token in memory with the service in front of it, and a clock that tests move. Calls pass through the daemon's encoding. */
final class Site implements AutoCloseable {
    final List<String> log = new CopyOnWriteArrayList<>();
    final HsmRuntime runtime;
    final Service service;
    final Administration admin;
    final long so;
    private final Session officerSession;

    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong stepped = new AtomicLong();
    private final Instant start = Instant.now();
    final Clock clock;

    Site(Path folder) throws IOException {
        this(folder, Map.of());
    }

    Site(Path folder, Map<String, String> more) throws IOException {
        this(folder, more, 1 << 30);
    }

    /** The service shares out {@code heap}, whatever this process really has. */
    Site(Path folder, Map<String, String> more, long heap) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "store",
                "memory:",
                "seal.key.file",
                "${config}/seal.key",
                "audit.key.folder",
                "${config}",
                "serve.listen",
                "http://127.0.0.1:0",
                "serve.rate",
                "10000",
                "serve.folder",
                folder.toString()));
        settings.putAll(more);
        // PostgreSQL refuses a node whose clock stands still.
        clock = settings.getOrDefault("store", "").startsWith("postgres:")
                ? Clock.systemUTC()
                : ((InstantSource) () -> start.plusNanos(passed.get() + stepped.get())).withZone(ZoneOffset.UTC);
        ConfigValues config = ConfigValues.load(
                Map.of(
                        "HOME",
                        folder.toString(),
                        "FERROHSM_CONF",
                        Files.writeString(folder.resolve("empty.conf"), "").toString()),
                settings);
        runtime = HsmRuntime.open(TestTokens.withCheapPins(HsmConfig.of(config)), clock, passed::get);
        Application officer = runtime.newApplication("test");
        admin = new LocalAdministration(runtime, officer).operations();
        admin.tokens().initialize(slot(), pin("officer"), "test", Optional.empty());
        officerSession = login(officer, Cku.CKU_SO, "officer");
        so = officerSession.handle();

        Administration web = as(runtime.newApplication(new Caller("uid:990", 1, "serve", Caller.Privilege.CLIENT), ""));
        Administration wired = new Administration((group, type) -> encoded(web, group, type));
        service = new Service(Settings.of(config), wired, new Log(log::add, passed::get), clock, passed::get, heap);
        service.start();
    }

    private Object encoded(Administration target, String group, Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            AdminOperation operation = AdminOperation.named(group + "." + method.getName());
            ByteBuffer request = ByteBuffer.allocate(1 << 18);
            WireWriter out = WireWriter.request(request, Call.C_Administer);
            operation.writeRequest(arguments == null ? List.of() : List.of(arguments), out);
            WireReader in = reader(request, out);
            in.u32();
            in.request(Call.C_Administer);
            in.exactText();
            ByteBuffer answer = ByteBuffer.allocate(1 << 18);
            out = WireWriter.answer(answer, Call.C_Administer);
            runtime.beginCall();
            try {
                operation.answer(() -> target, in, out);
            } finally {
                runtime.endCall();
            }
            in = reader(answer, out);
            in.u32();
            in.signature(Call.C_Administer.response());
            return operation.readResult(in).orElse(null);
        });
    }

    private static WireReader reader(ByteBuffer buffer, WireWriter out) {
        int length = out.end();
        byte[] overflow = out.overflow(length);
        return new WireReader(overflow == null ? buffer : ByteBuffer.wrap(overflow), length);
    }

    long slot() {
        return runtime.slots().slotIds(false)[0];
    }

    Administration as(Application application) {
        return new LocalAdministration(runtime, application).operations();
    }

    Session login(Application application, long role, String pin) {
        Session session = runtime.sessions().open(application, slot(), Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        runtime.sessions().login(session, role, pin(pin));
        return session;
    }

    /** A PKCS#11 program of a new named user. */
    Session user(String name) {
        admin.tokens().addUser(so, name, false, pin("secret"));
        return login(runtime.newApplication(name), Cku.CKU_USER, name + ":secret");
    }

    /** Generates a key as a PKCS#11 program would. It has the id of a version 1. */
    void aesKey(Session session, String label, long... flags) {
        Template.Builder key = Template.builder()
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_VALUE_LEN, 32L)
                .put(Cka.CKA_ID, VersionId.next(1, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), new SecureRandom()));
        LongStream.concat(LongStream.of(Cka.CKA_TOKEN, Cka.CKA_PRIVATE, Cka.CKA_SENSITIVE), LongStream.of(flags))
                .forEach(flag -> key.put(flag, true));
        runtime.keys().generate(session, MechanismCall.of(Ckm.CKM_AES_KEY_GEN), key.build());
    }

    /** Changes the state of a secret key as the command would. */
    void change(Session user, String label, Transition transition) {
        Template.Builder key = Template.builder().put(Cka.CKA_LABEL, label);
        if (transition == Transition.RECALL) {
            key.put(KeyStatus.HIDDEN, "archived");
        }
        UUID id = user.access()
                .open(user.access().find(key.build())[0], Fault.KEY_HANDLE_INVALID)
                .id();
        runtime.lifecycle().named().apply(user, NamedChange.move(NamedChange.Target.object(id), transition), "");
    }

    /** Stores a credential for the service that has no identity, as the previews did. */
    NewCredential credentialWithoutIdentity(String client, long days, Optional<String> account) {
        return runtime.clientServices().clients().createCredential(officerSession, client, true, days, account);
    }

    static SecretBytes pin(String text) {
        return SecretBytes.adopt(text.getBytes(StandardCharsets.UTF_8));
    }

    static Client ownedByOlga(String name, String keys, Right... rights) {
        return new Client(name, List.of("olga"), List.of(rights), List.of(keys), List.of(), List.of());
    }

    Web client(String name, String keys, Right... rights) {
        return client(ownedByOlga(name, keys, rights));
    }

    Web client(Client client) {
        admin.clients().put(so, client, false);
        return with(admin.clients().createCredential(so, client.name(), 366).secret());
    }

    Web with(String token) {
        return new Web(service.url(), token);
    }

    void pass(Duration time) {
        passed.addAndGet(time.toNanos());
    }

    /** Changes the wall clock alone. */
    void stepClock(Duration step) {
        stepped.addAndGet(step.toNanos());
    }

    static void assertFault(Fault fault, Executable call) {
        assertEquals(fault, assertThrows(HsmException.class, call).fault());
    }

    @Override
    public void close() throws IOException {
        service.close();
        runtime.close();
    }
}
