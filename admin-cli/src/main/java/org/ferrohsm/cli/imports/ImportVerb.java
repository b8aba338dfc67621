// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LimitNotes;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What all imports share: every object is tried out first, what the token already has is left out, and one report lists them. */
abstract class ImportVerb extends Verb {
    static final String SHARED_LABEL = "another key has this label too: `ferrohsm key repair` gives each its own";

    /** The token to import into. {@code create} is called if there is no {@code existing} session and the import goes ahead. {@code choice} selects it with {@code --token}. */
    record Destination(
            String label, String choice, String profile, Optional<Session> existing, Supplier<Session> create) {
        static Destination of(Hsm hsm, Token token, Session session) {
            return new Destination(
                    "trial",
                    token.info().serial(),
                    hsm.admin().tokens().profile(token.slot()),
                    Optional.of(session),
                    () -> session);
        }
    }

    @Mixin
    PinOption user = new PinOption();

    @Option(names = "--token", paramLabel = "TOKEN", description = "the existing token to import into")
    @Nullable
    String token;

    @Option(names = "--dry-run", description = "only report what would be imported")
    boolean dryRun;

    @Option(names = "--partial", description = "import the other objects even if some are refused")
    boolean partial;

    ImportVerb(Invocation invocation) {
        super(invocation);
    }

    final SecretBytes userPin() {
        return invocation.pins().current(user.pin, "user PIN", "--pin");
    }

    /** Whether keys keep their labels even if other keys have them. Otherwise they become those keys' next versions. */
    boolean keepsLabels() {
        return true;
    }

    /** Imports into the token that {@code --token} names, or into the only one. */
    final ExitCode intoExisting(List<SourceObject> source) {
        try (Hsm hsm = invocation.open();
                SecretBytes userPin = userPin()) {
            Token target = TokenOption.choose(hsm, token);
            Session session = hsm.login(target, Cku.CKU_USER, userPin);
            return copy(hsm, source, Destination.of(hsm, target, session));
        }
    }

    final ExitCode copy(Hsm hsm, List<SourceObject> source, Destination destination) {
        List<ObjectImport> objects = tryOut(source, destination);
        refuseWrongHalves(objects);
        Optional<NamedImports> named = destination.existing.map(
                target -> new NamedImports(hsm.admin().named(), target, objects, keepsLabels()));
        List<ObjectImport> plain = objects.stream()
                .filter(object -> object.isReady()
                        && named.filter(changes -> changes.covers(object)).isEmpty())
                .toList();
        noteSharedLabels(plain);
        boolean blocked = !partial && objects.stream().anyMatch(ObjectImport::isRefused);
        if (dryRun || blocked) {
            named.ifPresent(NamedImports::describe);
        } else {
            KeyOperations keys = hsm.admin().keys();
            Session target = destination.existing.orElseGet(destination.create);
            store(plain, keys, target);
            named.ifPresent(changes -> changes.apply(keys));
            awaitSaved(keys, target);
        }
        if (objects.stream()
                .anyMatch(object -> !new Restrictions(object.tried()).tags().isEmpty())) {
            destination.existing.ifPresent(target -> UnknownNames.checkTags(invocation, hsm, target));
        }
        return report(objects, blocked, destination);
    }

    /** Also for the keys that an earlier run has stored, because the report says that the source can go. */
    private static void awaitSaved(KeyOperations keys, Session target) {
        try {
            keys.awaitSaved(target.handle());
        } catch (HsmException e) {
            throw e.withPrefix("keep the source: ");
        }
    }

    /** Returns how many keys can do less than their attributes allow. */
    private int noteLimits(List<ObjectImport> objects, Destination destination) {
        LimitNotes limits = new LimitNotes(destination.profile, destination.choice, Machine.clock());
        Set<AttributeValue> open = objects.stream()
                .filter(object -> object.isA(Cko.CKO_PRIVATE_KEY) && LimitNotes.opens(object.tried()))
                .map(object -> object.get(Cka.CKA_PUBLIC_KEY_INFO))
                .collect(Collectors.toSet());
        int limited = 0;
        for (ObjectImport object : objects) {
            if (object.isKept()) {
                List<String> notes = limits.of(object.tried(), open.contains(object.get(Cka.CKA_PUBLIC_KEY_INFO)));
                notes.forEach(object::note);
                limited += notes.isEmpty() ? 0 : 1;
            }
        }
        return limited;
    }

