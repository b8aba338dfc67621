// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/**
 * Takes a request to an approver who has no store, and the vote back. Whoever carries the file tries forgeries first.
 * The approver's command must sign none that has been altered, or of which it cannot show everything.
 */
final class ForgedRequests {
    private static final int QUORUM_FIELD = 17;
    private static final int DATA_FIELD = 10;

    /** Changes that no release writes. Each is given its digest in the request. */
    private static final List<String> WRONG_CHANGES = Stream.concat(
                    Stream.of(
                            "{'ferrohsm-change':3,'items':[CLIENT]}",
                            "{'ferrohsm-change':1,'items':[CLIENT],'unknown':1}",
                            "{'ferrohsm-change':1, 'items':[CLIENT]}"),
                    Stream.of(
                                    "CLIENT,CLIENT",
                                    "{'kind':'client','name':'ci'}",
                                    "{'after':{'unknown':'x'},'kind':'client','name':'ci'}",
                                    "{'after':{},'kind':'unknown','name':'ci'}",
                                    "{'after':{},'kind':'client','name':'" + "x".repeat(ChangeText.MAX_LENGTH) + "'}",
                                    "{'after':{'key':'00'},'kind':'approver','name':'eve'}",
                                    "{'after':{'base64':'"
                                            + Base64.getEncoder()
                                                    .encodeToString(WrongPolicies.FULL
                                                            .toString()
                                                            .getBytes(UTF_8))
                                            + "'},'kind':'policy','name':''}")
                            .map(items -> "{'ferrohsm-change':1,'items':[" + items + "]}"))
            .map(text -> text.replace("CLIENT", "{'after':{'allow':['sign']},'kind':'client','name':'ci'}")
                    .replace('\'', '"'))
            .toList();

    private final World world;
    private final Request request;
    private final Path key;

    private ForgedRequests(World world, Request request, String approver) {
        this.world = world;
        this.request = request;
        key = world.newFile("key", Prepared.file(approver + ".key"));
    }

    static Outcome carry(World world, Dice dice) {
        Outcome asked = world.honest.once(
                Account.ROOT,
                switch (dice.word("asks", "change", "files", "files", "policy")) {
                    case "change" -> "apply " + world.newFile("declared", Tasks.declaration(world, dice));
                    case "files" ->
                        "key sign --unique-id "
                                + Tasks.guardedKey(world, dice, key -> key.has(Cka.CKA_SIGN))
                                        .id()
                                + " --files " + world.newFile("file", "version 2");
                    default -> Tasks.policyCommand(world, Policies.next(world.setup.policy, world.token));
                });
        Ballots.Ballot ballot = world.ballots
                .namedIn(asked)
                .filter(found -> asked.isWaiting() && world.ballots.is(found, RequestState.PENDING))
                .orElseThrow(() -> new Impossible("no request waits"));
        String approver = dice.pick("person", world.ballots.honestVoters(ballot));
        ForgedRequests courier = new ForgedRequests(world, ballot.request, approver);
        String exported = courier.export("").orElseThrow(() -> new Impossible("the request is not exported"));
        courier.forgeries(exported, dice).forEach((way, file) -> {
            if (courier.sign(file).isPresent()) {
                world.fail(Check.QUORUM, "an approver signs a forged request", way);
            }
        });
        if (courier.export(" --format 1").isPresent()) {
            world.fail(Check.QUORUM, "a request is exported without what approvers must read", ballot.headline());
        }

        Optional<Path> vote = courier.sign(exported);
        if (vote.isEmpty()) {
            world.fail(Check.PROGRESS, "an approver cannot sign an exported request", ballot.headline());
        }
        vote.ifPresent(signed -> world.ballots.count(ballot, approver));
        return vote.map(file -> world.honest.once(Account.APPLICATION, "approval import " + file))
                .orElse(asked);
    }

    private Optional<String> export(String options) {
        Path file = world.newPath("request");
        return world.honest
                        .once(Account.APPLICATION, "approval export " + request.id() + " --out " + file + options)
                        .isDone()
                ? Optional.of(Folders.text(file))
                : Optional.empty();
    }

    /** The file with the vote, unless the approver's command refuses. */
    private Optional<Path> sign(String file) {
        Path vote = world.newPath("vote");
        Outcome signed = world.node.commandAlone(
                "approval sign " + world.newFile("request", file) + " --key " + key + " --out " + vote + " --yes");
        return Optional.of(vote).filter(any -> signed.isDone());
    }

    private Map<String, String> forgeries(String exported, Dice dice) {
        String[] words = exported.split("\\s+", -1);
        int version = Integer.parseInt(words[1]);
        byte[] content = Base64.getDecoder().decode(words[3]);
        byte[] text = RequestFile.decode(version, content)
                .text()
                .orElseThrow(() -> new Impossible("the request has no text"));
        byte[] genuine = request.encode();

        Map<String, String> forgeries = new TreeMap<>(Map.of(
                "of a later version", file(version, Corruption.withLaterVersion(genuine), text),
                "with an unknown field", file(version, Corruption.withUnknownField(genuine), text),
                "without a quorum",
                        file(
                                version,
                                Corruption.withField(genuine, QUORUM_FIELD, new CborValue.Dictionary(new TreeMap<>())),
                                text),
                "with a damaged text", file(version, genuine, Corruption.of(text, dice)),
                "with other words",
                        file(
                                version,
                                genuine,
                                new String(text, UTF_8)
                                        .replaceFirst("(?s)(.*)(file-|release|ci)", "$1x$2")
                                        .getBytes(UTF_8)),
                "cut off", file(version, Arrays.copyOf(content, genuine.length))));
        if (request.subject().operation() == GovernedOperation.CHANGE) {
            forgeries.put("without its text", file(1, genuine));
            WRONG_CHANGES.forEach(wrong -> forgeries.put(
                    "with the change %.200s".formatted(wrong), about(version, wrong, ChangeText::digestOf)));
        } else if (FileList.isSubjectOf(request)) {
            String list = new String(text, UTF_8);
            Stream.of(list + "unknown\n", list.substring(0, list.indexOf('\n')), list.replaceFirst("\\d", "9"))
                    .forEach(wrong -> forgeries.put("with the list " + wrong, about(version, wrong, FileList::digest)));
        }
        return forgeries;
    }

    /** The request, changed so that it is about another text. */
    private String about(int version, String text, UnaryOperator<byte[]> digest) {
        byte[] bytes = text.getBytes(UTF_8);
        return file(
                version,
                Corruption.withField(request.encode(), DATA_FIELD, new CborValue.Bytes(digest.apply(bytes))),
                bytes);
    }

    private String file(int version, byte[] encoded, byte[] text) {
        return file(
                version,
                ByteBuffer.allocate(Integer.BYTES + encoded.length + text.length)
                        .putInt(encoded.length)
                        .put(encoded)
                        .put(text)
                        .array());
    }

    private String file(int version, byte[] content) {
        return "ferrohsm-approval-request %d %s\n%s\n"
                .formatted(version, request.id(), Base64.getEncoder().encodeToString(content));
    }
}
