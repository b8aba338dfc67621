// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.JsonFields;
import org.ferrohsm.core.text.Printable;

/**
 * A change to a token's configuration, encoded as canonical JSON (docs/spec/apply.md). It contains no secret, time or
 * random value, so planning the same change again gives the same bytes.
 *
 * @param format the version of the encoding, which is part of what approvers have signed
 */
public record ChangeText(long format, List<Item> items) {
    /** The maximum length of the encoded change, in bytes. */
    public static final int MAX_LENGTH = 256 * 1024;

    private static final String PURPOSE = "ferrohsm-change-v1";
    private static final String FORMAT_FIELD = "ferrohsm-change";
    private static final long FORMAT = 2;
    private static final String ESCAPED = "\"\\\b\f\n\r\t";
    private static final String ESCAPES = "\"\\bfnrt";

    public ChangeText {
        items = items.stream().sorted(Item.ORDER).toList();
    }

    /** A new change. */
    public ChangeText(List<Item> items) {
        this(FORMAT, items);
    }

    /** Returns a change that replaces only the policy. */
    public static ChangeText ofPolicy(Optional<byte[]> before, byte[] after) {
        return new ChangeText(List.of(new Item(
                Kind.POLICY,
                "",
                before.map(GovernanceFields::ofPolicy),
                Optional.of(GovernanceFields.ofPolicy(after)))));
    }

    /** Returns the items of one kind whose state changes. */
    public List<Item> steps(Kind kind) {
        return items.stream()
                .filter(item -> item.kind() == kind && item.isStep())
                .toList();
    }

    public boolean hasSteps() {
        return items.stream().anyMatch(Item::isStep);
    }

    /** Returns the policy document that the change puts in force; empty if the policy stays. */
    public Optional<byte[]> newPolicy() {
        return steps(Kind.POLICY).stream().findFirst().flatMap(Item::after).map(GovernanceFields::policy);
    }

    /**
     * Returns the approvers as they are after the change. It removes all listed approvers before it adds any, because a
     * key may move to another name.
     */
    public People peopleAfter(People before) {
        People people = before;
        List<Item> approvers =
                items.stream().filter(item -> item.kind() == Kind.APPROVER).toList();
        for (Item step : approvers) {
            people = people.named(step.name()).isPresent() ? people.without(step.name()) : people;
        }
        for (Item step : approvers) {
            if (step.after().isPresent()) {
                people = people.plus(
                        GovernanceFields.approver(step.name(), step.after().get()));
            }
        }
        return people;
    }

