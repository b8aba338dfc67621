// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Problem;

/** Bodies of the type application/octet-stream. Those that cannot be hashed as they arrive share a part of the heap. */
public final class Uploads {
    static final String TYPE = "application/octet-stream";
    private static final int MAX_HASHED = 64 << 20;
    /** A message to the daemon has 64 MiB in all. */
    private static final int MAX_WHOLE = 63 << 20;
    /** Lets the ciphertext of the largest plaintext in. */
    private static final int CIPHERTEXT_OVERHEAD = 64;

    private static final int SECONDS = 300;
    /** About how often a body is in memory on its way to the daemon and back. */
    private static final int COPIES = 8;

    private final int limit;
    private final Semaphore room;

    public Uploads(long heap) {
        int bytes = (int) Math.min(heap / COPIES, 4L * MAX_HASHED);
        limit = Math.min(bytes, MAX_WHOLE);
        room = new Semaphore(bytes + CIPHERTEXT_OVERHEAD);
    }

    static byte[] digest(Exchange call, String hash) {
        try {
            MessageDigest digest = MessageDigest.getInstance(hash);
            call.read(MAX_HASHED, SECONDS, digest::update);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has " + hash, e);
        }
    }

    byte[] data(Exchange call) {
        return read(call, limit);
    }

    byte[] ciphertext(Exchange call) {
        return read(call, limit + CIPHERTEXT_OVERHEAD);
    }

    /** Room is taken as the bytes arrive, so announcing a large body reserves nothing. */
    private byte[] read(Exchange call, int most) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        AtomicInteger taken = new AtomicInteger();
        call.whenAnswered(() -> room.release(taken.get()));
        call.read(most, SECONDS, part -> {
            if (!room.tryAcquire(part.remaining())) {
                throw new Problem(429, "too-many-uploads", "the service is busy with other large bodies: try again");
            }
            taken.addAndGet(part.remaining());
            Exchange.append(part, body);
        });
        byte[] bytes = body.toByteArray();
        call.whenAnswered(() -> Arrays.fill(bytes, (byte) 0));
        return bytes;
    }
}
