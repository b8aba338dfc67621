// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.CertifyOpenPgp;
import org.ferrohsm.core.admin.KeyAction.ChangeState;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Destroy;
import org.ferrohsm.core.admin.KeyAction.DestroyAll;
import org.ferrohsm.core.admin.KeyAction.DestroyBelow;
import org.ferrohsm.core.admin.KeyAction.Edit;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.RetireBelow;
import org.ferrohsm.core.admin.KeyAction.Rewrap;
import org.ferrohsm.core.admin.KeyAction.Rotate;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The release d413a0dd wrote the golden file. A line has a name, the row of the waiting call, its digest, that of its meaning, that for
 * an idempotency key, and the row with a result. The files of versions 3 and 5 were written from the specification.
 */
class StoredCallTest {
    private static final Path FOLDER = Path.of("src/test/resources/org/ferrohsm/core/keyring");
    private static final HexFormat HEX = HexFormat.of();
    private static final UUID KEY = new UUID(0, 1);
    private static final byte[] DATA = {1, 2};
    private static final byte[] MORE = {3};
    private static final byte[] NONE = {};
    private static final byte[] CONTEXT = {'a'};

    record Case(String name, KeyType type, KeyRequest request) {
        Case(String name, KeyType type, long version, KeyAction action) {
            this(name, type, KeyRequest.of("orders", version, action));
        }

        Case in(byte[] context) {
            return new Case(name, type, request.withContext(context));
        }

        StoredCall kept(KeyRequest asked) {
            AttributeSet attributes = name.equals("transit-derived")
                    ? AttributeSet.builder()
                            .put(Cka.CKA_ALLOWED_MECHANISMS, Derivation.CONTEXT.allowedMechanisms())
                            .build()
                    : AttributeSet.EMPTY;
            return StoredCall.pinned(
                    new ClientKeyVersion(0, KEY, 0, type, attributes, 2, Optional.empty(), new AtomicReference<>()),
                    asked,
                    name.endsWith("if-match") ? List.of("e1") : List.of(),
                    Optional.of(new UUID(0, 2)).filter(exported -> asked.action() instanceof Wrap));
        }

