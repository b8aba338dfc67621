// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.seal.SealFields;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.ShareHolders;
import org.ferrohsm.core.seal.slip39.Share;
import org.ferrohsm.crypto.primitive.HmacSha256;

/** What a seal stores about its shares, so that a wrong one is refused as soon as it is entered. */
public record ShareDigests(int threshold, List<byte[]> digests) {
    static ShareDigests of(List<Share> shares) {
        return new ShareDigests(
                shares.get(0).threshold(), shares.stream().map(Share::digest).toList());
    }

    /** Other types of seal have no shares. */
    static ShareDigests of(SealSlot slot) {
        if (slot.type() != SealType.SHARES) {
            return new ShareDigests(0, List.of());
        }
        byte[] bytes = slot.wrappedKey();
        if (bytes.length % HmacSha256.LENGTH != 1 || bytes[0] < 2) {
            throw SealFields.damaged();
        }
        List<byte[]> digests = new ArrayList<>();
        for (int at = 1; at < bytes.length; at += HmacSha256.LENGTH) {
            digests.add(Arrays.copyOfRange(bytes, at, at + HmacSha256.LENGTH));
        }
        return new ShareDigests(bytes[0], digests);
    }

    /** A seal of any type as clients see it. */
    public static SealOperations.Seal summary(SealSlot slot, int entered) {
        ShareDigests shares = of(slot);
        return new SealOperations.Seal(
                slot.name(),
                slot.type().toString(),
                slot.fingerprint(),
                shares.threshold,
                shares.digests.size(),
                entered);
    }

    /** The record of who holds a new seal's shares. */
    public static ShareHolders holders(SealSlot slot, List<String> names, long since) {
        return ShareHolders.of(slot, of(slot).digests.size(), names, since);
    }

    byte[] encode() {
        byte[] bytes = new byte[1 + digests.size() * HmacSha256.LENGTH];
        digests.forEach(ByteBuffer.wrap(bytes).put((byte) threshold)::put);
        return bytes;
    }

    boolean includes(Share share) {
        byte[] digest = share.digest();
        return digests.stream().anyMatch(each -> MessageDigest.isEqual(each, digest));
    }

    String describe() {
        return threshold + " of " + digests.size() + " shares";
    }
}
