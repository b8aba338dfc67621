// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PolicyModulesTest extends LineTest {
    private static final String SO = " --so-pin env:SO_PIN";
    private static final String MODULE = " --module %it.wasm";

    private void write(byte[] module, int version) throws IOException {
        Files.write(folder.resolve("it.wasm"), module);
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": %d, "default": "allow",
                 "administration": {"except": ["certificate"], "approvals": [{"group": "board", "count": 1}]},
                 "rules": [{"name": "it", "keys": {"tags": ["it"]}, "operations": ["sign", "encrypt"],
                            "module": {"sha256": "%s", "sees-data": 4096, "approvals": [{"group": "board", "count": 1}]}}]}
                """.formatted(version, Wasm.sha256(module)));
    }

    private void enact(byte[] module) throws IOException {
        write(module, 1);
        ApproverFiles.write(folder.resolve("olga"), Operator.NEXT);
        run(ExitCode.OK, "approver enroll olga --group board --public %olga.pub" + SO);
        approve(run(ExitCode.APPROVAL_NEEDED, "policy apply %policy" + MODULE + SO));
        run(ExitCode.OK, "policy apply %policy" + MODULE + SO);
    }

    private void order(String file, int euros) throws IOException {
        Files.writeString(folder.resolve(file), "{\"amount\": " + euros + ", \"currency\": \"EUR\"}\n");
    }

    @Test
    void a_check_refuses_a_module_that_is_missing_changed_unfit_or_too_large() throws IOException {
        byte[] module = Wasm.example("payment").clone();
        write(module, 1);
        assertContains(run(ExitCode.OK, "policy check %policy" + MODULE).out(), "1 rule, 1 module");
        assertContains(run(ExitCode.USAGE, "policy check %policy").err(), "give its file with --module");
        module[module.length - 2] ^= 1;
        Files.write(folder.resolve("it.wasm"), module);
        assertContains(
                run(ExitCode.USAGE, "policy apply %policy" + MODULE + SO).err(),
                "it.wasm is not a module of this policy");
        write(Wasm.of("(import \"wasi\" \"clock\" (func))"), 1);
        assertContains(
                run(ExitCode.USAGE, "policy check %policy" + MODULE).err(), "it.wasm cannot be a module: it imports");
        write(new byte[(1 << 20) + 1], 1);
        assertContains(
                operator.runs("policy", "check", folder + "/policy", "--module", folder + "/it.wasm")
                        .err(),
                "1 MiB");
    }

    @Test
    void a_payment_is_explained_signed_and_replayed_without_the_store() throws IOException {
        operator.makesKey("ec:P-256", "pay", "--tags", "it");
        enact(Wasm.example("payment"));
        order("small", 9000);
        order("large", 11000);
        assertContains(user("policy explain --label pay sign").out(), "may deny it or ask for approval");
        assertContains(
                user("policy explain --label pay sign --file %large").out(),
                "needs approval. Reason: rule \"it\" (line 3): its module asks for it: the amount is above 10,000 EUR");
        assertContains(
                user("policy explain --label pay sign --file %small --mechanism CKM_ECDSA")
                        .out(),
                "denied");
        approve(user(ExitCode.APPROVAL_NEEDED, "key sign pay --in %large --out %large.sig"));
        user("key sign pay --in %large --out %large.sig");
        user("key sign pay --in %small --out %small.sig");

        long seq = 0;
        for (JsonNode record : operator.records()) {
            seq = record.at("/detail/answer").asText().equals("allow")
                    ? record.get("seq").asLong()
                    : seq;
        }
        String replay = "policy replay --record " + seq + MODULE;
        assertContains(run(ExitCode.OK, replay + " --file %small").out(), "the answer \"allow\" after");
        assertContains(run(ExitCode.USAGE, replay).err(), "give its data with --file");
        assertContains(
                run(ExitCode.NOT_FOUND, "policy replay --record 1" + MODULE).err(), "no module ran");
        assertContains(
                run(ExitCode.NOT_FOUND, "policy replay --record 9999" + MODULE).err(), "no readable record");
        run(ExitCode.OK, "audit verify");
        run(ExitCode.OK, "audit export %log");

        operator = new Operator(Files.createDirectory(folder.resolve("elsewhere")));
        run(ExitCode.OK, replay + " --file %small --log %log");
        assertContains(
                run(ExitCode.INVALID, replay + " --file %large --log %log").err(),
                "large is not the data of that call");
        run(ExitCode.INVALID, replay + " --file %small --log %log --label other");
        write(Wasm.deciding("i32.const 1"), 1);
        assertContains(
                run(ExitCode.INVALID, replay + " --file %small --log %log").err(), "is not the module of record");
        assertFalse(Files.exists(operator.database()));
    }

    @Test
    void a_ca_issues_for_its_own_names_only() throws IOException {
        operator.makesKey("ec:P-256", "root", "--tags", "it");
        operator.makesKey("ec:P-256", "web");
        enact(Wasm.deciding("i32.const 1"));
        user("cert self-sign root --ca --subject Root --days 30 --out %root.pem");
        write(Wasm.example("certificate"), 2);
        approve(run(ExitCode.APPROVAL_NEEDED, "policy apply %policy" + MODULE + SO));
        run(ExitCode.OK, "policy apply %policy" + MODULE + SO);

        user("cert sign root --for web --name web.corp.example --days 9 --out %web.pem");
        assertEquals("web.pem: OK\n", new OpenSsl(folder).run("verify", "-CAfile", "root.pem", "web.pem"));
        assertContains(
                user(ExitCode.REFUSED, "cert sign root --for web --name bank.example --days 9 --out %bank.pem")
                        .err(),
                "only *.corp.example is allowed, not bank.example");
    }

    @Test
    void a_file_is_not_encrypted_under_a_module_that_would_see_only_its_key() throws IOException {
        operator.makesKey("aes:256", "data", "--tags", "it");
        enact(Wasm.deciding("i32.const 1"));
        Files.writeString(folder.resolve("text"), "32 bytes of text are no data key");

        String explained =
                user("policy explain --label data encrypt --file %text").out();
        assertContains(explained, ": allowed");
        assertContains(explained, "But `ferrohsm key encrypt` is denied");
        assertContains(
                user(ExitCode.REFUSED, "key encrypt data --in %text --out %text.enc")
                        .err(),
                "looks like a data key");
        assertFalse(Files.exists(folder.resolve("text.enc")));
    }

    @Test
    void a_module_of_the_largest_size_survives_a_new_root_key_and_a_restore() throws IOException {
        operator.makesKey("ec:P-256", "key", "--tags", "it");
        enact(Wasm.deciding("i32.const 0", "(data (i32.const 16) \"never\") (data \"" + "a".repeat(1_048_000) + "\")"));
        approve(run(ExitCode.APPROVAL_NEEDED, "seal rotate-root --yes"));
        run(ExitCode.OK, "seal rotate-root --yes");
        run(ExitCode.OK, "backup create %backup");
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each ->
                            each.toString().startsWith(operator.database().toString()))
                    .toList()) {
                Files.move(file, folder.resolve("lost-" + file.getFileName()));
            }
        }
        run(ExitCode.OK, "backup restore %backup");
        assertContains(
                user(ExitCode.REFUSED, "key sign key --in %policy --out %sig").err(), "denies it: never");
    }
}
