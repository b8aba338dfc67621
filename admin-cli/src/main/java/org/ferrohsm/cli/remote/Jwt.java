// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** The claims of the command's own JWT. Nothing here is verified: that is the service's job. */
record Jwt(JsonNode claims) {
    /** Empty for any other credential. */
    static Optional<Jwt> read(String credential) {
        String[] parts = credential.split("\\.", -1);
        try {
            return parts.length == 3
                    ? Optional.of(JsonBytes.read(Base64.getUrlDecoder().decode(parts[1])))
                            .filter(JsonNode::isObject)
                            .map(Jwt::new)
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** By the issuer's clock alone, since the machine's may be wrong. Zero if the JWT does not say. */
    Duration lifetime() {
        return claims.path("iat").canConvertToLong()
                ? Duration.ofSeconds(Math.max(
                        0, claims.path("exp").asLong() - claims.path("iat").asLong()))
                : Duration.ZERO;
    }

    /** What the operator needs for {@code client jwt}. */
    @Override
    public String toString() {
        return "subject " + claims.path("sub") + ", issuer " + claims.path("iss") + " and audience "
                + claims.path("aud");
    }
}
