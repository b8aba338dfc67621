// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.CertificateChains;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.cli.source.SourceObject.Result;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;

/**
 * The objects that cannot simply be created, because the token has their label or their key, or may get it from another import
 * of the same file. Each becomes a change to that named key, or is left out with the reason.
 */
final class NamedImports {
    /** {@code text} says what the token would do; it is empty for a label that is free. */
    private record Change(NamedChange change, List<ObjectImport> objects, String text) {}

    /** What a private key shares with its public key and its certificates. */
    private record Pair(AttributeValue id, AttributeValue publicKey) {}

    private final NamedKeyOperations named;
    private final Session token;
    private final PresentObjects present;
    private final Map<ObjectImport, X509Certificate> certificates = new LinkedHashMap<>();
    private final CertificateChains chains;
    private final List<Change> changes = new ArrayList<>();
    private final Set<ObjectImport> covered = new HashSet<>();

    /** With {@code keepsLabels}, a key whose label is in use is stored beside the other one, as the source token would have it. */
    NamedImports(NamedKeyOperations named, Session token, List<ObjectImport> objects, boolean keepsLabels) {
        this.named = named;
        this.token = token;
        this.present = new PresentObjects(named, token);
        objects.stream()
                .filter(each -> each.isReady() && each.isA(Cko.CKO_CERTIFICATE))
                .forEach(this::parse);
        this.chains = new CertificateChains(certificates.keySet().stream()
                .map(each -> each.get(Cka.CKA_VALUE).asBytes())
                .toList());
        Map<Pair, Found> keys = new HashMap<>();
        present.mark(objects).forEach((object, found) -> {
            if (object.isA(Cko.CKO_PRIVATE_KEY)) {
                keys.put(pair(object), found);
            }
        });
        Map<Pair, List<ObjectImport>> parts = new LinkedHashMap<>();
        objects.stream()
                .filter(each ->
                        each.isReady() && each.isPart() && pair(each).publicKey.length() > 0)
                .forEach(part -> parts.computeIfAbsent(pair(part), pair -> new ArrayList<>())
                        .add(part));
        Map<String, Long> keysByLabel = objects.stream()
                .filter(ObjectImport::holdsSecret)
                .collect(Collectors.groupingBy(ObjectImport::label, Collectors.counting()));
        for (ObjectImport key : objects) {
            if (key.isReady() && key.holdsSecret()) {
                List<ObjectImport> own = parts.remove(pair(key));
                placeKey(
                        key,
                        own == null ? List.of() : own,
                        keepsLabels,
                        keysByLabel.getOrDefault(key.label(), 0L) == 1);
            }
        }
        parts.forEach((pair, missing) -> Optional.ofNullable(keys.get(pair))
                .or(() -> storedKey(pair, missing.get(0)))
                .ifPresent(key -> placeParts(key, missing)));
    }

    /** Whether a change stores this object. */
    boolean covers(ObjectImport object) {
        return covered.contains(object);
    }

    /** Notes what the changes would do. */
    void describe() {
        changes.stream()
                .filter(each -> !each.text.isEmpty())
                .forEach(each -> each.objects.get(0).note("this would " + each.text));
    }

    void apply(KeyOperations keys) {
        for (Change each : changes) {
            attempt(each.objects, () -> {
                Plan done = store(keys, each.change);
                Result result = done.has(Action.PRESENT) ? Result.PRESENT : Result.IMPORTED;
                each.objects.forEach(object -> object.mark(result));
                if (!each.text.isEmpty()) {
                    each.objects.get(0).note("done: " + done.text());
                }
            });
        }
    }

    private Plan store(KeyOperations keys, NamedChange change) {
        return keys.importNamed(token.handle(), change);
    }

    private void placeKey(ObjectImport key, List<ObjectImport> parts, boolean keepsLabels, boolean hasOwnLabel) {
        if (key.label().isEmpty()) {
            return;
        }
        List<ObjectImport> all = new ArrayList<>(List.of(key));
        all.addAll(parts);
        NamedKey other = named.read(token.handle(), key.label());
        if (other.versions().isEmpty()) {
            if (!keepsLabels && hasOwnLabel && other.loose().isEmpty() && isPlain(key, parts)) {
                // The token looks for the key in the transaction that stores it, so two imports at once store it once.
                plan(creation(key, parts), all, false);
            } else if (!new Restrictions(key.tried()).tags().isEmpty()) {
                // Only a plan shows whether the policy knows the tags.
                attempt(all, () -> named.plan(token.handle(), creation(key, parts)));
            }
        } else if (hasLostVersion(other)) {
            all.forEach(
                    each -> each.refuse(
                            "a version of " + PlainText.quoted(other.name())
                                    + " has been destroyed, and this may be it: leave it behind with --partial, or add it with `ferrohsm key import`"));
        } else if (keepsLabels) {
            key.note(ImportVerb.SHARED_LABEL);
        } else {
            plan(creation(key, parts), all, true);
        }
    }

