// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.admin.IssuerOperations.PublishedKey;
import org.ferrohsm.core.governance.ledger.GovernanceTime.Mark;
import org.ferrohsm.core.service.IssuerKeys;

/**
 * A key of an issuer.
 *
 * @param sealed the private key or the HS256 secret, under the token key; empty once it is retired
 * @param seconds how long its state lasts from {@code since}
 */
record IssuerKey(String kid, KeyState state, byte[] publicKey, byte[] sealed, Mark since, long seconds) {
    /** A key whose state and time are set when it joins an issuer. */
    static IssuerKey of(IssuerKeys.Generated key) {
        return new IssuerKey(key.kid(), KeyState.NEXT, key.publicKey(), key.sealed(), new Mark(0, 0, ""), 0);
    }

    /** What audit records name as the object: the first half of the thumbprint. */
    UUID id() {
        ByteBuffer thumbprint = ByteBuffer.wrap(Base64.getUrlDecoder().decode(kid));
        return new UUID(thumbprint.getLong(), thumbprint.getLong());
    }

    IssuerKey become(KeyState next, Mark now, long duration) {
        return new IssuerKey(kid, next, publicKey, next == KeyState.RETIRED ? new byte[0] : sealed, now, duration);
    }

    long age(Mark now) {
        return TimeUnit.MILLISECONDS.toSeconds(now.since(since));
    }

    boolean isDue(Mark now) {
        return age(now) >= seconds;
    }

    PublishedKey published() {
        return new PublishedKey(
                kid, state, publicKey, since.millis(), since.millis() + TimeUnit.SECONDS.toMillis(seconds));
    }

    RecordFields encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, kid);
        fields.put(2, state.name());
        fields.put(3, publicKey);
        fields.put(4, sealed);
        fields.put(5, since.millis());
        fields.put(6, since.nanos());
        fields.put(7, since.boot());
        fields.put(8, seconds);
        return fields;
    }

    static IssuerKey decode(RecordFields fields) {
        return new IssuerKey(
                fields.text(1),
                KeyState.valueOf(fields.text(2)),
                fields.anyBytes(3),
                fields.anyBytes(4),
                new Mark(fields.number(5), fields.number(6), fields.text(7)),
                fields.number(8));
    }
}
