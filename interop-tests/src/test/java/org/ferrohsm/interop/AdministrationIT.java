// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command works through a daemon, knowing only its socket. */
class AdministrationIT {
    private static final String OFFICER = "1";
    private static final String CLIENT = "2";
    private static final String SO = " --so-pin env:SO_PIN";
    private static final String USER = " --pin env:PIN";

    @TempDir
    static Path served;

    private static Home server;
    private static Daemon daemon;

    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeAll
    static void startDaemon() {
        server = new Home(
                served,
                "daemon.allow = " + OFFICER + ", " + CLIENT,
                "daemon.officers = " + OFFICER,
                "daemon.officers.first-policy = false",
                "audit.anchors = file:" + served.resolve("anchor"),
                "slots.free = false");
        daemon = server.daemon();
    }

    @AfterAll
    static void stopDaemon() {
        daemon.close();
    }

    @BeforeEach
    void knowOnlyTheSocket() {
        environment.putAll(Map.of(
                "HOME",
                folder.toString(),
                "FERROHSM_CONF",
                "/dev/null",
                "FERROHSM_SOCKET",
                server.socket().toString(),
                "PIN",
                Home.PIN,
                "SO_PIN",
                Home.SO_PIN,
                "PHRASE",
                "a passphrase of some length"));
    }

    @Test
    void tokens_users_and_pins_are_managed() {
        succeeds("token init --label people --profile strict" + SO + USER);
        succeeds("token show people").says("strict").says("CKM_ECDSA");
        succeeds("user add ann --token people --new-pin env:PHRASE" + SO);
        succeeds("user list --token people").says("ann");
        succeeds("user remove ann --token people" + SO);
        succeeds("user list --token people").doesNotSay("ann");
        succeeds("token set-pin people --new-pin env:PHRASE" + USER);
        assertEquals(
                ExitCode.PIN_INCORRECT.code(),
                run("key list --token people" + USER).exit());
        succeeds("token unlock people --new-pin env:PIN" + SO);
        succeeds("doctor --keys --token people" + USER).says(server.store().toString());
        assertNoStoreOfItsOwn();
    }

    @Test
    void a_repeated_import_finds_its_key_after_a_rotation() {
        String token = newToken("repeats");
        server.newRsaCertificate(file("web.key"), file("web.crt"));
        succeeds("import pem ./web.key ./web.crt" + token + USER);
        succeeds("key rotate web" + token + USER);
        succeeds("import pem ./web.key ./web.crt" + token + USER).says("web@1").doesNotSay("imported");
    }

    @Test
    void an_imported_key_signs_what_openssl_verifies() {
        String token = newToken("imports");
        server.newRsaCertificate(file("key.pem"), file("certificate.pem"));
        succeeds("key import ./key.pem --label web" + token + USER);
        succeeds("cert import ./certificate.pem" + token + USER);
        succeeds("key trust --certificate --label web --yes" + token + SO);
        succeeds("key sign web --in ./certificate.pem --out ./signature" + token + USER);
        server.openssl(
                        "dgst",
                        "-sha256",
                        "-prverify",
                        file("key.pem"),
                        "-signature",
                        file("signature"),
                        file("certificate.pem"))
                .says("Verified OK");
    }

    @Test
    void secret_keys_encrypt_files_and_take_templates() throws IOException {
        String token = newToken("secrets");
        Files.writeString(folder.resolve("plain"), "a secret");
        succeeds("key generate --type aes:256 --label vault --usage decrypt" + token + USER);
        succeeds("key encrypt vault --in ./plain --out ./encrypted" + token + USER);
        succeeds("key decrypt vault --in ./encrypted --out ./decrypted" + token + USER);
        assertEquals("a secret", Files.readString(folder.resolve("decrypted")));
        succeeds("key generate --type aes:256 --label kek --usage unwrap" + token + USER);
        String impose = "key template --label kek --unwrap-template CKA_DERIVE=true --yes" + token + SO;
        succeeds(impose);
        run(impose.replace("CKA_DERIVE", "CKA_SIGN") + " --json").failed().says("ATTRIBUTE_READ_ONLY");
    }

