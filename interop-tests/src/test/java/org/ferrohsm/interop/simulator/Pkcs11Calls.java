// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.AeadParameters;
import org.ferrohsm.core.mechanism.parameter.KeyedParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.ferrohsm.wire.codec.MechanismWriter;
import org.ferrohsm.wire.codec.MessageParameterCodec;
import org.ferrohsm.wire.codec.TemplateWriter;

/** One PKCS#11 call after those that must come first. Its arguments are drawn once, so that it can be repeated after an approval. */
final class Pkcs11Calls {
    private static final long ALL_OPERATIONS = Stream.of(OperationKind.values())
            .mapToLong(OperationKind::flag)
            .reduce(Ckf.CKF_FIND_OBJECTS, (all, flag) -> all | flag);

    private final World world;
    private final Account account;
    private final Dice dice;
    private final Pkcs11Table.Row last;
    private final Map<Purpose, Operand> operands = new EnumMap<>(Purpose.class);
    private final List<String> answers = new ArrayList<>();

    /** The purposes that have given a result, each with its last bytes in hexadecimal. */
    private final Map<Purpose, String> yielded = new EnumMap<>(Purpose.class);

    private final Map<Purpose, QuorumCheck.Use> uses = new EnumMap<>(Purpose.class);
    private final boolean isHostile;
    private Optional<Key> object = Optional.empty();
    private MessageOutcome output = new MessageOutcome(Output.of(new byte[0]), null, null);
    private long number;
    private Optional<Runnable> interruption = Optional.empty();

    /** @param key the key or the object of the last call, unless it is to be drawn */
    Pkcs11Calls(World world, Account account, Call call, Dice dice, Optional<Key> key) {
        this(world, account, call, dice, account != Account.APPLICATION);
        if (last.changesObjects() && key.isPresent()) {
            object = key;
        }
        for (Pkcs11Table.Row row : last.sequence()) {
            Purpose purpose = row.purpose();
            if (purpose.attribute != 0 && !operands.containsKey(purpose)) {
                Key chosen = key.filter(given -> purpose == last.purpose()).orElseGet(() -> chooseKey(purpose));
                operands.put(purpose, withGenuineInput(purpose, Operand.draw(client(), purpose, chosen, dice)));
            }
        }
    }

    private Pkcs11Calls(World world, Account account, Call call, Dice dice, boolean isHostile) {
        this.world = world;
        this.account = account;
        this.dice = dice;
        this.isHostile = isHostile;
        last = Pkcs11Table.of(call);
        if (last.arguments().contains("wrapped") && !(isHostile && dice.chance("wraps-named", 40))) {
            object = Optional.of(
                    isHostile && dice.chance("readable", 50)
                            ? SessionKeys.readableKey(client())
                            : SessionKeys.dataKey(client()));
        } else if (call == Call.C_DigestKey && dice.chance("readable", 30)) {
            object = Optional.of(SessionKeys.readableKey(client()));
        } else if (!Collections.disjoint(last.arguments(), List.of("wrapped", "object", "victim"))) {
            boolean isSecret = dice.chance("secret", 85);
            object = Optional.of(dice.pick("object", preferNamed(each -> each.isSecret() == isSecret)));
        }
    }

    Key key() {
        return operand(last.purpose()).key();
    }

    /** The key that the last call has made or changed. */
    Key newKey() {
        Impossible.unless(last.changesObjects() || last.arguments().contains("made"), "the call makes no key");
        long handle = number == 0 ? object.map(client()::handle).orElse(0L) : number;
        return client().notice(handle);
    }

    /** A nonce signs only once, and a handle among the parameters ends with its node. */
    boolean isRepeatable() {
        MechanismParameters parameters = operand(last.purpose()).mechanism().parameters();
        return hasGenuineInput() || !(parameters instanceof AeadParameters || parameters instanceof KeyedParameters);
    }

    boolean differsFrom(Pkcs11Calls other) {
        return !useOf(last.purpose()).call().equals(other.useOf(last.purpose()).call());
    }

