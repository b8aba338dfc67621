// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.embedded.LocalCryptoki;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.approval.ApprovalRequiredException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under the policy that {@code setup} writes, no PIN and no credential alone uses, destroys, retires, disables or replaces the key. */
@Tag("slow")
class ReleaseKeyTest {
    private static final String USER = " --pin env:PIN";
    private static final String SO = " --so-pin env:SO_PIN";
    private static final byte[] DATA = new byte[32];
    private static final KeyAction SIGN = new KeyAction.Sign(DATA, KeyAction.Scheme.of("", false, false));
    private static final byte[] VERSION_2 = Arrays.copyOf(HexFormat.of().parseHex("6668736d00000002"), 24);
    private static final MechanismCall EC = MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN);
    private static final Map<String, String> ENVIRONMENT = new HashMap<>();

    @TempDir
    static Path folder;

    private static Cryptoki program;
    private static Session user;
    private static ServiceOperations service;
    private static ClientKeyOperations clientKeys;
    private static String everyRight;
    private static String original;
    private static byte[] publicKey;

    @BeforeAll
    static void applyTheSetup() throws IOException {
        Files.writeString(folder.resolve("ferrohsm.conf"), """
                mode = embedded
                store = sqlite:%1$s/store.db
                seal.key.file = %1$s/seal.key
                audit.key.folder = %1$s
                pin.argon2.memory-kib = 19456
                pin.argon2.passes = 2
                pin.argon2.lanes = 1
                """.formatted(folder));
        ENVIRONMENT.putAll(Map.of("HOME", folder.toString(), "FERROHSM_CONF", folder + "/ferrohsm.conf"));
        ENVIRONMENT.putAll(Map.of("PIN", Home.PIN, "SO_PIN", Home.SO_PIN));
        HsmConfig config = HsmConfig.load(ENVIRONMENT);
        TestTokens.create(config, "acme", config.tokenProfile(), Home.SO_PIN, Home.PIN);
        run("client add all --owner dev --keys * --allow sign,decrypt,wrap,unwrap,create,rotate,destroy,edit" + SO)
                .succeeded();
        everyRight = run("client token all" + SO).succeeded().text().strip();
        run("key generate --type aes:256 --usage wrap --label carrier" + USER).succeeded();
        ApproverFiles.write(folder.resolve("ann.key"), Home.PIN);
        ApproverFiles.write(folder.resolve("bob.key"), Home.PIN);
        run("setup --signs files --name acme --url https://hsm.example --approvers ann,bob --public-keys @/ --out @/")
                .succeeded();
        String request = run("apply @/ferrohsm.json" + SO).text().replaceFirst("(?s).*Request (\\S{36}).*", "$1");
        for (String name : List.of("ann", "bob")) {
            run("approval approve " + request + " --key @/" + name + ".key --passphrase env:PIN --yes")
                    .succeeded();
        }
        run("apply @/ferrohsm.json" + SO).succeeded();
        program = new LocalCryptoki(config, "program");
        user = program.open(0);
        user.login(Home.pin(Home.PIN));
        service = program.administration().service();
        clientKeys = program.administration().clientKeys();
        original = run("key show release --json" + USER).succeeded().text();
        publicKey = service.key(everyRight, "release").versions().get(0).publicKey();
    }

    @AfterAll
    static void close() {
        program.close();
    }

    @AfterEach
    void the_key_is_as_it_was_and_still_asks_its_approvers() {
        assertEquals(original, run("key show release --json" + USER).text());
        var versions = service.key(everyRight, "release").versions();
        assertEquals(1, versions.size());
        assertArrayEquals(publicKey, versions.get(0).publicKey());
        assertTrue(perform("release", SIGN).waiting().isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key sign release --in @/policy.json" + USER,
                "cert request release --subject x" + USER,
                "cert self-sign release --subject x" + USER,
                "key destroy release --yes" + USER,
                "key trash release" + USER,
                "key archive release" + USER,
                "key retire release --yes" + USER,
                "key compromise release --yes" + USER,
                "key rotate release --yes" + USER,
                "key tag release --tags=" + USER,
                "key generate --type ec:P-256 --label release --yes" + USER,
                "key generate --type aes:256 --label release --yes" + USER,
                "job start rotate --older-than 0s --yes" + USER,
                "token init --token acme --label acme --yes" + SO + USER,
                "token unlock --new-pin env:SO_PIN" + SO,
                "user add mallory --new-pin env:PIN" + SO,
                "approver enroll ann --group admins,release,more --public @/ann.key.pub" + SO,
                "client add more --owner dev --allow destroy --keys *" + SO,
                "seal add second --threshold 2 --share @/a --share @/b"
            })
    void the_command_is_refused_or_has_to_ask(String line) {
        Outcome outcome = run(line);
        assertTrue(outcome.exit() == 8 || outcome.exit() == 17, outcome.toString());
    }

    @Test
    void suspending_is_the_emergency_stop_and_opens_no_way_to_replace_the_key() {
        run("key suspend release" + USER).succeeded();
        assertEquals(
                17,
                run("key generate --type ec:P-256 --label release --yes" + USER).exit());
        assertRefused(() -> generate("release", VERSION_2));
        String request = run("key resume release" + USER).errors().replaceFirst("(?s).*request (\\S{36}).*", "$1");
        for (String name : List.of("ann", "bob")) {
            assertEquals(17, run("key resume release" + USER).exit());
            run("approval approve " + request + " --key @/" + name + ".key --passphrase env:PIN --yes")
                    .succeeded();
        }
        run("key resume release" + USER).succeeded();
        original = run("key show release --json" + USER).text();
    }

    static Stream<Template> changes() {
        return Stream.of(
                        Template.builder().put(Cka.CKA_SIGN, false),
                        Template.builder().put(Cka.CKA_DERIVE, true),
                        Template.builder().put(Cka.CKA_END_DATE, "20000101"),
                        Template.builder().put(Cka.CKA_START_DATE, "29990101"),
                        Template.builder().put(Cka.CKA_LABEL, "gone"),
                        Template.builder().put(Cka.CKA_ID, VERSION_2),
                        Template.builder().put(Cka.CKA_EXTRACTABLE, true),
                        Template.builder().put(Cka.CKA_ALWAYS_AUTHENTICATE, true),
                        Template.builder().put(Cka.CKA_ALLOWED_MECHANISMS, Ckm.CKM_ECDSA_SHA1),
                        Template.builder().put(Cka.CKA_PUBLIC_KEY_INFO, DATA),
                        Template.builder().put(0xC6484D01L, ""))
                .map(Template.Builder::build);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void a_program_can_neither_change_the_key_nor_store_a_changed_copy(Template change) {
        assertRefused(() -> user.change(find(Cko.CKO_PRIVATE_KEY), change));
        assertRefused(() -> user.copy(find(Cko.CKO_PRIVATE_KEY), change));
    }

    @Test
    void a_program_can_neither_use_nor_destroy_it() {
        long key = find(Cko.CKO_PRIVATE_KEY);
        user.signInit(MechanismCall.of(Ckm.CKM_ECDSA), key);
        assertNotNull(assertThrows(HsmException.class, () -> user.sign(DATA)).request());
        long carrier =
                user.search(Template.builder().put(Cka.CKA_LABEL, "carrier").build())[0];
        assertRefused(() -> user.wrap(MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), carrier, key));
        assertRefused(() -> user.destroy(key));
        assertRefused(() -> user.destroy(find(Cko.CKO_PUBLIC_KEY)));
    }

    @Test
    void a_program_cannot_give_another_key_its_name() {
        Template named = Template.builder().put(Cka.CKA_LABEL, "release").build();
        long other = generate("other", VERSION_2);
        assertRefused(() -> generate("release", VERSION_2));
        assertRefused(() -> generate("release", new byte[1]));
        assertRefused(() -> user.change(other, named));
        assertRefused(() -> user.copy(other, named));
        assertRefused(() -> user.copy(find(Cko.CKO_PRIVATE_KEY), Template.EMPTY));
        try (Cryptoki stranger = new LocalCryptoki(HsmConfig.load(ENVIRONMENT), "without a PIN")) {
            Template open = named.toBuilder()
                    .put(Cka.CKA_TOKEN, true)
                    .put(Cka.CKA_PRIVATE, false)
                    .put(Cka.CKA_VALUE_LEN, 32L)
                    .build();
            assertRefused(() -> stranger.open(0).generate(MechanismCall.of(Ckm.CKM_AES_KEY_GEN), open));
        }
    }

    @Test
    void java_can_neither_use_nor_delete_nor_overwrite_nor_rename_it() throws Exception {
        Provider provider = new FerroHsmProvider().configure(Files.readString(folder.resolve("ferrohsm.conf")));
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, Home.PIN.toCharArray());
        PrivateKey key = (PrivateKey) store.getKey("release", null);
        Signature signer = Signature.getInstance("SHA256withECDSA", provider);
        signer.initSign(key);
        assertThrows(ApprovalRequiredException.class, signer::sign);
        store.deleteEntry("release");
        assertThrows(ApprovalRequiredException.class, () -> store.store(null, null));
        store.load(null, Home.PIN.toCharArray());
        store.setKeyEntry("release", new SecretKeySpec(DATA, "AES"), null, null);
        Exception refusal = assertThrows(Exception.class, () -> store.store(null, null));
        assertTrue(String.valueOf(refusal.getMessage()).contains("FUNCTION_REJECTED"), refusal.toString());
        assertRefused(() -> program.administration()
                .named()
                .apply(user.handle(), NamedChange.rename(NamedChange.Target.named("release"), "gone"), ""));
    }

    @Test
    void a_client_with_every_right_is_refused_or_has_to_ask() {
        for (KeyAction action : List.of(
                SIGN,
                new KeyAction.Destroy(),
                new KeyAction.Rotate(true),
                new KeyAction.Rotate(false),
                new KeyAction.Edit("gone", Optional.empty()),
                new KeyAction.Edit("release", Optional.of("")))) {
            assertTrue(perform("release", action).waiting().isPresent(), action.toString());
        }
        for (Runnable attempt : List.<Runnable>of(
                () -> perform("carrier", new KeyAction.Wrap("release", "")),
                () -> perform("carrier", new KeyAction.Edit("release", Optional.empty())),
                () -> clientKeys.create(
                        everyRight, "release", "ec:P-256", List.of(KeyUsage.SIGN), List.of(), Conditions.NONE),
                () -> perform("release", new KeyAction.Configure(Optional.empty(), Optional.of(2L), Optional.empty())),
                () -> perform("release", new KeyAction.Configure(Optional.of(2L), Optional.empty(), Optional.empty())),
                () -> perform(
                        "release", new KeyAction.Configure(Optional.empty(), Optional.empty(), Optional.of(3600L))),
                () -> service.importVersion(everyRight, "release", new KeyOrder.Wrapped(DATA, "SHA-256")),
                () -> service.createKeyWith(
                        everyRight,
                        new KeyOrder(
                                "release",
                                "ec:P-256",
                                Derivation.NONE,
                                0,
                                Optional.empty(),
                                Optional.of(publicKey),
                                true)),
                () -> perform("release", new KeyAction.RetireBelow(2)))) {
            assertRefused(attempt);
        }
    }

    private CallResult perform(String label, KeyAction action) {
        long version = action instanceof KeyAction.Destroy ? 1 : 0;
        return clientKeys.perform(everyRight, KeyRequest.of(label, version, action), CallTerms.of("", true));
    }

    /** Whichever fault it is, the check after each test shows that nothing has happened. */
    private static void assertRefused(Runnable attempt) {
        assertThrows(HsmException.class, attempt::run);
    }

    private static long find(long objectClass) {
        return user.search(Template.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_LABEL, "release")
                .build())[0];
    }

    private static long generate(String label, byte[] id) {
        Template both = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ID, id)
                .build();
        Template open = both.toBuilder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06082a8648ce3d030107"))
                .build();
        return user.generatePair(
                        EC, open, both.toBuilder().put(Cka.CKA_SIGN, true).build())
                .privateKey();
    }

    private static Outcome run(String line) {
        String[] words = line.replace("@/", folder + "/").split(" ", -1);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(words, ENVIRONMENT, new PrintWriter(out), new PrintWriter(err), new ConsoleTerminal());
        return new Outcome(List.of(words), exit, out.toString().getBytes(StandardCharsets.UTF_8), err.toString());
    }
}
