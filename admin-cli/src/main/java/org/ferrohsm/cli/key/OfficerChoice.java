// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.input.KeyId;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which object the security officer means; private ones can be named too. */
final class OfficerChoice {
    @Option(names = "--label", paramLabel = "LABEL", description = "the key with this label")
    @Nullable
    String label;

    @Option(names = "--id", paramLabel = "HEX", description = "the key with this CKA_ID, in hexadecimal")
    @Nullable
    String id;

    @Option(
            names = "--unique-id",
            paramLabel = "UUID",
            description = "the key with this CKA_UNIQUE_ID, as `ferrohsm key show` prints it")
    @Nullable
    String uniqueId;

    /** The one object of these classes that fits; of several the one that everybody can see. */
    StoredKey one(Hsm hsm, Session session, long... classes) {
        if (label == null && id == null && uniqueId == null) {
            throw new CliException(
                    ExitCode.USAGE, "choose a key with --label, --id or --unique-id; `ferrohsm key show` prints them");
        }
        List<StoredKey> found = new ArrayList<>();
        for (long objectClass : classes) {
            hsm.admin()
                    .keys()
                    .find(session.handle(), template(objectClass))
                    .forEach(key -> found.add(StoredKey.of(key)));
        }
        List<StoredKey> open = found.stream().filter(key -> !key.isPrivate()).toList();
        List<StoredKey> fitting = open.isEmpty() ? found : open;
        if (fitting.isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, "the token has no such key");
        }
        if (fitting.size() > 1) {
            throw new CliException(
                    ExitCode.AMBIGUOUS,
                    "more than one key matches; choose one with --unique-id: "
                            + fitting.stream()
                                    .map(key -> key.described() + ", unique id " + key.uniqueId())
                                    .collect(Collectors.joining("; ")));
        }
        return fitting.get(0);
    }

    private Template template(long objectClass) {
        Template.Builder template = Template.builder().put(Cka.CKA_CLASS, objectClass);
        if (label != null) {
            template.put(Cka.CKA_LABEL, label);
        }
        if (id != null) {
            template.put(Cka.CKA_ID, KeyId.parse(id));
        }
        if (uniqueId != null) {
            template.put(Cka.CKA_UNIQUE_ID, uniqueId);
        }
        return template.build();
    }
}