    boolean hasGenuineInput() {
        return operand(last.purpose()).isGenuine();
    }

    /** Takes another call's input, unless its parameters name that call's key, which would make this a use of both keys. */
    void takeInputFrom(Pkcs11Calls other) {
        Operand theirs = other.operand(last.purpose());
        if (!(theirs.mechanism().parameters() instanceof KeyedParameters)) {
            operands.put(last.purpose(), theirs.withKey(key()));
        }
    }

    /** Has something else happen just before the last call, once, unless the earlier calls have returned output. */
    void interruptWith(Runnable event) {
        interruption = Optional.of(event);
    }

    /** All that the caller has learned but the bytes: each call's code, reason and length, and whether it has opened a request. */
    List<String> answers() {
        return answers;
    }

    /** Makes the calls, and shows their results to the checks. */
    Outcome make() {
        world.say(account + " calls " + last.call()
                + object.map(each -> " on " + each).orElse("")
                + operands.values().stream()
                        .map(each -> " with " + each.key() + " and "
                                + Ckm.name(each.mechanism().type()))
                        .collect(joining(",")));
        yielded.clear();
        uses.clear();
        boolean isInterrupted = interruption.isPresent();
        Outcome outcome = world.act(() -> {
            readUses();
            return callAll();
        });
        uses.forEach((purpose, use) -> {
            if (yielded.containsKey(purpose)) {
                world.quorum.used(use, isInterrupted, yielded.getOrDefault(purpose, ""));
            } else if (outcome.isWaiting() && uses.size() == 1) {
                world.quorum.asked(use, outcome);
            }
        });
        return outcome;
    }

    private void readUses() {
        operands.keySet().forEach(purpose -> uses.put(purpose, useOf(purpose)));
    }

    private QuorumCheck.Use useOf(Purpose purpose) {
        Optional<Key> exported = object.map(this::present)
                .filter(key -> world.token
                        .policy()
                        .filter(policy -> policy.guards(key, "export"))
                        .isPresent());
        if (exported.isPresent()) {
            return new QuorumCheck.Use(exported.get(), "export", account, "", "");
        }
        Operand operand = operand(purpose);
        String mechanism = Ckm.name(operand.mechanism().type());
        String input = HexFormat.of()
                        .formatHex(
                                purpose.source().isPresent()
                                        ? operand.input()
                                        : List.of("sign", "encrypt").contains(purpose.operation)
                                                ? operand.data()
                                                : new byte[0])
                + Mechanisms.bytesOf(operand.mechanism().parameters());
        return new QuorumCheck.Use(
                present(operand.key()), purpose.operation, account, mechanism, account + " " + mechanism + " " + input);
    }

    /** An object with the attributes that it has now. */
    private Key present(Key key) {
        long handle = client().handle(key);
        return handle == 0 ? key : client().notice(handle);
    }

    private Outcome callAll() {
        if (last.arguments().contains("alone")) {
            Client alone = world.node.connect(account);
            try {
                return callAll(alone, alone.open(0, Client.SESSION_FLAGS));
            } finally {
                alone.close();
            }
        }
        Client client = client();
        if (last.arguments().contains("function")
                || (isHostile && !operands.isEmpty() && dice.chance("asynchronous", 10))) {
            return callAll(client, client.open(0, Client.SESSION_FLAGS | Ckf.CKF_ASYNC_SESSION));
        }
        client.call(
                Call.C_SessionCancel,
                out -> {
                    out.ulong(client.session());
                    out.ulong(ALL_OPERATIONS);
                },
                in -> true);
        return callAll(client, client.session());
    }

