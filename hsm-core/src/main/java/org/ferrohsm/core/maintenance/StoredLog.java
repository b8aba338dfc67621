// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.TokenStates;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The audit log in a store, which stays the caller's.
 *
 * @param states null if the root key is not available
 * @param keyFolder where to look for the verification key
 */
public record StoredLog(TokenStore store, @Nullable TokenStates states, Path keyFolder) implements LogAccess {
    @Override
    public long first() {
        return new UncheckedStore(store).read(Segments::first);
    }

    @Override
    public OptionalLong last() {
        return new UncheckedStore(store).read(StoreReader::lastAudit);
    }

    @Override
    public Optional<Path> keyFile() {
        try (AuditSource source = open(0, false)) {
            return Optional.ofNullable(source.claimedLog())
                    .map(log -> keyFolder.resolve(VerificationKey.fileName(log)))
                    .filter(Files::exists);
        }
    }

    @Override
    public AuditSource open(long seq, boolean withStates) {
        TokenStates roots = withStates ? states : null;
        return new StoreSource(store, roots == null ? null : reader -> stateRoots(roots, reader), seq);
    }

    /** A damaged token gets an empty root, which matches no record. */
    private static Map<UUID, byte[]> stateRoots(TokenStates states, StoreReader reader) {
        Map<UUID, byte[]> roots = new HashMap<>();
        for (TokenRow token : reader.tokens()) {
            byte[] root = new byte[0];
            try {
                root = states.current(reader, token.id());
            } catch (HsmException e) {
                if (e.fault() != Fault.DEVICE_ERROR) {
                    throw e;
                }
            }
            roots.put(token.id(), root);
        }
        return roots;
    }
}
