// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.named.KmipNames;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/** The Names of KMIP clients' keys, as their details and the index of Locate have them. */
public final class StoredKmipNames implements KmipNames {
    private final KmipSearch search;

    public StoredKmipNames(SecureRandom random) {
        this.search = new KmipSearch(random);
    }

    @Override
    public Optional<String> of(AttributeSet key) {
        return KmipDetails.of(key).name();
    }

    @Override
    public AttributeSet withoutName(AttributeSet key) {
        Details details = new Details(Optional.empty(), KmipDetails.of(key).attributes());
        return key.toBuilder().put(KmipKey.DETAILS, KmipDetails.encode(details)).build();
    }

    @Override
    public List<HsmObject> holders(TokenAccess access, String client, String name) {
        return search.withName(access, client, name)
                .filter(key -> KmipKey.client(key.attributes()).equals(client)
                        && !KmipView.isTrashed(key)
                        && of(key.attributes()).equals(Optional.of(name)))
                .toList();
    }
}
