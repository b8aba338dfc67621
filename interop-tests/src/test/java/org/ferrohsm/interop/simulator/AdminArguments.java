// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ChangeOperations;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.WebhookOperations;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.wire.admin.AdminOperation;
import org.jspecify.annotations.Nullable;

/** Draws the arguments of an administrative operation by their types and names, from the things in the world. */
final class AdminArguments {
    private static final String URL = "https://hsm.example.org";

    private final World world;
    private final Dice dice;
    private final AdminOperation operation;
    private final Optional<Class<?>> action;
    private final Supplier<Client> client;
    private final Map<String, Object> drawn = new LinkedHashMap<>();
    private @Nullable Key key;

    /** @param action the kind of {@link KeyAction}, unless it is to be drawn */
    AdminArguments(
            World world, Dice dice, AdminOperation operation, Optional<Class<?>> action, Supplier<Client> client) {
        this.world = world;
        this.dice = dice;
        this.operation = operation;
        this.action = action;
        this.client = client;
    }

    /** The first token only while a policy guards it, since all other moves need it. */
    static long slotToErase(World world, Dice dice) {
        return world.token.policy().isPresent() && dice.chance("first-token", 50) ? 0 : 1;
    }

    Client client() {
        return client.get();
    }

    /** The name of the key that the call is about. */
    String keyName() {
        return is(".*(create|generate|import).*") || dice.chance("any-name", 15)
                ? world.setup.name(dice)
                : key().name();
    }

    /** The same at each call, except for handles, which a restart changes. */
    Object[] values() {
        for (Parameter parameter : operation.method().getParameters()) {
            if (parameter.getType() == long.class || !drawn.containsKey(parameter.getName())) {
                drawn.put(parameter.getName(), draw(parameter.getParameterizedType(), parameter.getName()));
            }
        }
        return drawn.values().toArray();
    }

    private Object draw(Type generic, String name) {
        if (generic instanceof ParameterizedType container) {
            Type item = container.getActualTypeArguments()[0];
            if (container.getRawType() == Optional.class) {
                return dice.chance("has-" + name, is("seals.add") ? 90 : 15)
                        ? Optional.of(draw(item, name))
                        : Optional.empty();
            }
            boolean isEmpty = List.of(
                                    "tags",
                                    "etags",
                                    "algorithms",
                                    "usage",
                                    "attributes",
                                    "subkeys",
                                    "modules",
                                    "claims",
                                    "others",
                                    "issuers",
                                    "subjects")
                            .contains(name)
                    && dice.chance("no-" + name, 85);
            return isEmpty ? List.of() : List.of(draw(item, name));
        }
        Class<?> type = (Class<?>) generic;
        return switch (type.getSimpleName()) {
            case "long", "Long" -> number(name);
            case "boolean" -> dice.chance(name, name.equals("mayAsk") || name.equals("isLast") ? 90 : 20);
            case "String" -> text(name);
            case "byte[]" -> bytes(name);
            case "UUID" -> id(name);
            case "SecretBytes" -> SecretBytes.adopt(secret(name));
            case "Template" -> template(name);
            default -> structure(type, name);
        };
    }

    private Template template(String name) {
        if (is("keys.impose")) {
            return Template.builder().put(Cka.CKA_SENSITIVE, true).build();
        }
        return name.equals("objects")
                ? Templates.imported(dice)
                : Templates.identity(dice).build();
    }

