// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.AuthorityOperations.ListInfo;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Outcome;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code key rotate}. */
@Command(name = "rotate", description = "replaces a key with a new version, and retires the old one as NAME@NUMBER")
public final class KeyRotate extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(paramLabel = "NAME", description = "the key's label")
    String label = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "why, for the audit log")
    String reason = "";

    @Mixin
    Confirmation confirmation = new Confirmation();

    KeyRotate(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            KeyChanges changes = new KeyChanges(invocation, hsm, session);
            NamedChange change = NamedChange.rotate(label).because(reason);
            Plan plan = changes.plan(change);
            confirm(
                    changes,
                    plan,
                    lastList(hsm, session, changes, plan).or(() -> lastSignature(hsm, session, changes, plan)));
            Outcome outcome = changes.apply(change, plan);
            StoredKey made =
                    StoredKey.read(session, outcome.version().orElseThrow().handle());
            List<StoredKey> replaced = changed(changes, outcome.plan(), label::equals);
            List<StoredKey> copies = changed(changes, outcome.plan(), name -> !name.equals(label));
            List<String> lines = new ArrayList<>(List.of("Created " + made.described() + "."));
            replaced.forEach(key ->
                    lines.add("The old key is now " + PlainText.quoted(key.label()) + ", and " + key.state() + "."));
            copies.forEach(key -> lines.add("Its copy " + PlainText.quoted(key.label()) + " is " + key.state()
                    + " too, and has no successor."));
            if (outcome.key().versions().stream()
                    .anyMatch(version -> version.certificate().isPresent())) {
                lines.add("The new key has no certificate yet, so it cannot serve TLS: use `ferrohsm cert request`,"
                        + " `cert sign --for` or `cert self-sign`.");
            }
            Map<String, Object> fields = made.fields();
            fields.put("replaced", replaced.stream().map(StoredKey::fields).toList());
            fields.put("copies", copies.stream().map(StoredKey::fields).toList());
            changes.report(outcome.plan(), lines, fields);
        }
        return ExitCode.OK;
    }

    /** A warning if the rotation retires a CA's key whose certificates or list are still valid. */
    private Optional<String> lastList(Hsm hsm, Session session, KeyChanges changes, Plan plan) {
        try {
            long now = Machine.clock().millis();
            return changed(changes, plan, label::equals).stream()
                    .filter(key -> key.keyClass() == Cko.CKO_PRIVATE_KEY && key.publicKeyInfo().length > 0)
                    .map(key -> hsm.admin().authorities().status(session.handle(), key.uuid()))
                    .map(ca -> Math.max(
                            ca.validUntil(), ca.list().map(ListInfo::nextUpdate).orElse(0L)))
                    .filter(end -> end > now)
                    .max(Long::compare)
                    .map(end ->
                            "Warning: this is a CA's key, and its certificates or its revocation list are valid until "
                                    + Instant.ofEpochMilli(end)
                                    + ". A retired key cannot sign a list, so none of them can be revoked afterwards, and verifiers that"
                                    + " check will refuse them all once the last list expires. To keep the old version able to sign,"
                                    + " add the new one with `ferrohsm key generate` instead.");
        } catch (HsmException e) {
            // A network client cannot read these records.
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A warning if the rotation retires an OpenPGP key. It comes before the request, which would otherwise be the first to say so. */
    private Optional<String> lastSignature(Hsm hsm, Session session, KeyChanges changes, Plan plan) {
        return changed(changes, plan, label::equals).stream()
                .filter(key -> key.state().equals("active")
                        && key.known().filter(OpenPgpKey::supports).isPresent())
                .flatMap(key -> hsm.admin().named().openPgpCertificate(session.handle(), key.uuid()).stream())
                .map(text -> OpenPgpCertificate.read(text.getBytes(US_ASCII)))
                .filter(certificate -> !certificate.isRevoked(certificate.key()))
                .findFirst()
                .map(certificate -> "Warning: this key belongs to the OpenPGP key "
                        + certificate.key().fingerprint()
                        + ", and never signs files again once it is retired. To sign with it until users have its successor,"
                        + " add the new version with `ferrohsm key generate` instead.");
    }

    private void confirm(KeyChanges changes, Plan plan, Optional<String> warning) {
        warning.ifPresent(invocation::remark);
        if (changed(changes, plan, label::equals).stream().anyMatch(key -> key.flag(Cka.CKA_DERIVE))) {
            confirmation.require(
                    invocation.terminal(),
                    plan.text() + ". A retired key cannot derive the keys that old data may need");
        } else if (confirmation.wouldAsk(invocation.terminal())
                && (warning.isPresent()
                        || !changed(changes, plan, name -> !name.equals(label)).isEmpty())) {
            confirmation.require(invocation.terminal(), plan.text());
        }
    }

    /** The private and secret keys with these names that the rotation retires or relabels. */
    private static List<StoredKey> changed(KeyChanges changes, Plan plan, Predicate<String> names) {
        Map<UUID, StoredKey> keys = new LinkedHashMap<>();
        plan.effects().stream()
                .filter(effect -> effect.action() != Action.ADD && effect.number() > 0 && names.test(effect.name()))
                .flatMap(effect -> changes.keysOf(effect).stream().limit(1))
                .forEach(key -> keys.putIfAbsent(key.uuid(), key));
        return List.copyOf(keys.values());
    }
}
