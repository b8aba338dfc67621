// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * The store's entries {@code audit.backup.*}, in which continuous backups and maintenance keep their state. Each is authenticated and bound to its name
 * and to the log. One that is not authentic counts as missing, which at worst causes a full backup.
 */
public final class StateEntries {
    private static final String PREFIX = "audit.backup.";
    private static final String HEAD = "audit.head";
    private static final int FORMAT = 1;

    public interface Encodable {
        void write(DataOutput out) throws IOException;
    }

    public interface Decoder<T> {
        T read(DataInput in) throws IOException;
    }

    private final RootKey root;
    private volatile @Nullable UUID log;

    StateEntries(RootKey root) {
        this.root = root;
    }

    /** Until this is called, the log's id comes from a head that nobody has checked. */
    void bind(UUID checkedLog) {
        log = checkedLog;
    }

    UUID log(StoreReader tx) {
        UUID known = log;
        return known != null ? known : head(tx).log();
    }

    static byte[] encodedHead(StoreReader tx) {
        return tx.entry(Scopes.STORE, HEAD).orElse(new byte[0]);
    }

    static AuditHead head(StoreReader tx) {
        try {
            return AuditHead.parse(encodedHead(tx));
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("the audit log's head is missing or damaged", e);
        }
    }

    public void save(StoreWriter tx, String name, Encodable content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(FORMAT);
        try {
            content.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes.writeBytes(mac(tx, name, bytes.toByteArray()));
        tx.putEntry(Scopes.STORE, PREFIX + name, bytes.toByteArray());
    }

    public <T> Optional<T> load(StoreReader tx, String name, Decoder<T> decoder) {
        byte[] stored = tx.entry(Scopes.STORE, PREFIX + name).orElse(new byte[0]);
        int length = stored.length - HmacSha256.LENGTH;
        if (length < 1
                || stored[0] != FORMAT
                || !MessageDigest.isEqual(
                        mac(tx, name, Arrays.copyOf(stored, length)),
                        Arrays.copyOfRange(stored, length, stored.length))) {
            return Optional.empty();
        }
        try {
            return Optional.of(decoder.read(new DataInputStream(new ByteArrayInputStream(stored, 1, length - 1))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    void remove(StoreWriter tx, String name) {
        tx.removeEntry(Scopes.STORE, PREFIX + name);
    }

    private byte[] mac(StoreReader tx, String name, byte[] content) {
        return root.stateMac(
                Binding.of("ferrohsm backup state")
                        .with(log(tx))
                        .with(name.getBytes(UTF_8))
                        .bytes(),
                content);
    }

    static void write(DataOutput out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    public static void write(DataOutput out, List<? extends Encodable> items) throws IOException {
        out.writeInt(items.size());
        for (Encodable item : items) {
            item.write(out);
        }
    }

    static UUID uuid(DataInput in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    public static <T> List<T> list(DataInput in, Decoder<T> decoder) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(decoder.read(in));
        }
        return items;
    }
}