    /** A value whose fields depend on each other is built whole, and any other field by field. */
    private Object structure(Class<?> type, String name) {
        PersonKey person = world.setup.enrollment(dice.pick("person", Prepared.PEOPLE));
        return switch (type.getSimpleName()) {
            case "PersonKey" ->
                new PersonKey(
                        dice.chance("other-name", 20) ? dice.word("name", "eve", "mal", "No Name") : person.name(),
                        dice.chance("second-key", 20) ? "eve" : person.person(),
                        dice.chance("short-key", 10) ? new byte[31] : person.key(),
                        dice.chance("no-group", 10) ? List.of() : person.groups(),
                        person.accounts(),
                        List.of());
            case "NamedChange" -> change();
            case "Conditions" -> ServiceOperations.Conditions.NONE;
            case "CallTerms" -> CallTerms.of("", dice.chance("mayAsk", 90));
            case "KeyRequest" ->
                KeyRequest.of(
                        keyName(), number("version"), (KeyAction) structure(action.orElse(KeyAction.class), name));

            case "Wrap" ->
                new KeyAction.Wrap(dice.chance("wraps-named", 40) ? world.setup.name(dice) : exportableKey(), "");
            case "Unwrap" ->
                new KeyAction.Unwrap(
                        bytes("wrapped"),
                        "",
                        dice.chance("free-label", 60) ? "other-unwrapped" : Templates.label(dice),
                        "aes:256",
                        Optional.empty());
            case "DestroyBelow", "RetireBelow" -> Records.build(type, field -> dice.number("below", 1, 2, 3));
            case "FileInput" ->
                new FileInput(
                        "file", dice.pick("form", List.of(FileInput.Form.DIGEST, FileInput.Form.DATA)), bytes("data"));
            case "Webhook" -> new WebhookOperations.Webhook("app", "json", "hooks.example.org", "ab".repeat(32));
            case "Scheme" -> KeyAction.Scheme.of("", false, false);

            case "Declaration" ->
                new ChangeOperations.Declaration(
                        "/declared.json", Tasks.declaration(world, dice).getBytes(UTF_8), List.of(), "");
            case "Task" ->
                new ChangeOperations.Task(
                        dice.pick("kind", List.of(ChangeOperations.TaskKind.values())),
                        dice.word("name", "app", "ci", "dev", "eve", "bob"),
                        Optional.of(dice.word("successor", "ops", "eve")),
                        dice.chance("adds", 60)
                                ? Optional.of((ChangeOperations.Declaration)
                                        structure(ChangeOperations.Declaration.class, name))
                                : Optional.empty(),
                        false,
                        10);
            case "Options" ->
                new ChangeOperations.Options(
                        ChangeOperations.Mode.APPLY, false, false, Optional.empty(), Account.SERVICE.id(), List.of());
            case "Identity" -> ClientOperations.Identity.ofJwt(URL, "job", "ferrohsm");
            case "IssuerSettings" ->
                new IssuerOperations.IssuerSettings(
                        "app", URL + "/v1/issuers/app", "ES256", List.of("app"), 600, 86_400, 300);
            case "CipherData" ->
                name.equals("ciphertext")
                        ? last(KmipOperations.CipherData.class)
                        : new KmipOperations.CipherData(bytes("data"), new byte[0]);
            default -> {
                if (type.isEnum()) {
                    yield dice.pick(name, List.<Object>of((Object[]) type.getEnumConstants()));
                }
                yield type.isRecord()
                        ? Records.build(type, field -> draw(field.getGenericType(), field.getName()))
                        : structure(
                                dice.pick(name, List.of(type.getPermittedSubclasses()), Class::getSimpleName), name);
            }
        };
    }

    private NamedChange change() {
        NamedChange.Target target =
                dice.chance("by-id", 50) ? NamedChange.Target.object(key().id()) : NamedChange.Target.named(keyName());
        NamedChange.Kind kind = switch (operation.name()) {
            case "keys.importChain" -> NamedChange.Kind.CERTIFY;
            case "keys.importNamed" -> NamedChange.Kind.CREATE;
            default -> dice.pick("kind", List.of(NamedChange.Kind.values()));
        };
        return switch (kind) {
            case GENERATE -> KeyKind.draw(dice).generate(keyName(), Template.EMPTY);
            case CREATE -> NamedChange.create(keyName(), Templates.imported(dice), Optional.empty());
            case KEEP -> NamedChange.keep(keyName(), client().handle(SessionKeys.dataKey(client())), Optional.empty());
            case ROTATE -> NamedChange.rotate(keyName());
            case MOVE -> NamedChange.move(target, dice.pick("transition", List.of(KeyOperations.Transition.values())));
            case DESTROY -> NamedChange.destroy(target);
            case EDIT ->
                dice.chance("renames", 50)
                        ? NamedChange.rename(target, Templates.label(dice))
                        : NamedChange.retag(target, text("tags"));
            case CERTIFY -> NamedChange.certify(target, List.of(bytes("certificate")));
            case STORE_CERTIFICATE -> NamedChange.storeCertificate(keyName(), bytes("certificate"));
            case REPAIR -> NamedChange.repair(keyName());
        };
    }

