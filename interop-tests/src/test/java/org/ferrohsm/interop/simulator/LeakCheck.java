// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;

/** A part of check 1: no answer has the value of a sensitive key that the token has generated, except the answer to a KMIP client's fetch. */
final class LeakCheck {
    private static final Pattern HEX = Pattern.compile("(?=(\\p{XDigit}{16}))");

    private final World world;

    /** Eight bytes of each secret attribute of such a key. */
    private final Set<Long> secrets = new HashSet<>();

    LeakCheck(World world) {
        this.world = world;
    }

    void watch(HsmObject object) {
        if (object.hasSecrets()
                && object.attributes().flag(Cka.CKA_LOCAL)
                && object.attributes().flag(Cka.CKA_ALWAYS_SENSITIVE)) {
            // Some private keys begin or end with their public key, so the bytes begin after the first quarter.
            for (long type : object.secrets().types()) {
                object.secret(type)
                        .use(value -> value.length >= 2 * Long.BYTES
                                && secrets.add(ByteBuffer.wrap(value).getLong(value.length / 4)));
            }
        }
    }

    /** Looks for those bytes as they are, and in hexadecimal. */
    void inspect(String call, ByteBuffer answer, int length) {
        LongStream plain = IntStream.rangeClosed(0, length - Long.BYTES).mapToLong(answer::getLong);
        LongStream spelt = HEX.matcher(StandardCharsets.ISO_8859_1.decode(answer.slice(0, length)))
                .results()
                .mapToLong(found -> HexFormat.fromHexDigitsToLong(found.group(1)));
        if (!call.equals("kmip.fetch") && LongStream.concat(plain, spelt).anyMatch(secrets::contains)) {
            world.fail(Check.QUORUM, "an answer has a key's value", call);
        }
    }
}
