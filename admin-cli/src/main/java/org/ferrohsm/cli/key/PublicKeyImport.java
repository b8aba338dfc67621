// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.crypto.mechanism.family.PublicKeyFile;

/** Stores somebody else's public key, to wrap keys for it or to verify its signatures. */
record PublicKeyImport(Invocation invocation, Hsm hsm, Token token, Session session) {
    /** {@code more} has the attributes that the options ask for. */
    void store(byte[] publicKeyInfo, String label, Set<KeyUsage> wanted, Template more) {
        Template value = PublicKeyFile.template(publicKeyInfo);
        KeyType type = KeyType.ofFamily(
                Objects.requireNonNull(value.get(Cka.CKA_KEY_TYPE)).asLong());
        // The clouds' keys for imports are RSA keys.
        Set<KeyUsage> uses = type.usesFor(wanted.isEmpty() && type == KeyType.RSA ? Set.of(KeyUsage.UNWRAP) : wanted);
        Template.Builder key = value.toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_PRIVATE, false)
                .put(Cka.CKA_LABEL, label);
        if (more.get(Cka.CKA_ID) == null) {
            key.put(Cka.CKA_ID, session.random(8));
        }
        more.types().forEach(attribute -> key.put(attribute, Objects.requireNonNull(more.get(attribute))));
        KeyUsage.permitPair(uses, Template.builder(), key);
        NamedKey named = hsm.admin().named().read(session.handle(), label);
        boolean isNew = named.versions().isEmpty() && named.loose().isEmpty();
        if (isNew) {
            hsm.admin().keys().importObjects(session.handle(), List.of(key.build()));
        }
        StoredKey stored = hsm.admin().named().read(session.handle(), label).loose().stream()
                .filter(part -> part.objectClass() == Cko.CKO_PUBLIC_KEY && !part.hidden())
                .map(part -> StoredKey.read(session, part.handle()))
                .filter(each -> Arrays.equals(each.publicKeyInfo(), publicKeyInfo))
                .filter(each -> isNew || has(each, key.build(), more))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED,
                        "the label " + PlainText.quoted(label)
                                + " is in use for another key, or for this one with other options:"
                                + " choose another with --label"));
        report(stored, isNew);
    }

    private static boolean has(StoredKey stored, Template wanted, Template more) {
        return StoredKey.of(wanted).usage().equals(stored.usage())
                && more.types().stream()
                        .allMatch(type -> Objects.equals(
                                more.get(type), stored.attributes().get(type)));
    }

    private void report(StoredKey key, boolean isNew) {
        String fingerprint = KeyWording.fingerprint(key.publicKeyInfo());
        List<String> lines = new ArrayList<>(List.of(
                (isNew ? "Imported " : "The token already has ") + key.described()
                        + (key.usage().isEmpty() ? "" : ". It can " + String.join(" and ", key.usage())) + ".",
                "Its SHA-256 is " + fingerprint + "."));
        if (key.flag(Cka.CKA_WRAP) && !key.flag(Cka.CKA_TRUSTED)) {
            lines.add("Before it wraps a key, the security officer must compare that with its owner's, and run "
                    + ShellCommand.of("ferrohsm key trust").option("--label", key.label()) + ".");
        }
        Map<String, Object> fields = key.fields();
        fields.put("sha256", fingerprint);
        fields.put("token", token.info().serial());
        invocation.output().statement(lines, fields);
    }
}