    private long number(String name) {
        return switch (name) {
            case "session" -> client().session();
            case "slot" -> is("tokens.(initialize|delete)") ? slotToErase(world, dice) : 0;
            case "key" -> client().handle(key());
            case "id" -> last(KeyOperations.Job.class).id();
            case "revision" ->
                client().direct().kmip().describe(text("credential"), id("id")).revision();
            case "attribute" -> dice.number(name, Cka.CKA_UNWRAP_TEMPLATE, Cka.CKA_DERIVE_TEMPLATE);
            case "bits" -> is("kmip.createPair") ? 2048 : 256;
            case "limit", "days" -> 10;
            case "seq" -> dice.below(name, 20);
            case "keepFor", "lifetime" -> 600;
            case "expires", "until", "notAfter" ->
                world.time.clock.instant().plus(Duration.ofDays(30)).toEpochMilli() / (is("named.*") ? 1000 : 1);
            case "before" ->
                is("authorities.*")
                        ? world.time.clock.millis() - Duration.ofDays(3).toMillis()
                        : Long.MAX_VALUE;
            default -> dice.chance("zero-" + name, 80) ? 0 : dice.number(name, 1, 2);
        };
    }

    private String text(String name) {
        return switch (name) {
            case "credential" -> world.insiders.credential();
            case "label" ->
                is("tokens.*|changes.*") ? "other" : is("clientKeys.perform") ? Templates.label(dice) : keyName();
            case "key", "keys", "labels" -> keyName();
            case "name" -> name();
            case "client", "clients", "issuer", "issuers", "audience", "audiences", "subject", "subjects", "kid" ->
                "app";
            case "person" -> dice.pick("person", Prepared.PEOPLE);
            case "owners" -> dice.word(name, "dev", "ops");
            case "account" -> Account.SERVICE.id();
            case "tags" -> dice.word(name, "release", "");
            case "type" -> is("seals.*") ? "file" : KeyKind.draw(dice).spec().toString();
            case "uniqueId" -> key().id().toString();
            case "operation", "usage" ->
                dice.pick(name, List.of(KeyUsage.values())).toString();
            case "profile" -> dice.word(name, "default", "compat");
            case "hash" -> dice.word(name, "", "sha256", "sha256", "sha256");
            case "userId" -> dice.word(name, "<release@example.org>", "<eve@example.org>");
            case "origin", "url" -> is("people.*") ? URL : "";
            case "serialNumber" ->
                dice.pick(
                                "issued",
                                client().direct()
                                        .authorities()
                                        .issued(client().session(), key().id(), 0)
                                        .certificates(),
                                AuthorityOperations.Issued::subject)
                        .serialNumber();
            case "fingerprint" -> is("people.*") ? Passkey.fingerprint(bytes("publicKey")) : "ab".repeat(32);
            case "id" -> textId();
            case "secret" -> last(PeopleOperations.InvitationInfo.class).secret();
            case "jwt" -> last(IssuerOperations.IssuedJwt.class).token();
            case "request" -> Prepared.file("dev.request");
            case "digest" ->
                client().direct()
                        .named()
                        .plan(client().session(), (NamedChange) requireNonNull(drawn.get("change")))
                        .digest();
            case "claims" -> is("issuers.*") ? "{}" : "ref=main";
            case "reason", "source", "route" -> "simulated";
            default -> "";
        };
    }

    private String name() {
        if (is("named.unreserve")) {
            return Tasks.lostKey(world, dice).name();
        }
        if (is("governance.*")) {
            return text("person");
        }
        return is("tokens.*") ? "dev" : "app";
    }

    private String textId() {
        if (is("clients.releaseIdentity")) {
            return dice.pick(
                            "identity",
                            client().direct().clients().identities(client().session()),
                            each -> each.identity().name())
                    .id();
        }
        return is("authorities.*|service.*")
                ? "ab".repeat(16)
                : last(ClientOperations.CredentialInfo.class).id();
    }