    /** Whether a named key would hold exactly these objects. */
    private boolean isPlain(ObjectImport key, List<ObjectImport> parts) {
        return !key.label().contains("@")
                && parts.stream().allMatch(part -> part.label().equals(key.label()))
                && parts.stream().filter(part -> part.isA(Cko.CKO_CERTIFICATE)).count() <= 1;
    }

    private NamedChange creation(ObjectImport key, List<ObjectImport> parts) {
        Optional<ObjectImport> open =
                parts.stream().filter(part -> part.isA(Cko.CKO_PUBLIC_KEY)).findFirst();
        return NamedChange.create(key.label(), key.template(), open.map(ObjectImport::template))
                .withChain(chain(key));
    }

    /** Until a version is destroyed, numbers have no gaps, and the newest has the plain label unless a repair took it from twins. */
    private static boolean hasLostVersion(NamedKey key) {
        long highest = key.versions().get(key.versions().size() - 1).number();
        List<Version> newest = key.versions().stream()
                .filter(version -> version.number() == highest)
                .toList();
        return key.versions().stream().mapToLong(Version::number).distinct().count() < highest
                || (newest.size() == 1 && !newest.get(0).label().equals(key.name()));
    }

    /** The private key of a part that comes without it. */
    private Optional<Found> storedKey(Pair pair, ObjectImport part) {
        return named.withPublicKey(token.handle(), pair.publicKey.asBytes()).stream()
                .filter(found -> found.objectClass() == Cko.CKO_PRIVATE_KEY && present.hasId(part, found))
                .findFirst();
    }

    private void placeParts(Found key, List<ObjectImport> parts) {
        Optional<X509Certificate> stored = named.readOf(token.handle(), key.id()).versions().stream()
                .filter(version -> version.id().equals(key.id()))
                .flatMap(version -> version.certificate().stream())
                .findFirst()
                .flatMap(this::read);
        Optional<ObjectImport> newest = parts.stream()
                .filter(certificates::containsKey)
                .max(Comparator.comparing(certificates::get, CertificateChains.BY_AGE))
                .filter(part ->
                        stored.isEmpty() || CertificateChains.BY_AGE.compare(certificates.get(part), stored.get()) > 0);
        for (ObjectImport part : parts) {
            boolean fits = part.label().equals(key.label())
                    && present.hasId(part, key)
                    && !key.state().matches("archived|trashed");
            if (part.isA(Cko.CKO_PUBLIC_KEY)) {
                if (!fits) {
                    part.skip("its private key is there " + present.place(key));
                }
            } else if (newest.equals(Optional.of(part))) {
                plan(NamedChange.certify(Target.object(key.id()), chain(part)), List.of(part), true);
            } else {
                part.skip("its key has a newer certificate");
            }
        }
    }

    private void plan(NamedChange change, List<ObjectImport> objects, boolean isNoted) {
        attempt(objects, () -> {
            String text = named.plan(token.handle(), change).text();
            changes.add(new Change(change, objects, isNoted ? text : ""));
            covered.addAll(objects);
        });
    }

    private static void attempt(List<ObjectImport> objects, Runnable step) {
        try {
            step.run();
        } catch (HsmException e) {
            ObjectImport.rethrowStoreFailure(e);
            objects.forEach(each -> each.refuse(String.valueOf(e.getMessage())));
        }
    }

    private List<byte[]> chain(ObjectImport object) {
        return chains.of(pair(object).publicKey.asBytes());
    }

    private Pair pair(ObjectImport object) {
        X509Certificate certificate = certificates.get(object);
        return new Pair(
                object.get(Cka.CKA_ID),
                certificate == null
                        ? object.get(Cka.CKA_PUBLIC_KEY_INFO)
                        : AttributeValue.of(certificate.getPublicKey().getEncoded()));
    }

    private void parse(ObjectImport certificate) {
        parse(certificate.get(Cka.CKA_VALUE)).ifPresent(parsed -> certificates.put(certificate, parsed));
    }

    private Optional<X509Certificate> read(Part certificate) {
        return Optional.ofNullable(
                        token.read(certificate.handle(), Cka.CKA_VALUE).get(Cka.CKA_VALUE))
                .flatMap(NamedImports::parse);
    }

    /** Tokens also hold certificates that Java cannot read. Those are copied as they are. */
    private static Optional<X509Certificate> parse(AttributeValue value) {
        try {
            return Optional.of(X509Text.read(value.asBytes()));
        } catch (HsmException e) {
            return Optional.empty();
        }
    }
}