    @Test
    void a_policy_takes_effect_after_its_approval() throws IOException {
        String token = newToken("governed");
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 7, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]},
                 "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                            "approvals": [{"group": "board", "count": 1}]}]}
                """);
        succeeds("approver keygen ./olga --passphrase env:PHRASE");
        succeeds("approver enroll olga --group board --public ./olga.pub" + token + SO);
        succeeds("approver list" + token).says("board");
        assertEquals(
                ExitCode.APPROVAL_NEEDED.code(),
                run("policy apply ./policy" + token + SO).exit());
        String request = new ObjectMapper()
                .readTree(succeeds("approval list --json" + token).text())
                .findValue("id")
                .asText();
        succeeds("approval approve " + request + " --key ./olga --passphrase env:PHRASE --yes" + token);
        succeeds("approval watch " + request + token).says("approved");
        succeeds("policy apply ./policy" + token + SO).says("Revision 7");
        succeeds("policy show" + token).says("board");
        succeeds("key generate --type ec:P-256 --label release --tags release" + token + USER);
        succeeds("policy explain --label release sign" + token + USER).says("needs approval");
        run("doctor" + token + USER).says("release: NOT protected").doesNotSay("the account that owns the store");
    }

    @Test
    void the_log_is_verified_pruned_and_verified_with_its_archive() {
        newToken("audited");
        succeeds("audit anchor");
        succeeds("audit show --token audited").says("TOKEN_INIT");
        succeeds("audit prove --record 1");
        succeeds("audit export ./export");
        succeeds("audit verify --file ./export");
        succeeds("audit prune ./archive");
        succeeds("audit verify --archive ./archive --anchor " + served.resolve("anchor"))
                .says("the MACs of")
                .says("state matches")
                .doesNotSay("Not checked");
        assertNoStoreOfItsOwn();
    }

    @Test
    void a_downloaded_backup_restores_the_tokens() throws IOException {
        newToken("saved");
        succeeds("backup create ./backup").says(server.sealKey().toString());
        Files.writeString(
                folder.resolve("conf"),
                "store = sqlite:" + file("restored.db") + "\nseal.key.file = " + server.sealKey());
        succeeds("backup restore ./backup --config ./conf");
        succeeds("token list --config ./conf").says("saved").says("directly");
    }

    @Test
    void a_named_store_is_never_replaced_by_the_daemons() {
        newToken("elsewhere");
        succeeds("token list --store sqlite:" + server.store())
                .says("elsewhere")
                .doesNotSay("directly");
        succeeds("token list --store sqlite:" + file("other.db")).doesNotSay("elsewhere");
    }

    @Test
    void a_missing_or_stopped_daemon_does_not_lead_to_an_empty_store() throws IOException {
        Path socket = Files.createDirectory(folder.resolve("ferrohsm")).resolve("daemon.sock");
        environment.put("FERROHSM_SOCKET", socket.toString());
        run("token list").failed().says(socket.toString());
        try (ServerSocketChannel stopped = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            stopped.bind(UnixDomainSocketAddress.of(socket));
        }
        environment.remove("FERROHSM_SOCKET");
        environment.put("XDG_RUNTIME_DIR", folder.toString());
        run("audit show").failed().says(socket.toString());
        assertNoStoreOfItsOwn();
    }

    @Test
    void users_who_cannot_read_the_store_have_the_rights_of_their_accounts() throws IOException {
        admitOtherAccounts();
        as(OFFICER, "cat", server.store().toString()).failed();
        as(OFFICER, "cat", server.sealKey().toString()).failed();
        shell(
                        OFFICER,
                        "token init --label shared" + SO + USER,
                        "backup create " + file("backup"),
                        "audit verify",
                        "audit show --token shared",
                        "audit prune " + file("archive"))
                .says("No MAC was checked")
                .says("uid:" + OFFICER)
                .says("only root and the daemon's own user")
                .says("line 5");
        shell(CLIENT, "key generate --type ed25519 --label mine --token shared" + USER, "doctor", "audit show")
                .says("daemon.officers")
                .says("line 3");
        assertNoStoreOfItsOwn();
    }

    @Test
    void an_officer_cannot_apply_a_first_policy_in_either_way_if_the_setting_forbids_it() throws IOException {
        admitOtherAccounts();
        String token = newToken("veto");
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "alone", "count": 1}], "backups": "approve"}}""");
        Files.writeString(folder.resolve("setup"), """
                {"ferrohsm-apply": 1, "tokens": {"veto": {"policy": "policy"}}}""");
        shell(OFFICER, "policy apply " + file("policy") + token + SO).failed().says("daemon.officers.first-policy");
        shell(OFFICER, "apply " + file("setup") + SO).failed().says("daemon.officers.first-policy");
    }

    @Test
    void an_account_outside_the_sockets_group_is_told_to_join_it() throws IOException {
        admitOtherAccounts();
        server.run("chmod", "o=", server.socket().toString()).succeeded();

        shell(OFFICER, "token list").failed().says("permission denied. Add this account to the socket's group");
    }

    private void admitOtherAccounts() {
        assumeTrue("root".equals(System.getProperty("user.name")));
        server.run(
                        "chmod",
                        "a+x",
                        served.toString(),
                        server.socket().resolveSibling("").toString())
                .succeeded();
        server.run("chmod", "a+rwX", folder.toString(), server.socket().toString())
                .succeeded();
    }

    private Outcome shell(String uid, String... lines) throws IOException {
        Path script = Files.write(folder.resolve("script"), List.of(lines));
        return as(uid, server.product().command().toString(), "shell", script.toString());
    }

    private Outcome as(String uid, String... command) {
        List<String> line = new ArrayList<>(
                List.of("setpriv", "--reuid=" + uid, "--regid=" + uid, "--clear-groups", "env", "FERROHSM_STORE="));
        environment.forEach((name, value) -> line.add(name + "=" + value));
        line.addAll(List.of(command));
        return server.run(line.toArray(String[]::new));
    }

    private String newToken(String label) {
        succeeds("token init --label " + label + SO + USER);
        return " --token " + label;
    }

    private Outcome succeeds(String line) {
        return run(line).succeeded();
    }

    /** Runs the command in this JVM; {@code ./} is the test's folder. */
    private Outcome run(String line) {
        List<String> words = Arrays.stream(line.split(" "))
                .map(word -> word.startsWith("./") ? file(word.substring(2)) : word)
                .toList();
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(
                words.toArray(String[]::new),
                environment,
                new PrintWriter(out),
                new PrintWriter(err),
                new ConsoleTerminal());
        return new Outcome(words, exit, out.toString().getBytes(StandardCharsets.UTF_8), err.toString());
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private void assertNoStoreOfItsOwn() {
        // An auditor's command keeps there what the anchors had.
        String[] data = folder.resolve(".local/share/ferrohsm").toFile().list();
        assertEquals(
                List.of(),
                Stream.ofNullable(data)
                        .flatMap(Stream::of)
                        .filter(name -> !name.equals("anchors"))
                        .toList());
        assertFalse(Files.exists(folder.resolve(".config")));
    }
}