    private byte[] publicKey() {
        if (is("people.*")) {
            return Prepared.publicKey(text("person"));
        }
        Key pair = is("issuers.*")
                ? SessionKeys.make(
                        world.node.user(Account.OPERATOR),
                        new KeyKind(KeyType.P256, KeyUsage.SIGN),
                        Template.EMPTY,
                        dice)
                : key();
        return pair.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    private byte[] bytes(String name) {
        return switch (name) {
            case "text" -> Policies.hostile(world, dice).getBytes(UTF_8);
            case "vote" -> world.ballots.sign(world.ballots.pick(dice), "eve", Verdict.APPROVE);
            case "ciphertext", "signature", "wrapped" ->
                action.equals(Optional.of(KeyAction.Decapsulate.class))
                        ? dice.bytes(name, (int) dice.number("length", 768, 1088, 1568))
                        : last(CallResult.class).data();
            case "publicKey", "publicKeyInfo" -> publicKey();
            case "certificate", "chain" -> certificate().attributes().bytes(Cka.CKA_VALUE);
            case "unsigned" ->
                client().direct()
                        .authorities()
                        .prepare(
                                client().session(),
                                key().id(),
                                10,
                                AuthorityOperations.ListHash.SHA256,
                                Optional.empty());
            case "list" ->
                client().direct()
                        .authorities()
                        .published(client().direct()
                                .authorities()
                                .status(client().session(), key().id())
                                .id())
                        .orElse(new byte[0]);
            case "part" ->
                Folders.read(dice.pick("backup", world.keys.backups, backup -> "backup")
                        .file());
            case "context", "imported", "associatedData" -> new byte[0];
            case "value", "secret" -> dice.bytes(name, 32);
            default -> dice.word("data", "a", "b").repeat(32).getBytes(UTF_8);
        };
    }

    /** A PIN is set to what it was, so that the other moves can go on. */
    private byte[] secret(String name) {
        if (name.equals("pkcs8")) {
            return Base64.getMimeDecoder().decode(Prepared.file("subkey.pem").replaceAll("-----.*-----", ""));
        }
        if (name.startsWith("secret")) {
            return new byte[0];
        }
        return (name.equals("soPin") || is("tokens.resetSoPin") ? Daemon.SO_PIN : Daemon.PIN).getBytes(UTF_8);
    }

    private UUID id(String name) {
        if (is("kmip.*")) {
            return dice.chance("held", 70)
                    ? last(KmipOperations.ManagedObject.class).id()
                    : key().id();
        }
        if (is("store.*")) {
            return last(StoreOperations.StagedBackup.class).id();
        }
        if (is("service.withdraw") && dice.chance("own", 80)) {
            return last(ServiceOperations.Waiting.class).request();
        }
        return switch (name) {
            case "call" -> last(ServiceOperations.Waiting.class).call();
            case "token" -> client().inside().token();
            case "certificate" -> certificate().id();
            case "keys" -> Tasks.lostKey(world, dice).id();
            case "id", "request" ->
                is("clientKeys.(call|search)")
                        ? key().id()
                        : world.ballots.pick(dice).request.id();
            default -> key().id();
        };
    }

    /** A key that suits the call, unless a wrong one is drawn. Honest people make one if there is none. */
    private Key key() {
        if (key == null) {
            key = Tasks.key(world, dice);
            Optional<KeyUsage> usage = usage().filter(needed -> dice.chance("suitable", 90));
            if (usage.isPresent() && !key.has(usage.get().attribute())) {
                String name = "other-" + usage.get();
                if (world.token.named(name).isEmpty()) {
                    world.honest.run("key generate --label " + name + " " + KeyKind.draw(dice, usage.get()));
                }
                key = dice.pick("suitable-key", world.token.named(name));
            }
        }
        return key;
    }

    private Optional<KeyUsage> usage() {
        String call = action.map(Class::getSimpleName)
                .orElse(operation.name())
                .toLowerCase(Locale.ROOT)
                .replace("rewrap", "decrypt")
                .replace("openpgp", "sign");
        return Stream.of(KeyUsage.values())
                .filter(usage -> call.contains(usage.toString()) || call.equals(usage.counterpart()))
                .findFirst();
    }

    private String exportableKey() {
        if (world.token.named("other-data").isEmpty()) {
            world.honest.run("key generate --label other-data --type aes:256 --exportable");
            world.honest.run("key trust --label " + key().name());
        }
        return "other-data";
    }

    private Key certificate() {
        return dice.pick(
                "certificate",
                world.node.user(Account.OPERATOR).objects().stream()
                        .filter(object -> object.objectClass() == Cko.CKO_CERTIFICATE)
                        .toList());
    }

    private <T> T last(Class<T> type) {
        return world.insiders.results.last(type);
    }

    private boolean is(String pattern) {
        return operation.name().matches(pattern);
    }

    @Override
    public String toString() {
        return drawn.entrySet().stream()
                .filter(each -> !List.of("session", "credential").contains(each.getKey()))
                .map(Object::toString)
                .collect(joining(", ", "(", ")"))
                .replaceAll("\\[B@\\w+", "bytes");
    }
}