    /**
     * Refuses a public key that has the label and id of a private key, if neither has its other half. The private key may be
     * damaged, or the public key left over from an earlier one, so {@code --partial} still imports the private key.
     */
    private static void refuseWrongHalves(List<ObjectImport> objects) {
        Map<List<AttributeValue>, List<ObjectImport>> alone = objects.stream()
                .filter(object ->
                        object.isReady() && (object.isA(Cko.CKO_PRIVATE_KEY) || object.isA(Cko.CKO_PUBLIC_KEY)))
                .collect(Collectors.groupingBy(object -> object.get(Cka.CKA_PUBLIC_KEY_INFO)))
                .values()
                .stream()
                .filter(halves -> halves.size() == 1)
                .map(halves -> halves.get(0))
                .filter(half -> half.get(Cka.CKA_ID).length() > 0)
                .collect(Collectors.groupingBy(half -> List.of(half.get(Cka.CKA_LABEL), half.get(Cka.CKA_ID))));
        alone.values().stream()
                .filter(named -> named.stream().anyMatch(ObjectImport::holdsSecret))
                .flatMap(List::stream)
                .filter(ObjectImport::isPart)
                .forEach(half ->
                        half.refuse("the private key with this label and id does not match it, and may be damaged"));
    }

    /** A damaged private key has another public key, so that neither it nor its certificate finds the other. */
    private static boolean mayHaveDamagedKey(List<ObjectImport> objects) {
        Set<AttributeValue> keys = publicKeys(objects, Cko.CKO_PRIVATE_KEY);
        Set<AttributeValue> certified = publicKeys(objects, Cko.CKO_CERTIFICATE);
        return !certified.containsAll(keys)
                && !(keys.containsAll(certified) && keys.containsAll(publicKeys(objects, Cko.CKO_PUBLIC_KEY)));
    }

    private static Set<AttributeValue> publicKeys(List<ObjectImport> objects, long objectClass) {
        return objects.stream()
                .filter(object -> object.isA(objectClass))
                .flatMap(object -> object.publicKey().stream())
                .collect(Collectors.toSet());
    }

    private static void noteSharedLabels(List<ObjectImport> objects) {
        objects.stream()
                .filter(object -> object.holdsSecret() && !object.label().isEmpty())
                .collect(Collectors.groupingBy(ObjectImport::label))
                .values()
                .stream()
                .filter(keys -> keys.size() > 1)
                .forEach(keys -> keys.forEach(key -> key.note(SHARED_LABEL)));
    }

    private List<ObjectImport> tryOut(List<SourceObject> source, Destination destination) {
        try (TrialToken trial = new TrialToken(destination.label, destination.profile)) {
            return source.stream()
                    .map(object -> new ObjectImport(object, trial))
                    .toList();
        }
    }

    /** Tries the refused objects in a compat token, so that it is advised only if it takes some. */
    private static String compatAdvice(List<ObjectImport> objects, Destination destination) {
        String compat = Profile.COMPAT.toString();
        if (destination.profile.equals(compat)) {
            return "";
        }
        try (TrialToken trial = new TrialToken(destination.label, compat)) {
            long taken =
                    objects.stream().filter(object -> object.wouldFit(trial)).count();
            return taken == 0 ? "" : " A token with the profile compat would take " + taken + " of them.";
        }
    }

    private void store(List<ObjectImport> objects, KeyOperations keys, Session target) {
        try (ProgressBar bar = new ProgressBar(invocation, "objects")) {
            for (int from = 0; from < objects.size(); from += KeyOperations.MAX_IMPORTED) {
                int to = Math.min(objects.size(), from + KeyOperations.MAX_IMPORTED);
                ObjectImport.storeAll(objects.subList(from, to), keys, target);
                bar.at(to, objects.size());
            }
        }
    }

    private ExitCode report(List<ObjectImport> objects, boolean blocked, Destination destination) {
        int limited = noteLimits(objects, destination);
        invocation
                .output()
                .table(
                        ObjectImport.COLUMNS,
                        objects.stream()
                                .map(ObjectImport::row)
                                .sorted(Comparator.comparing(row -> row.get("label") + " " + row.get("class")))
                                .toList());
        invocation.out().flush();
        boolean refused = objects.stream().anyMatch(ObjectImport::isRefused);
        if (limited > 0) {
            invocation.remark("The token's profile limits " + Plural.of(limited, "key")
                    + ": see the notes, and try every use before you delete the source.");
        }
        if (blocked) {
            invocation.remark("Nothing was imported. Add --partial to leave the refused objects behind."
                    + compatAdvice(objects, destination));
        } else if (dryRun) {
            invocation.remark("This was a dry run: nothing was imported.");
        } else if (refused) {
            invocation.remark("Keep the source: it has objects that were not imported.");
        } else if (mayHaveDamagedKey(objects)) {
            invocation.remark("Keep the source until you have tried every key. It has a certificate or a public key"
                    + " without its private key, and a private key without a certificate, which may be damaged.");
        } else if (invocation.settings().dropIn().isPresent()) {
            invocation.remark("Keep the source: the drop-in's store is only for tests.");
        } else {
            invocation.remark("The source still has the keys: delete them there once your programs work.");
        }
        return refused ? ExitCode.REFUSED : ExitCode.OK;
    }
}
