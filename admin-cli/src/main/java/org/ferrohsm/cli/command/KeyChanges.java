// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Effect;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Outcome;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Changes to named keys. The token says what a change does, and the question and the answer repeat its words. */
public final class KeyChanges {
    private final Invocation invocation;
    private final NamedKeyOperations named;
    private final Session session;

    public KeyChanges(Invocation invocation, Hsm hsm, Session session) {
        this.invocation = invocation;
        this.named = hsm.admin().named();
        this.session = session;
    }

    public Plan plan(NamedChange change) {
        try {
            return named.plan(session.handle(), change);
        } catch (HsmException e) {
            // A change without key material has no template that could be incomplete.
            if (e.fault() == Fault.TEMPLATE_INCOMPLETE && change.material().isEmpty()) {
                throw new CliException(ExitCode.AMBIGUOUS, String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    /** Does what was planned, or nothing if the key has changed since. */
    public Outcome apply(NamedChange change, Plan plan) {
        return named.apply(session.handle(), change, plan.digest());
    }

    public Outcome apply(NamedChange change) {
        return apply(change, plan(change));
    }

    /** Adds a version. If that takes the label from another key, it asks first or, in a script, warns. */
    public Outcome add(NamedChange change, Confirmation confirmation) {
        Plan plan = plan(change);
        String name = change.target().label();
        Optional<Version> inUse = plan.has(Action.ADD)
                ? named.read(session.handle(), name).versions().stream()
                        .filter(version ->
                                !version.isHidden() && version.label().equals(name))
                        .findFirst()
                : Optional.empty();
        if (inUse.isEmpty()) {
            return apply(change, plan);
        }
        String advice = advice(inUse.get());
        if (confirmation.wouldAsk(invocation.terminal())) {
            invocation.remark("The label " + PlainText.quoted(name) + " is in use. " + advice);
            confirmation.require(invocation.terminal(), plan.text());
            return apply(change, plan);
        }
        Outcome outcome = apply(change, plan);
        invocation.remark("Warning: the label " + PlainText.quoted(name)
                + " was in use, and programs that look for it now get the new key. " + advice);
        return outcome;
    }

    /** A rotation would leave a server without a certified key until the new certificate is there. */
    private static String advice(Version old) {
        return old.certificate().isPresent() && old.state().equals("active")
                ? "The old key stays active as " + PlainText.quoted(old.label() + "@" + old.number())
                        + ": retire it with `ferrohsm key retire` once programs use the new key and its certificate."
                : "To replace a key and retire the old one, use `ferrohsm key rotate`.";
    }

    /** The keys that an effect concerns, as they are now: the private or secret one first. */
    public List<StoredKey> keysOf(Effect effect) {
        if (effect.id().isEmpty()) {
            return List.of();
        }
        NamedKey key = named.readOf(session.handle(), effect.id().get());
        Map<UUID, Long> handles = new HashMap<>();
        for (Version version : key.versions()) {
            handles.put(version.id(), version.handle());
            version.publicKey().ifPresent(part -> handles.put(part.id(), part.handle()));
        }
        key.loose().forEach(part -> handles.put(part.id(), part.handle()));
        return Stream.concat(effect.id().stream(), effect.parts().stream())
                .distinct()
                .flatMap(id -> Stream.ofNullable(handles.get(id)))
                .map(handle -> StoredKey.read(session, handle))
                .toList();
    }

    /** All that is wrong with a name, also under the policy. That takes more than a listing of keys can afford. */
    public static List<String> clashes(Hsm hsm, Session session, NamedKey key) {
        Stream<UUID> objects = Stream.concat(
                key.versions().stream().map(Version::id), key.loose().stream().map(Part::id));
        return Stream.concat(
                        key.clashes().stream(),
                        objects.limit(1).flatMap(id -> hsm.admin().named().inspect(session.handle(), id).stream()))
                .toList();
    }

    /** Says what was done, followed by {@code more}. */
    public void report(Plan done, List<String> more, Map<String, Object> fields) {
        List<String> lines = new ArrayList<>(List.of(done(done)));
        lines.addAll(more);
        invocation.output().statement(lines, withEffects(done, fields));
    }

    public static String done(Plan plan) {
        return plan.effects().isEmpty() ? "There was nothing to change." : "Done: " + plan.text() + ".";
    }

    /** A verb's own fields, and the two that every change has. */
    public static Map<String, Object> withEffects(Plan plan, Map<String, Object> fields) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        all.put("change", plan.text());
        all.put("effects", plan.effects().stream().map(KeyChanges::fields).toList());
        return all;
    }

    private static Map<String, Object> fields(Effect effect) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("action", effect.action().name().toLowerCase(Locale.ROOT));
        fields.put("name", effect.name());
        if (effect.number() > 0) {
            fields.put("version", effect.number());
        }
        return fields;
    }
}
