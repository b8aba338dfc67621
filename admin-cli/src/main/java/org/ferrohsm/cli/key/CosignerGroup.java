// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.CosignerOperations.GroupOrder;
import org.ferrohsm.core.admin.CosignerOperations.Purpose;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.threshold.Card;
import org.ferrohsm.core.threshold.Group;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cosigner group}. */
@Command(
        name = "group",
        description = {
            "on the front: writes a group file, which says who gets shares of which key",
            "Nothing changes until every co-signer has joined it, and `key share` is run."
        })
public final class CosignerGroup extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(
            paramLabel = "CARD",
            arity = "0..*",
            description = "the cards of the 2 to 7 members; with --after, none keeps the members")
    List<Path> cards = new ArrayList<>();

    @Option(names = "--label", paramLabel = "LABEL", description = "the name of the new key, or of the key to rotate")
    @Nullable
    String label;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "ed25519, the only type that can be generated in shares")
    @Nullable
    String type;

    @Option(names = "--tags", paramLabel = "TAGS", description = "policy tags for a new key, separated by commas")
    @Nullable
    String tags;

    @Option(names = "--threshold", paramLabel = "NUMBER", description = "how many members sign together, at least 2")
    @Nullable
    Long threshold;

    @Option(names = "--split", paramLabel = "LABEL", description = "shares this RSA key, whose certificates stay valid")
    @Nullable
    String split;

    @Option(
            names = "--after",
            paramLabel = "FILE|LABEL",
            description =
                    "deals new shares of this key, to refresh, repair or replace members. On another token than the file's front, it replaces the front")
    @Nullable
    String after;

    @Option(names = "--rotate", description = "generates the next version of the Ed25519 key with that label")
    boolean rotate;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "the new group file")
    Path out = Path.of("");

    CosignerGroup(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<byte[]> members = members();
        Optional<GroupOrder> first = after == null ? Optional.of(first(members)) : Optional.empty();
        OutputFile.requireWritable(out);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            Optional<Group> previous = Optional.ofNullable(after).map(name -> previous(hsm, session, name));
            GroupOrder order = first.orElseGet(() -> next(members, previous.orElseThrow()));
            Group group = Group.decode(hsm.admin().cosigners().group(session.handle(), order));
            // These are the key's own, and may only be repeated.
            if ((label != null && !label.equals(group.label()))
                    || (type != null && !type.equals(group.publicKey().type()))
                    || (tags != null && !Group.sorted(tags).equals(group.tags()))
                    || (threshold != null && threshold != group.threshold())) {
                throw usage("the key keeps its label, type, tags and threshold: leave out the option that differs");
            }
            OutputFile.write(out, false, writer -> writer.write(group.text()));
            Map<String, Object> fields = Groups.fields(group);
            fields.put("file", out.toString());
            List<String> lines = new ArrayList<>(List.of("Wrote " + out + ", to " + group.inWords() + "."));
            previous.filter(old -> !old.front().equals(group.front()))
                    .ifPresent(old -> lines.addAll(takeOver(old, group)));
            lines.add(
                    "Send it to each co-signer's SO, who compares that fingerprint with the others and runs `ferrohsm cosigner join`.");
            invocation.output().statement(lines, fields);
        }
        return ExitCode.OK;
    }

    private static List<String> takeOver(Group old, Group group) {
        String front = "It names this token, " + group.front() + ", as the NEW front in place of " + old.front()
                + ". Tell the co-signers' operators this id.";
        return old.frontKey().isPresent()
                ? List.of(front)
                : List.of(
                        front,
                        "The old file has neither the key's version number nor its CKA_ID, so check those with `ferrohsm cosigner show`.");
    }

    private static Group previous(Hsm hsm, Session session, String name) {
        return Files.exists(Path.of(name))
                ? Groups.read(Path.of(name))
                : Groups.named(hsm, session, name)
                        .orElseThrow(
                                () -> usage(
                                        "there is no file " + PlainText.quoted(name)
                                                + ", and no shared key with that label: `ferrohsm cosigner export` on a co-signer writes the file again"));
    }

    /** The label and the tags only count on a new front, for shares that have got others since the previous file. */
    private GroupOrder next(List<byte[]> members, Group previous) {
        return new GroupOrder(
                Purpose.AFTER,
                Objects.toString(label, previous.label()),
                Objects.toString(tags, previous.tags()),
                0,
                members,
                Optional.of(previous.encode()));
    }

    private List<byte[]> members() {
        if (Stream.of(split != null, after != null, rotate)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw usage("use only one of --split, --after and --rotate");
        }
        if (cards.isEmpty() && after == null) {
            throw usage("name the members' cards");
        }
        if (label != null) {
            Unreadable.refuse(label, "--label");
        }
        return cards.stream()
                .map(file -> Card.read(TextFile.ascii(file), file.toString()).encode())
                .toList();
    }

    private GroupOrder first(List<byte[]> members) {
        if (threshold == null) {
            throw usage("say how many members must sign: --threshold 2");
        }
        if (split != null) {
            return new GroupOrder(Purpose.SPLIT, split, "", threshold, members, Optional.empty());
        }
        if (label == null) {
            throw usage("name the key: --label LABEL");
        }
        if (type != null
                && KeySpec.find(type)
                        .filter(spec -> spec.type() == KeyType.ED25519)
                        .isEmpty()) {
            throw usage("only ed25519 keys can be generated in shares. For RSA, generate the key and use --split");
        }
        return new GroupOrder(
                rotate ? Purpose.ROTATE : Purpose.NEW,
                label,
                Objects.toString(tags, ""),
                threshold,
                members,
                Optional.empty());
    }

    private static CliException usage(String why) {
        return new CliException(ExitCode.USAGE, why);
    }
}