        List<String> golden() throws IOException {
            String file = FileCalls.covers(request.action()) ? "kept-calls-5.txt" : "kept-calls-d413a0dd.txt";
            return Files.readAllLines(FOLDER.resolve(file)).stream()
                    .map(line -> List.of(line.split(" ", -1)))
                    .filter(fields -> fields.get(0).equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    static List<Case> cases() {
        KeyType ec = KeyType.P256;
        KeyType rsa = KeyType.RSA;
        KeyType aes = KeyType.AES;
        Scheme vault = Scheme.of("ES256 PS256 EdDSA", false, true);
        return List.of(
                new Case("sign", ec, 0, new Sign(DATA, Scheme.of("", false, true))),
                new Case("sign-digest", rsa, 2, new Sign(new byte[32], Scheme.of("PS256", true, false))),
                new Case("verify", ec, 2, new Verify(DATA, MORE, Scheme.of("ES256", false, true))),
                new Case("encrypt", aes, 0, new Encrypt(DATA, MORE, false)),
                new Case("decrypt", aes, 2, new Decrypt(DATA, NONE, false)),
                new Case("edit-label", aes, 0, new Edit("other", Optional.empty())),
                new Case("edit-tags", aes, 0, new Edit("orders", Optional.of("a,b"))),
                new Case("edit-no-tags", aes, 0, new Edit("orders", Optional.of(""))),
                new Case("rotate", aes, 0, new Rotate(true)),
                new Case("add-version", aes, 0, new Rotate(false)),
                new Case("retire-below", aes, 0, new RetireBelow(2)),
                new Case("destroy-all", aes, 0, new DestroyAll()),
                new Case("destroy-below", aes, 0, new DestroyBelow(2)),
                new Case("unwrap", aes, 0, new Unwrap(DATA, "", "other", "aes", Optional.empty())),
                new Case("destroy-if-match", aes, 2, new Destroy()),
                new Case("wrap", aes, 0, new Wrap("other", "")),
                new Case("transit-encrypt", aes, 0, new Encrypt(DATA, MORE, false)).in(NONE),
                new Case("transit-derived", aes, 2, new Decrypt(DATA, NONE, false)).in(CONTEXT),
                new Case("transit-pkcs1", rsa, 2, new Decrypt(DATA, NONE, true)).in(NONE),
                new Case("transit-rewrap", rsa, 2, new Rewrap(DATA, MORE, 3, true)).in(CONTEXT),
                new Case("transit-sign", rsa, 0, new Sign(DATA, vault.with("SHA-384", Optional.of(20L)))).in(NONE),
                new Case(
                                "transit-verify",
                                rsa,
                                2,
                                new Verify(DATA, MORE, vault.with("SHA-256", Optional.of(Scheme.AUTO_SALT))))
                        .in(NONE),
                new Case("configure", aes, 0, new Configure(Optional.empty(), Optional.of(2L), Optional.of(3600L))),
                new Case(
                        "files",
                        ec,
                        0,
                        new SignFiles(
                                SignatureFormat.OPENPGP,
                                "sha256",
                                false,
                                List.of(new FileInput("a", FileInput.Form.DATA, DATA)))),
                new Case("openpgp", ec, 0, new CertifyOpenPgp("Ann", NONE, true)),
                new Case("derive", ec, 0, new Derive(DATA)),
                new Case("decapsulate", KeyType.ML_KEM_768, 2, new Decapsulate(DATA)),
                new Case("suspend", aes, 0, new ChangeState(Transition.SUSPEND, true, "stolen")),
                new Case("retire-all", aes, 0, new ChangeState(Transition.RETIRE, true, "old")),
                new Case("trash", aes, 2, new ChangeState(Transition.TRASH, false, "")),
                new Case("wrap-algorithm", rsa, 0, new Wrap("other", "RSA-AES-KWP")),
                new Case("unwrap-usage", aes, 0, new Unwrap(DATA, "", "other", "rsa", Optional.of(KeyUsage.DECRYPT))),
                new Case(
                        "unwrap-defaults",
                        rsa,
                        2,
                        new Unwrap(DATA, "RSA-AES-KWP", "other", "ec", Optional.of(KeyUsage.SIGN))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_request_has_the_rows_and_digests_that_the_release_gave_it(Case each) throws IOException {
        StoredCall kept = each.kept(each.request);
        KeyAction action = each.request.action();
        CallResult result = new CallResult(
                kept.operation(), 2, FileCalls.covers(action) ? FileCalls.kind(action) : "A", MORE, Optional.empty());
        assertEquals(
                each.golden().subList(1, 6),
                Stream.of(
                                kept.encode(),
                                kept.digest(),
                                kept.meaning(),
                                StoredCall.of(CallStore.NO_REQUEST, each.request)
                                        .digest(),
                                kept.finished(result).encode())
                        .map(HEX::formatHex)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_row_of_the_release_is_read_as_the_request_that_was_made(Case each) throws IOException {
        String row = each.golden().get(1);
        KeyRequest read = decode(row).request();
        assertEquals(each.request.action().getClass(), read.action().getClass());
        assertEquals(row, HEX.formatHex(each.kept(read).encode()));
    }

    @Test
    void a_call_for_a_jar_has_version_6_so_that_an_older_node_refuses_it() {
        SignFiles order = new SignFiles(
                SignatureFormat.JAR, "sha256", false, List.of(new FileInput("a", FileInput.Form.CLAIM, DATA)));
        String row =
                HEX.formatHex(StoredCall.of(KEY, KeyRequest.of("orders", order)).encode());

        assertEquals("0106", row.substring(2, 6));
        assertEquals(
                row, HEX.formatHex(StoredCall.of(KEY, decode(row).request()).encode()));
    }

    @Test
    void every_action_has_a_golden_row() {
        assertEquals(
                Set.of(KeyAction.class.getPermittedSubclasses()),
                cases().stream().map(each -> each.request.action().getClass()).collect(Collectors.toSet()));
    }

    @Test
    void the_rows_of_the_specification_are_read_with_all_their_options() throws IOException {
        List<String> rows = Files.readAllLines(FOLDER.resolve("kept-call-3.txt"));
        List<KeyRequest> requests =
                rows.stream().map(row -> decode(row).request()).toList();
        assertEquals(
                rows,
                requests.stream()
                        .map(request ->
                                HEX.formatHex(StoredCall.of(KEY, request).encode()))
                        .toList());
        Rewrap rewrap = (Rewrap) requests.get(0).action();
        assertEquals(
                List.of("61", 3L, true),
                List.of(HEX.formatHex(requests.get(0).contextOrEmpty()), rewrap.newVersion(), rewrap.pkcs1()));
        assertEquals(
                Scheme.of("PS256", true, true).with("SHA-384", Optional.of(Scheme.AUTO_SALT)),
                ((Sign) requests.get(1).action()).scheme());
    }

    @Test
    void a_name_that_would_be_read_back_as_other_fields_is_never_kept() {
        for (KeyAction action : List.of(
                new Sign(DATA, Scheme.of("ES256;;0;none;;0", true, true)),
                new Wrap("other", "AES-KWP sign"),
                new Unwrap(DATA, "", "other", "aes;", Optional.empty()))) {
            assertFault(Fault.MECHANISM_INVALID, () -> StoredCall.of(KEY, KeyRequest.of("orders", action)));
        }
    }

    private static StoredCall decode(String row) {
        return StoredCall.CODEC.decoder().apply(HEX.parseHex(row)).orElseThrow();
    }
}