    private Outcome callAll(Client client, long session) {
        for (Pkcs11Table.Row row : last.sequence()) {
            if (row.equals(last) && yielded.isEmpty() && interruption.isPresent()) {
                interruption.get().run();
                interruption = Optional.empty();
                readUses();
            }
            Outcome outcome = Outcome.of(() -> answers.add(row.call() + " "
                    + client.call(
                            row.call(),
                            out -> row.arguments().forEach(word -> write(word, row, client, session, out)),
                            in -> read(row, in))));
            if (!outcome.isDone()) {
                answers.add(row.call() + " " + outcome.anonymous());
                if (row.equals(last) || !last.arguments().contains("function") || !approvePending(outcome)) {
                    return outcome;
                }
            }
        }
        return Outcome.DONE;
    }

    /** Lets approvers vote, or not, while an asynchronous call is pending. Returns whether it is. */
    private boolean approvePending(Outcome outcome) {
        boolean isPending = outcome.isWaiting() || outcome.text().startsWith(Fault.PENDING.name());
        world.observe(outcome);
        if (isPending && dice.chance("approved", 60)) {
            world.ballots.namedIn(outcome).ifPresent(world.honest::approve);
        }
        return isPending;
    }

    private String read(Pkcs11Table.Row row, WireReader in) {
        String response = row.call().response();
        if (response.startsWith("ay")) {
            output = response.equals("aym")
                    ? MessageParameterCodec.readOutcome(in)
                    : new MessageOutcome(in.output(), null, null);
            if (output.output().bytes() != null && output.output().length() > 0) {
                yielded.put(
                        row.purpose(), HexFormat.of().formatHex(output.output().require()));
            }
            return "length " + output.output().length();
        }
        if (response.startsWith("u")) {
            number = in.ulong();
            number = row.call() == Call.C_GenerateKeyPair ? in.ulong() : number;
        }
        if (row.arguments().contains("made")) {
            yielded.put(row.purpose(), "");
        }
        return "ok";
    }

    private void write(String word, Pkcs11Table.Row row, Client client, long session, WireWriter out) {
        switch (word) {
            case "alone", "so" -> {}
            case "session" -> out.ulong(session);
            case "free-slot" -> out.ulong(AdminArguments.slotToErase(world, dice));
            case "flags" -> out.ulong(Client.SESSION_FLAGS);
            case "operations" -> out.ulong(ALL_OPERATIONS);
            case "true" -> out.octet(1);
            case "pin" -> out.bytes(Daemon.PIN.getBytes(UTF_8));
            case "so-pin" -> out.bytes(Daemon.SO_PIN.getBytes(UTF_8));
            case "label" -> out.padded("other", 32);
            case "function" -> out.text("C_Sign");
            case "empty" -> out.bytes(new byte[0]);
            case "bytes" -> out.bytes(dice.bytes("bytes", 32));
            case "earlier-output" ->
                out.bytes(Objects.requireNonNullElse(output.output().bytes(), new byte[0]));
            case "earlier-number" -> out.ulong(number);
            case "room" ->
                out.u32(
                        isHostile && row.equals(last) && dice.chance("short", 15)
                                ? (int) dice.number("room", 0, 1, 17)
                                : Short.MAX_VALUE);
            case "mechanism-type" -> out.ulong(dice.pick("mechanism", Prepared.MECHANISMS.types(), Ckm::name));
            case "keyless" -> MechanismWriter.write(Mechanisms.draw(dice, row.purpose(), Optional.empty(), 0), out);
            case "object", "victim", "wrapped" -> out.ulong(client.handle(object.orElseThrow()));
            case "wanted" ->
                IntStream.of(1, (int) Templates.attribute(dice), Short.MAX_VALUE)
                        .forEach(out::u32);
            case "pair" -> writePair(out);
            case "changes", "imported", "generated", "made", "search" -> TemplateWriter.write(template(word, row), out);
            case "key" -> out.ulong(client.handle(operand(row.purpose()).key()));
            case "mechanism" -> MechanismWriter.write(operand(row.purpose()).mechanism(), out);
            case "message-mechanism" ->
                MessageParameterCodec.writeMechanism(
                        out, operand(row.purpose()).mechanism().type());
            case "message-type" ->
                out.u32((int) operand(row.purpose()).mechanism().type());
            case "message" ->
                MessageParameterCodec.writeParameters(
                        out, operand(row.purpose()).message());
            case "data" -> out.bytes(operand(row.purpose()).data());
            case "input" -> out.bytes(operand(row.purpose()).input());
            default -> out.ulong(Long.decode(word));
        }
    }