    /**
     * Summarises the change in one line, such as {@code apply a change to the policy, 2 approvers and the client ci}.
     */
    public String summary() {
        List<String> parts = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<Item> steps = steps(kind);
            if (steps.size() == 1) {
                parts.add(
                        switch (kind) {
                            case CREDENTIAL ->
                                "the credential of " + steps.get(0).name();
                            case PIN -> "the PINs of " + steps.get(0).name();
                            default -> "the " + steps.get(0).title();
                        });
            } else if (kind == Kind.APPROVER && !steps.isEmpty()) {
                parts.add(peopleOf(steps));
            } else if (!steps.isEmpty()) {
                parts.add(steps.size() + " " + kind + "s");
            }
        }
        String last = parts.isEmpty() ? "nothing" : parts.remove(parts.size() - 1);
        return "apply a change to " + (parts.isEmpty() ? "" : String.join(", ", parts) + " and ") + last;
    }

    /**
     * Describes changed approvers by person. Each item is one key, and a person often has both a passkey and a key
     * file.
     */
    private static String peopleOf(List<Item> keys) {
        List<String> people = keys.stream()
                .flatMap(key -> Stream.concat(key.before().stream(), key.after().stream()))
                .flatMap(fields -> fields.values().getOrDefault("person", List.of()).stream())
                .distinct()
                .toList();
        return people.size() == 1 ? "the approver " + people.get(0) : people.size() + " approvers";
    }

    /** Returns the digest of the change, which is the data of a request to approve it. */
    public byte[] digest() {
        return digestOf(encode());
    }

    public static byte[] digestOf(byte[] text) {
        return Digests.of(PURPOSE, text);
    }

    /** Encodes the change as canonical JSON (RFC 8785). */
    public byte[] encode() {
        String listed = items.stream().map(ChangeText::json).collect(Collectors.joining(","));
        return ("{\"" + FORMAT_FIELD + "\":" + format + ",\"items\":[" + listed + "]}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String json(Item item) {
        StringJoiner object = new StringJoiner(",", "{", "}");
        item.after().ifPresent(fields -> object.add("\"after\":" + json(item.kind(), fields)));
        item.before().ifPresent(fields -> object.add("\"before\":" + json(item.kind(), fields)));
        return object.add("\"kind\":" + json(item.kind().toString()))
                .add("\"name\":" + json(item.name()))
                .toString();
    }

    private static String json(Kind kind, Fields fields) {
        StringJoiner object = new StringJoiner(",", "{", "}");
        fields.values().forEach((field, texts) -> {
            String value = texts.stream().map(ChangeText::json).collect(Collectors.joining(","));
            object.add(json(field) + ":" + (kind.isList(field) ? "[" + value + "]" : value));
        });
        return object.toString();
    }

    private static String json(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(character -> {
            int escape = ESCAPED.indexOf(character);
            if (escape >= 0) {
                quoted.append('\\').append(ESCAPES.charAt(escape));
            } else if (character < ' ') {
                quoted.append("\\u").append(HexFormat.of().toHexDigits((char) character));
            } else {
                quoted.append((char) character);
            }
        });
        return quoted.append('"').toString();
    }

    /**
     * Parses the output of {@link #encode}, and refuses anything else. Unknown content is refused because it could not
     * be shown to the approver.
     *
     * @throws HsmException DATA_INVALID if the text is too long, not canonical, or has unknown content
     */
    public static ChangeText decode(byte[] text) {
        if (text.length > MAX_LENGTH) {
            throw invalid("it is longer than " + MAX_LENGTH + " bytes");
        }
        ChangeText change;
        try {
            change = read(JsonFields.parse(text, "text"));
        } catch (HsmException e) {
            throw invalid(e.getMessage() + "; if a newer release wrote it, upgrade this command");
        }
        if (!Arrays.equals(change.encode(), text)) {
            throw invalid("it is not in its canonical form");
        }
        if (change.items.stream().map(Item::title).distinct().count() < change.items.size()) {
            throw invalid("it has an item twice");
        }
        return change;
    }

    private static ChangeText read(JsonFields document) {
        long format = document.number(FORMAT_FIELD);
        if (format < 1 || format > FORMAT) {
            throw document.wrong("its version is unknown");
        }
        List<Item> items =
                document.objects("items").stream().map(ChangeText::item).toList();
        document.requireNoMore();
        return new ChangeText(format, items);
    }

    private static Item item(JsonFields object) {
        String word = object.text("kind");
        Kind kind = Arrays.stream(Kind.values())
                .filter(each -> each.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> object.wrong("unknown step \"" + Printable.line(word) + "\""));
        Item item = new Item(kind, object.text("name"), fields(kind, object, "before"), fields(kind, object, "after"));
        object.requireNoMore();
        if (item.name().isEmpty() != (kind == Kind.POLICY)
                || (item.after().isEmpty() && (item.before().isEmpty() || kind == Kind.POLICY || kind == Kind.KEY))) {
            throw object.wrong("unknown step for the " + Printable.line(item.title()));
        }
        return item;
    }

    private static Optional<Fields> fields(Kind kind, JsonFields item, String side) {
        JsonFields object = item.optionalObject(side);
        if (object == null) {
            return Optional.empty();
        }
        Fields fields = Fields.NONE;
        for (String field : kind.fields()) {
            fields = kind.isList(field)
                    ? fields.with(field, object.texts(field))
                    : fields.with(field, Objects.requireNonNullElse(object.optionalText(field), ""));
        }
        object.requireNoMore();
        return Optional.of(fields);
    }

    static HsmException invalid(String why) {
        return Fault.DATA_INVALID.because("the change cannot be shown, so it must not be approved: " + why);
    }
}
