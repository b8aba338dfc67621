// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.ProviderException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.TokenStatus;

/** The result of a health check, in terms that Spring Boot 3 and 4 share. A check signs nothing, and tries no PIN. */
record TokenHealth(String status, Map<String, Object> details) {
    static TokenHealth of(FerroHsmProvider provider, TokenBundles bundles) {
        Map<String, Object> details = new LinkedHashMap<>();
        try {
            TokenStatus token = provider.status();
            details.put("token", token.label());
            details.put("profile", token.profile());
            if (token.loggedIn()) {
                details.put("certificatesValidUntil", bundles.expiries());
            } else {
                details.put("error", "the login has ended: check the PIN, and restart the application");
            }
        } catch (ProviderException e) {
            details.put("error", String.valueOf(e.getMessage()));
        }
        return new TokenHealth(details.containsKey("error") ? "DOWN" : "UP", details);
    }
}