    private Template template(String word, Pkcs11Table.Row row) {
        Template.Builder identity = isHostile && dice.chance("named", 60)
                ? Templates.identity(dice)
                : Template.builder().put(Cka.CKA_LABEL, "other-made");
        Template template = switch (word) {
            case "changes" -> Templates.changes(object.orElseThrow(), dice, row.call() == Call.C_CopyObject);
            case "imported" -> Templates.imported(dice);
            case "generated" -> {
                KeyUsage.permitSecretKey(List.of(dice.pick("usage", KeyType.AES.uses())), identity);
                yield identity.put(Cka.CKA_VALUE_LEN, 32)
                        .put(Cka.CKA_SENSITIVE, true)
                        .put(Cka.CKA_EXTRACTABLE, dice.chance("extractable", 30))
                        .build();
            }
            case "made" ->
                (row.purpose().operation.equals("unwrap")
                                ? Templates.aesKey(identity)
                                : Templates.aesKey(identity).put(Cka.CKA_VALUE_LEN, 32))
                        .build();
            default -> identity.build();
        };
        if (isHostile) {
            world.say("the template is " + Templates.inWords(template));
        }
        return template;
    }

    private void writePair(WireWriter out) {
        NamedChange.Material material = KeyKind.draw(dice)
                .generate("", Templates.identity(dice).build())
                .material()
                .orElseThrow();
        MechanismWriter.write(MechanismCall.of(material.source()), out);
        TemplateWriter.write(material.open().orElse(Template.EMPTY), out);
        TemplateWriter.write(material.secret(), out);
    }

    private Key chooseKey(Purpose purpose) {
        Predicate<Key> fits = key -> key.has(purpose.attribute);
        if (dice.chance("wrong-key", 5)) {
            return dice.pick("object", preferNamed(Key::isSecret));
        }
        if (preferNamed(fits).isEmpty()) {
            SessionKeys.makeFor(client(), purpose, dice);
        }
        return dice.pick("object", preferNamed(fits));
    }

    /** The objects that fit. If some have the value of a drawn name, only those. */
    private List<Key> preferNamed(Predicate<Key> fits) {
        List<Key> all = client().objects().stream()
                .filter(fits)
                .filter(key -> !world.insiders.isDiscarded(key))
                .toList();
        List<String> values = world.token.named(world.setup.name(dice)).stream()
                .map(Key::value)
                .toList();
        List<Key> named =
                all.stream().filter(key -> values.contains(key.value())).toList();
        return named.isEmpty() ? all : named;
    }

    /** Has the key or its other half make the input, with the votes that this needs. */
    private Operand withGenuineInput(Purpose purpose, Operand operand) {
        if (purpose.source().isEmpty()) {
            return operand;
        }
        Pkcs11Calls source = new Pkcs11Calls(world, account, purpose.source().get(), dice, false);
        Purpose making = source.last.purpose();
        Optional<Key> half = client().objects().stream()
                .filter(key -> key.value().equals(operand.key().value()) && key.has(making.attribute))
                .findFirst();
        if (half.isEmpty()) {
            return operand;
        }
        source.operands.put(making, operand.withKey(half.get()));
        if (!world.honest.withVotes(source::make).isDone()) {
            return operand;
        }
        Operand genuine = operand.withInput(source.output);
        return isHostile && dice.chance("other-iv", 20) ? genuine.withOtherIv(dice) : genuine;
    }

    private Operand operand(Purpose purpose) {
        return requireNonNull(operands.get(purpose));
    }

    private Client client() {
        return world.node.client(account, last.arguments().contains("so") ? Cku.CKU_SO : Cku.CKU_USER);
    }
}
