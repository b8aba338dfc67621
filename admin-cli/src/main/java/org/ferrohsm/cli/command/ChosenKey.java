// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.Optional;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.ck.Cko;

/**
 * One version of a key, or a public key alone.
 *
 * @param key the version's private or secret key, or that public key
 */
public record ChosenKey(StoredKey key, Optional<Version> version) {

    public static ChosenKey of(Session session, Version version) {
        return new ChosenKey(StoredKey.read(session, version.handle()), Optional.of(version));
    }

    /** The version of {@code named} that this private or secret key is, or else the object alone. */
    public static ChosenKey of(NamedKey named, StoredKey object) {
        return new ChosenKey(
                object,
                named.versions().stream()
                        .filter(version -> version.id().equals(object.uuid()))
                        .findFirst());
    }

    public Target target() {
        return Target.object(key.uuid());
    }

    /** The private or secret key. */
    public StoredKey secretHalf() {
        if (key.keyClass() == Cko.CKO_PUBLIC_KEY) {
            throw onlyOtherHalf();
        }
        return key;
    }

    /** The private key, which a certificate needs. */
    public StoredKey privateKey() {
        if (key.keyClass() == Cko.CKO_SECRET_KEY) {
            throw new CliException(
                    ExitCode.NOT_FOUND, key.described() + " has no private key: a certificate needs a key pair");
        }
        return secretHalf();
    }

    /** The public or secret key. */
    public StoredKey openHalf(Session session) {
        return key.keyClass() != Cko.CKO_PRIVATE_KEY
                ? key
                : version.flatMap(Version::publicKey)
                        .map(part -> StoredKey.read(session, part.handle()))
                        .orElseThrow(ChosenKey::onlyOtherHalf);
    }

    /** The key that verifies this one's signatures, even if the token has lost the public half. */
    public StoredKey verifier(Hsm hsm, Session session) {
        return key.keyClass() != Cko.CKO_PRIVATE_KEY
                ? key
                : StoredKey.read(session, hsm.admin().named().verifier(session.handle(), key.uuid()));
    }

    private static CliException onlyOtherHalf() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "the token has only the other half of this key pair; `ferrohsm key list` shows what it has");
    }
}
