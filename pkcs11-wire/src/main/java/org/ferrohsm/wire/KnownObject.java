// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.wire.internal.MalformedMessageException;

/** A stored object's handle, with what another node needs to accept it (docs/spec/remote.md, "Answers"). */
public record KnownObject(long handle, UUID id, boolean isPrivate) {
    private static final int SIZE = 25;

    public static byte[] encode(Collection<KnownObject> objects) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE * objects.size());
        for (KnownObject object : objects) {
            bytes.putLong(object.handle)
                    .putLong(object.id.getMostSignificantBits())
                    .putLong(object.id.getLeastSignificantBits())
                    .put((byte) (object.isPrivate ? 1 : 0));
        }
        return bytes.array();
    }

    /** Throws DEVICE_ERROR if the bytes are not a whole number of entries. */
    public static List<KnownObject> decode(ByteBuffer bytes) {
        if (bytes.remaining() % SIZE != 0) {
            throw MalformedMessageException.because("a stored object's entry has " + SIZE + " bytes");
        }
        List<KnownObject> objects = new ArrayList<>();
        while (bytes.hasRemaining()) {
            objects.add(new KnownObject(bytes.getLong(), new UUID(bytes.getLong(), bytes.getLong()), bytes.get() != 0));
        }
        return objects;
    }
}
