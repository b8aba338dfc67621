// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.ObjectAttributes;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/**
 * An entry as the token has it: a version of a key, or a certificate for itself.
 *
 * @param name the name that all versions of the key share
 * @param named the private or secret key, or that certificate
 * @param certificateItem the entry's certificate when the directory was read
 */
record StoredEntry(
        String name, Item named, boolean isKey, @Nullable Item certificateItem) implements Entry {

    static StoredEntry of(NamedKey key, Version version) {
        return new StoredEntry(
                key.name(),
                Item.of(version),
                true,
                version.certificate().map(Item::of).orElse(null));
    }

    static StoredEntry of(Part certificate) {
        return new StoredEntry(certificate.label(), Item.of(certificate), false, Item.of(certificate));
    }

    /** The CKA_UNIQUE_ID of {@link #named}. */
    String id() {
        return named.id().toString();
    }

    /** Whether the alias is the entry's plain name, and not that of an older version or one with an id in it. */
    boolean hasName(String alias) {
        return name.equals(alias) && named.label().equals(alias);
    }

    @Override
    public boolean isPrivateKey(Token token) {
        return isKey
                && token.call(session -> ObjectAttributes.read(session, named.handle(), Cka.CKA_CLASS)
                                .number(Cka.CKA_CLASS))
                        == Cko.CKO_PRIVATE_KEY;
    }

    @Override
    public boolean isInService(Token token) {
        return isKey && token.call(named::isActive) && key(token) != null;
    }

    @Override
    public @Nullable OpaqueKey key(Token token) {
        return isKey
                ? token.call(session -> KeyReader.find(token, session, named.handle()))
                        .orElse(null)
                : null;
    }

    @Override
    public @Nullable X509Certificate certificate(Token token) {
        return token.call(session -> certificate(token, session)
                        .map(item -> ObjectAttributes.read(session, item.handle(), Cka.CKA_VALUE)
                                .bytes(Cka.CKA_VALUE)))
                .flatMap(Certificates::parse)
                .orElse(null);
    }

    @Override
    public List<X509Certificate> chain(Token token) {
        return !isKey
                ? List.of()
                : token
                        .call(session -> certificate(token, session)
                                .map(item -> token.named().chain(session.handle(), item.id())))
                        .orElse(List.of())
                        .stream()
                        .map(Certificates::parse)
                        .takeWhile(Optional::isPresent)
                        .flatMap(Optional::stream)
                        .toList();
    }

    /** A key may have got its first certificate or a new one since, and that has the key's label. */
    private Optional<Item> certificate(Token token, Session session) {
        if (certificateItem == null
                ? !Item.hasCertificate(session, named.label())
                : !isKey || certificateItem.isCurrent(session)) {
            return Optional.ofNullable(certificateItem);
        }
        return token.named().readOf(session.handle(), named.id()).versions().stream()
                .filter(version -> version.id().equals(named.id()))
                .flatMap(version -> version.certificate().stream())
                .map(Item::of)
                .findFirst();
    }
}
