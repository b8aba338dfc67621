// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.OpenPgpChange;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every operation, sent as a message by a client of the daemon that knows no PIN. */
class AdminOperationTest {
    private static final Path SPECIFICATION = Path.of("../docs/spec/admin.md");
    private static final Set<Fault> REFUSALS = Set.of(Fault.ACTION_PROHIBITED, Fault.USER_NOT_LOGGED_IN);

    private static HsmRuntime runtime;
    private static Administration client;
    private static long session;

    @BeforeAll
    static void openToken(@TempDir Path folder) {
        runtime = HsmRuntime.open(HsmConfig.load(Map.of("HOME", folder.toString(), "FERROHSM_STORE", "memory:")));
        runtime.slots().initToken(runtime.newApplication("owner"), 0, pin(), "token");
        Application application =
                runtime.newApplication(new Caller("uid:1000", 1, "client", Caller.Privilege.CLIENT), "");
        client = new LocalAdministration(runtime, application).operations();
        session = runtime.sessions()
                .open(application, 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION)
                .handle();
    }

    @AfterAll
    static void close() {
        runtime.close();
    }

    @Test
    void the_specification_has_exactly_these_signatures() throws IOException {
        assertEquals(
                AdminOperation.all().stream().map(AdminOperationTest::signature).collect(Collectors.joining("\n")),
                rows().stream()
                        .map(row -> row.substring(0, row.lastIndexOf("` |") + 3))
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void the_specification_has_every_action_on_a_key() throws IOException {
        assertEquals(
                Arrays.stream(KeyAction.class.getPermittedSubclasses())
                        .map(action -> "| `%s` | `%s` |".formatted(action.getSimpleName(), describe(action)))
                        .sorted()
                        .collect(Collectors.joining("\n")),
                Files.readAllLines(SPECIFICATION).stream()
                        .filter(line -> line.matches("\\| `[A-Z]\\w+` \\| `\\(.*"))
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void what_the_specification_reserves_is_refused() throws IOException {
        List<String> reserved = rows().stream()
                .filter(row -> row.matches(".*\\| (owner|officer|SO) \\|"))
                .toList();
        assertFalse(reserved.isEmpty());
        for (String row : reserved) {
            byte[] request = request(AdminOperation.named(row.split("`", -1)[1]));
            HsmException refusal = assertThrows(HsmException.class, () -> answer(request), row);
            assertTrue(REFUSALS.contains(refusal.fault()), row + refusal);
        }
    }

    @Test
    void a_truncated_request_is_malformed() {
        for (AdminOperation operation : AdminOperation.all()) {
            byte[] request = request(operation);
            for (int length = 0; length < request.length; length++) {
                byte[] part = Arrays.copyOf(request, length);
                assertEquals(
                        Fault.DEVICE_ERROR,
                        assertThrows(HsmException.class, () -> answer(part)).fault());
            }
        }
    }

    @Test
    void a_damaged_request_never_causes_an_internal_error() {
        Random random = new Random(14);
        for (AdminOperation operation : AdminOperation.all()) {
            for (int round = 0; round < 50; round++) {
                byte[] request = request(operation);
                request[random.nextInt(request.length)] = (byte) random.nextInt();
                try {
                    answer(request);
                } catch (HsmException e) {
                    assertNotEquals(Fault.GENERAL_ERROR, e.fault(), operation.name());
                }
            }
        }
    }

    @Test
    void the_example_in_the_specification_is_what_a_client_sends() throws IOException {
        String hex =
                HexFormat.of().formatHex(request(AdminOperation.named("tokens.removeUser"), List.of(7L, "ann", false)));
        assertTrue(Files.readString(SPECIFICATION).replaceAll("#.*|\\s", "").contains(hex), hex);
    }

    private static void answer(byte[] request) {
        WireReader in = new WireReader(ByteBuffer.wrap(request), request.length);
        in.u32();
        in.request(Call.C_Administer);
        AdminOperation.named(in.exactText())
                .answer(() -> client, in, WireWriter.answer(ByteBuffer.allocate(64), Call.C_Administer));
    }

    private static byte[] request(AdminOperation operation) {
        return request(
                operation,
                Arrays.stream(operation.method().getParameters())
                        .map(parameter -> sample(parameter.getName(), parameter.getType()))
                        .toList());
    }

    private static byte[] request(AdminOperation operation, List<Object> arguments) {
        ByteBuffer buffer = ByteBuffer.allocate(1024);
        WireWriter out = WireWriter.request(buffer, Call.C_Administer);
        operation.writeRequest(arguments, out);
        return Arrays.copyOf(buffer.array(), out.end());
    }

    private static Object sample(String name, Class<?> type) {
        return switch (type.getSimpleName()) {
            case "long" ->
                Map.of("session", session, "attribute", Cka.CKA_UNWRAP_TEMPLATE).getOrDefault(name, 1L);
            case "boolean" -> false;
            case "String" -> "sign";
            case "byte[]" -> new byte[32];
            case "UUID" -> new UUID(1, 2);
            case "SecretBytes" -> pin();
            case "Template" -> Template.builder().put(Cka.CKA_LABEL, "key").build();
            case "Optional" -> Optional.empty();

            case "List" -> List.of();
            case "OpenPgpChange" -> new OpenPgpChange.AddUserId("Ann");
            case "KeyAction" -> new KeyAction.Rotate(true);
            default -> type.isEnum() ? type.getEnumConstants()[0] : sampleRecord(type);
        };
    }

    private static SecretBytes pin() {
        return SecretBytes.adopt("97531864".getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> rows() throws IOException {
        return Files.readAllLines(SPECIFICATION).stream()
                .filter(line -> line.matches("\\| `\\w+\\.\\w+` .*"))
                .toList();
    }

    private static String signature(AdminOperation operation) {
        String arguments = Arrays.stream(operation.method().getParameters())
                .map(parameter -> parameter.getName() + ": " + describe(parameter.getParameterizedType()))
                .collect(Collectors.joining(", ", "(", ")"));
        return "| `%s` | `%s` | `%s` |"
                .formatted(
                        operation.name(), arguments, describe(operation.method().getGenericReturnType()));
    }

    private static String describe(Type type) {
        if (type instanceof ParameterizedType container) {
            return describe(container.getActualTypeArguments()[0]) + (container.getRawType() == List.class ? "*" : "?");
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return Arrays.stream(plain.getRecordComponents())
                    .map(field -> field.getName() + ": " + describe(field.getGenericType()))
                    .collect(Collectors.joining(", ", "(", ")"));
        }
        return switch (plain.getSimpleName()) {
            case "void" -> "()";
            case "long", "Long" -> "u";
            case "boolean" -> "y";
            case "String" -> "z";
            case "byte[]", "SecretBytes" -> "ay";
            case "Template" -> "aA";
            case "UUID" -> "uuid";
            case "KeyAction" -> "action";
            case "OpenPgpChange" -> "change";
            default -> "z " + Arrays.toString(Objects.requireNonNull(plain.getEnumConstants(), plain.getName()));
        };
    }

    private static Object sampleRecord(Class<?> type) {
        try {
            return type.getConstructors()[0].newInstance(Arrays.stream(type.getRecordComponents())
                    .map(field -> sample(field.getName(), field.getType()))
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("add a sample of " + type, e);
        }
    }
}
