// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.ferrohsm.cli.input.KeyId;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which keys. */
public class KeyChoice {
    private static final long[] CLASSES = {Cko.CKO_PRIVATE_KEY, Cko.CKO_PUBLIC_KEY, Cko.CKO_SECRET_KEY};

    @Option(names = "--label", paramLabel = "LABEL", description = "keys with this label")
    @Nullable
    String label;

    @Option(names = "--id", paramLabel = "HEX", description = "keys with this CKA_ID, in hexadecimal")
    @Nullable
    String id;

    @Option(
            names = "--unique-id",
            paramLabel = "UUID",
            description = "the key with this CKA_UNIQUE_ID, if several have the same label and id")
    @Nullable
    String uniqueId;

    /** Where keys are looked for: ARCHIVED, TRASHED, or any other state for the keys that programs see. */
    private List<KeyState> places = List.of(KeyState.ACTIVE);

    public final KeyChoice among(KeyState... states) {
        places = List.of(states);
        return this;
    }

    /** The stored keys that fit and that the session may see: private and secret ones first, then by label. */
    public final List<StoredKey> all(Session session) {
        return all(session, CLASSES);
    }

    public final List<StoredKey> all(Session session, long... classes) {
        List<StoredKey> keys = new ArrayList<>();
        for (long keyClass : classes) {
            for (KeyState place : places) {
                for (long handle : session.search(template(keyClass, place))) {
                    keys.add(StoredKey.read(session, handle));
                }
            }
        }
        keys.sort(Comparator.comparing(StoredKey::label).thenComparing(StoredKey::id));
        return keys;
    }

    /** The one key, or the two halves of the one pair, that fits. */
    public final List<StoredKey> one(Session session) {
        return one(session, CLASSES);
    }

    /** The half of the one pair, or the one secret key, that fits and is of one of these classes. */
    public final StoredKey half(Session session, Long... classes) {
        return one(session).stream()
                .filter(half -> List.of(classes).contains(half.keyClass()))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "the token has only the other half of this key pair; `ferrohsm key list` shows what it has"));
    }

    /** The one certificate that fits. */
    public final List<StoredKey> oneCertificate(Session session) {
        return one(session, Cko.CKO_CERTIFICATE);
    }

    private List<StoredKey> one(Session session, long... classes) {
        if (label == null && id == null && uniqueId == null) {
            throw new CliException(ExitCode.USAGE, "choose a key with --label or --id; `ferrohsm key list` shows them");
        }
        List<StoredKey> keys = all(session, classes);
        if (keys.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    places.get(0).isHidden()
                            ? "no such key is " + places.get(0) + "; see `ferrohsm key list --state " + places.get(0)
                                    + "`"
                            : "the token has no such key; `ferrohsm key list` shows its keys");
        }
        if (!isOne(keys)) {
            throw new CliException(
                    ExitCode.AMBIGUOUS, "more than one key matches; choose one with " + difference(keys));
        }
        return keys;
    }

    /** The option that tells these keys apart, and what they have for it. */
    private static String difference(List<StoredKey> keys) {
        return haveOneName(keys)
                ? "--unique-id: "
                        + keys.stream()
                                .map(key -> key.described() + ", unique id " + key.uniqueId())
                                .collect(Collectors.joining("; "))
                : "--id (and --label): "
                        + keys.stream().map(StoredKey::described).collect(Collectors.joining("; "));
    }

    private static boolean haveOneName(List<StoredKey> keys) {
        return keys.stream().map(key -> key.id() + " " + key.label()).distinct().count() == 1;
    }

    /** A pair has one id and label, and one key of each class. */
    private static boolean isOne(List<StoredKey> keys) {
        return haveOneName(keys)
                && keys.stream().map(StoredKey::keyClass).distinct().count() == keys.size();
    }

    private Template template(long keyClass, KeyState place) {
        Template.Builder template =
                Template.builder().put(Cka.CKA_CLASS, keyClass).put(Cka.CKA_TOKEN, true);
        if (label != null) {
            template.put(Cka.CKA_LABEL, label);
        }
        if (id != null) {
            template.put(Cka.CKA_ID, KeyId.parse(id));
        }
        if (uniqueId != null) {
            template.put(Cka.CKA_UNIQUE_ID, uniqueId);
        }
        if (place.isHidden()) {
            template.put(KeyStatus.HIDDEN, place.toString());
        }
        return template.build();
    }
}
