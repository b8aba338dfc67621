// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a person who joins. */
final class Newcomer {
    @Option(names = "--group", split = ",", paramLabel = "GROUP", description = "the groups that the person belongs to")
    List<String> groups = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "RIGHT",
            description = "what the person can do on the pages: audit, monitor, suspend")
    List<String> allow = new ArrayList<>();

    @Option(
            names = "--account",
            split = ",",
            paramLabel = "USER",
            description =
                    "the person's accounts, whose requests they cannot approve. One at a forge is github:NAME or gitlab:NAME")
    List<String> accounts = new ArrayList<>();

    @Option(
            names = "--public",
            paramLabel = "FILE",
            description =
                    "the FILE.pub that `approver keygen` wrote, or a passkey file (default: the person gets an invitation)")
    @Nullable
    Path publicKey;

    static List<PersonKey> keysOf(String person, TaskVerb.Target target) {
        return target
                .hsm()
                .admin()
                .people()
                .keys(target.hsm().session(target.token()).handle())
                .stream()
                .filter(key -> key.person().equals(person))
                .toList();
    }

    /** The person with the roles of the options, and the groups and rights of these keys. Empty if that gives none. */
    Optional<Declaration> declare(String name, List<PersonKey> model, TaskVerb.Target target, Invocation invocation) {
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        ObjectNode person = content.putObject("people").putObject(name);
        put(person, "groups", Stream.concat(groups.stream(), model.stream().flatMap(key -> key.groups().stream())));
        put(person, "allow", Stream.concat(allow.stream(), model.stream().flatMap(key -> key.allow().stream())));
        if (person.isEmpty()) {
            return Optional.empty();
        }
        put(person, "accounts", accounts.stream().map(Account::ofPerson));
        List<Attachment> attachments = new ArrayList<>();
        if (publicKey != null) {
            person.putObject("keys").put(name, publicKey.toString());
            attachments.add(new Attachment("file:" + publicKey, TextFile.bytes(publicKey)));
        }
        return Optional.of(target.declaration(content, attachments, invocation));
    }

    private static void put(ObjectNode person, String field, Stream<String> words) {
        words.distinct().forEach(word -> person.withArrayProperty(field).add(word));
    }
}
