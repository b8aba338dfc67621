// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyPairHandles;

/** What PKCS#11 has no function for: importing a key file, policy tags, and the SO's decisions about users' keys. */
public interface KeyOperations {
    /** A key that was created under older rules; {@code kind} names what its owner should know. */
    record Concern(Template key, String kind) {}

    /** Stores a private key, given as unencrypted PKCS#8, and its public key. */
    KeyPairHandles importPair(long session, SecretBytes pkcs8, Template publicKey, Template privateKey);

    /** Replaces a key's policy tags. */
    void tag(long session, long key, String tags);

    /** For the SO: the attributes of the stored objects that match, including private ones, without secrets. */
    List<Template> find(long session, Template template);

    /** For the SO: sets CKA_TRUSTED of the object with this CKA_UNIQUE_ID. */
    void trust(long session, String uniqueId, boolean trusted);

    /** For the SO: gives a key and its copies a CKA_UNWRAP_TEMPLATE or CKA_DERIVE_TEMPLATE. */
    void impose(long session, String uniqueId, long attribute, Template template);

    /** Reviews the stored keys that the session can see. */
    List<Concern> review(long session);
}
