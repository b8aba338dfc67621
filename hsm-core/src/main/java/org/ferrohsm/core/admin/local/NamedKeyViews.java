// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.named.Clashes;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;

/** Named keys as values for a session's application. */
record NamedKeyViews(Session session, KeyLookup lookup, PartLookup parts) {

    NamedKeyOperations.NamedKey named(String label) {
        return of(NamedKey.find(session.access(), label));
    }

    NamedKeyOperations.NamedKey containing(UUID id) {
        HsmObject object = NamedKeys.stored(session, id);
        HsmObject owner = object.holdsSecret()
                ? object
                : parts.owners(object).stream().findFirst().orElse(object);
        // A version shows one public key, so a second one, or one that is in the trash alone, would be missing.
        boolean isLeftOut = object.objectClass() == Cko.CKO_PUBLIC_KEY
                && owner.holdsSecret()
                && parts.publicKey(owner).filter(shown -> shown.id().equals(id)).isEmpty();
        return of(NamedKey.of(session.access(), owner), isLeftOut ? Stream.of(object) : Stream.empty());
    }

    NamedKeyOperations.NamedKey after(NamedKeys.Applied applied) {
        // A search passes over a damaged object, but loading it fails with the reason.
        return of(applied.subject()
                .flatMap(id -> Optional.ofNullable(session.access().load(id)))
                .filter(subject -> applied.name().isEmpty())
                .map(unlabelled -> NamedKey.of(session.access(), unlabelled))
                .orElseGet(() -> NamedKey.read(session.access(), applied.name())));
    }

    NamedKeyOperations.NamedKey of(NamedKey key) {
        return of(key, Stream.empty());
    }

    private NamedKeyOperations.NamedKey of(NamedKey key, Stream<HsmObject> alsoLoose) {
        return new NamedKeyOperations.NamedKey(
                key.name(),
                key.versions().stream().map(this::of).toList(),
                key.current().map(this::of),
                Stream.concat(parts.loose(key).stream(), alsoLoose)
                        .map(this::part)
                        .distinct()
                        .toList(),
                Clashes.of(key, parts));
    }

    private NamedKeyOperations.Version of(Version version) {
        HsmObject key = version.key();
        return new NamedKeyOperations.Version(
                version.number(),
                key.id(),
                session.access().stored(key),
                version.label(),
                lookup.state(key).toString(),
                parts.publicKey(key).map(this::part),
                parts.certificate(key).map(this::part));
    }

    private Part part(HsmObject part) {
        return new Part(
                part.id(),
                session.access().stored(part),
                part.objectClass(),
                Version.labelOf(part),
                Version.isHidden(part));
    }

    List<Found> found(List<HsmObject> objects) {
        return objects.stream()
                .map(object -> new Found(
                        NamedKey.nameOf(object),
                        object.holdsSecret() ? VersionId.of(object.attributes()).number() : 0,
                        object.id(),
                        session.access().stored(object),
                        object.objectClass(),
                        Version.labelOf(object),
                        object.isKey() || Version.isHidden(object)
                                ? lookup.state(object).toString()
                                : ""))
                .toList();
    }
}
