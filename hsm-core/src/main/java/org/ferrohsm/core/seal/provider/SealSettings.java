// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.Supplier;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.crypto.primitive.PinCost;
import org.jspecify.annotations.Nullable;

/**
 * What the configuration says about seals.
 *
 * @param keyFile the key of the default seal; null for one in memory
 * @param isKeyFileShared whether other users may read that file
 * @param folder has a file NAME.conf for each seal that needs one; looked up late, since an account may have no home
 * @param credentials systemd's folder of credentials, empty if there is none
 * @param cost of hashing a new passphrase
 * @param environment where a platform says how to reach its identity service
 */
public record SealSettings(
        @Nullable Path keyFile,
        boolean isKeyFileShared,
        Supplier<Path> folder,
        String credentials,
        AllowedSeals allowed,
        RootPin pin,
        PinCost cost,
        Proxies proxies,
        Map<String, String> environment,
        Retries retries,
        Clock clock) {}
