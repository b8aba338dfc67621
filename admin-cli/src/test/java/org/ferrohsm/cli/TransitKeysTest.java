// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyDetails;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands do with the keys and settings of Vault's clients. */
@Tag("slow")
class TransitKeysTest extends LineTest {
    private static final CallTerms TERMS = CallTerms.of("", false);
    private static final byte[] MESSAGE = {'h', 'i'};

    private String credential;

    @BeforeEach
    void makeKeys() {
        run(ExitCode.OK, "client add app --owner olga --allow create,rotate,encrypt,sign --keys * --so-pin env:SO_PIN");
        credential =
                run(ExitCode.OK, "client token app --so-pin env:SO_PIN").out().strip();
        asClient(admin -> {
            admin.service().createKeyWith(credential, order("search", "aes:256", Derivation.CONVERGENT, 7200));
            admin.service().createKeyWith(credential, order("signers", "ed25519", Derivation.CONTEXT, 0));
            admin.clientKeys().perform(credential, KeyRequest.of("search", new KeyAction.Rotate(false)), TERMS);
            KeyAction settings = new KeyAction.Configure(Optional.empty(), Optional.of(2L), Optional.empty());
            return admin.clientKeys().perform(credential, KeyRequest.of("search", settings), TERMS);
        });
    }

    private static KeyOrder order(String label, String type, Derivation derivation, long period) {
        return new KeyOrder(label, type, derivation, period, Optional.empty(), Optional.empty(), false);
    }

    private <T> T asClient(Function<Administration, T> work) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        try (Hsm hsm = new Invocation(operator.environment(), nowhere, nowhere, operator).open()) {
            return work.apply(hsm.admin());
        }
    }

    /** Both keys always give the same result for one context. */
    private byte[] use(Right operation, String label, long version, int context) {
        KeyAction action = operation == Right.SIGN
                ? new KeyAction.Sign(MESSAGE, KeyAction.Scheme.of("", false, false))
                : new KeyAction.Encrypt(MESSAGE, new byte[0], false);
        KeyRequest request = KeyRequest.of(label, version, action).withContext(new byte[] {(byte) context});
        return asClient(
                admin -> admin.clientKeys().perform(credential, request, TERMS).data());
    }

    @Test
    void key_show_says_that_a_key_is_derived_or_disabled_and_which_version_has_the_period() {
        JsonNode current = user("key show search --json").json();
        assertEquals("convergent", current.get("derivation").asText());
        assertEquals(7200, current.get("autoRotateSeconds").asLong());
        assertFalse(current.has("disabled"));
        JsonNode old = user("key show search@1 --json").json();
        assertTrue(old.get("disabled").asBoolean());
        assertFalse(old.has("autoRotateSeconds"));
    }

    @Test
    void no_version_of_a_derived_signing_key_offers_a_public_key_that_verifies_nothing() {
        assertContains(run(ExitCode.REFUSED, "key export signers").err(), "for each context");
        user("key rotate signers");
        assertContains(run(ExitCode.REFUSED, "key export signers").err(), "for each context");
        assertFalse(user("key show signers --json").json().has("publicKey"));
    }

    @Test
    void a_version_that_the_command_generates_or_imports_is_derived_too() throws IOException {
        user("key generate --type ed25519 --label signers");
        assertContains(run(ExitCode.REFUSED, "key export signers").err(), "for each context");
        assertEquals(64, use(Right.SIGN, "signers", 2, 1).length);

        byte[] zeroSeed = Arrays.copyOf(HexFormat.of().parseHex("302e020100300506032b657004220420"), 48);
        Files.write(folder.resolve("known"), zeroSeed);
        user("key import %known --label signers");
        assertContains(run(ExitCode.REFUSED, "key export signers").err(), "for each context");
        assertFalse(Arrays.equals(use(Right.SIGN, "signers", 3, 1), use(Right.SIGN, "signers", 3, 2)));

        assertContains(
                operator.runs("key generate --type ec:P-256 --label signers --pin env:PIN".split(" "))
                        .err(),
                "must have the same type");
    }

    @Test
    void a_new_root_key_a_restore_and_a_copy_of_the_store_keep_the_derived_values_and_the_settings() {
        byte[] ciphertext = use(Right.ENCRYPT, "search", 2, 1);
        byte[] signature = use(Right.SIGN, "signers", 1, 1);
        run(ExitCode.OK, "seal rotate-root --yes");
        run(ExitCode.OK, "backup create %backup");
        operator.environment().put("FERROHSM_STORE", "sqlite:" + folder.resolve("restored.db"));
        run(ExitCode.OK, "backup restore %backup");
        run(ExitCode.OK, "store copy sqlite:" + folder.resolve("copy.db"));
        operator.environment().put("FERROHSM_STORE", "sqlite:" + folder.resolve("copy.db"));

        assertArrayEquals(ciphertext, use(Right.ENCRYPT, "search", 2, 1));
        assertArrayEquals(signature, use(Right.SIGN, "signers", 1, 1));
        KeyDetails key = asClient(admin -> admin.service().keyDetails(credential, "search", new byte[0]));
        assertEquals(List.of(2L, 7200L), List.of(key.minDecryption(), key.rotateAfter()));
        assertEquals(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                assertThrows(HsmException.class, () -> use(Right.ENCRYPT, "search", 1, 1))
                        .fault());
    }
}
