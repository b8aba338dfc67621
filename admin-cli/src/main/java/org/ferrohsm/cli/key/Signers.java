// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.jspecify.annotations.Nullable;

/** The keys that a command can sign with: those of a token, or those of a client of the HTTP service. */
interface Signers extends AutoCloseable {
    /** The version that signs if none is named. */
    Signer current(KeyChoice key);

    /** Newest first; empty if no key has this name. */
    List<Signer> versions(String label);

    /** The versions of all keys whose type OpenPGP knows. */
    List<Signer> forOpenPgp();

    KeyType type(Signer signer);

    byte[] publicKey(Signer signer);

    Optional<OpenPgpCertificate> certificate(Signer signer);

    /** A bare signature of a file or, for null, of the standard input. */
    byte[] sign(Signer signer, @Nullable Path file);

    /** The signatures for each order. It opens all requests before it waits, so that approvers find them together. */
    List<List<byte[]>> sign(List<Order> orders);

    @Override
    void close();
}
