// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.UUID;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.keyring.KmipKeys;

/** The calls of KMIP clients, in this process. */
record LocalKmip(LocalAdministration hsm) implements KmipOperations {
    @Override
    public ManagedObject create(String credential, Kind kind, long bits, Details details) {
        return hsm.asKmipClient(credential, caller -> keys().create(caller, kind, bits, details));
    }

    @Override
    public ManagedObject createPair(String credential, long bits, Details ofPrivate, Details ofPublic) {
        return hsm.asKmipClient(credential, caller -> keys().createPair(caller, bits, ofPrivate, ofPublic));
    }

    @Override
    public ManagedObject register(String credential, Kind kind, byte[] value, Details details) {
        return hsm.asKmipClient(credential, caller -> keys().register(caller, kind, value, details));
    }

    @Override
    public ManagedObject describe(String credential, UUID id) {
        return hsm.asKmipClient(credential, caller -> keys().describe(caller, id));
    }

    @Override
    public Located locate(String credential, Query query, long offset, long limit) {
        return hsm.asKmipClient(credential, caller -> keys().locate(caller, query, offset, limit));
    }

    @Override
    public Fetched fetch(String credential, UUID id) {
        return hsm.asKmipClient(credential, caller -> keys().fetch(caller, id));
    }

    @Override
    public void changeState(String credential, UUID id, State state, String reason) {
        hsm.asKmipClient(credential, caller -> {
            keys().changeState(caller, id, state, reason);
            return true;
        });
    }

    @Override
    public void edit(String credential, UUID id, long revision, Details details) {
        hsm.asKmipClient(credential, caller -> {
            keys().edit(caller, id, revision, details);
            return true;
        });
    }

    @Override
    public CipherData encrypt(String credential, UUID id, Mode mode, CipherData plaintext, byte[] associatedData) {
        return hsm.asKmipClient(
                credential,
                caller -> hsm.services().kmipCiphers().encrypt(caller, id, mode, plaintext, associatedData));
    }

    @Override
    public byte[] decrypt(String credential, UUID id, Mode mode, CipherData ciphertext, byte[] associatedData) {
        return hsm.asKmipClient(
                credential,
                caller -> hsm.services().kmipCiphers().decrypt(caller, id, mode, ciphertext, associatedData));
    }

    private KmipKeys keys() {
        return hsm.services().kmipKeys();
    }
}
