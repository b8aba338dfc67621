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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.token.MacSealer;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the store entries {@code audit.backup.*}, in which continuous backups and maintenance keep their
 * state. Each entry has a MAC that binds it to its name and to the audit log. An entry with a wrong MAC counts as
 * missing. That is safe, because a sender without its state begins again with a full backup.
 */
public final class StateEntries {
    private static final String PREFIX = EntryKind.PLACE_SETTING.entryName("");
    private static final int FORMAT = 1;
    private static final int MOST_CHARS = 2000;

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

    /**
     * Sets the authenticated id of the audit log, to which the MACs are bound. Until then, the id is read from the
     * log's head without verification.
     */
    void bind(UUID checkedLog) {
        log = checkedLog;
    }

    UUID log(StoreReader tx) {
        UUID known = log;
        return known != null ? known : AuditHead.claimedBy(tx).log();
    }

    /** Returns the codec for one of these entries. It decodes a malformed entry as missing. */
    public static <T> EntryCodec<T> codec(Function<T, Encodable> encoder, Decoder<T> decoder) {
        return new EntryCodec<>(EntryKind.Encoding.DATA_STREAM, content -> encode(encoder.apply(content)), bytes -> {
            try {
                DataInput in = new DataInputStream(new ByteArrayInputStream(bytes));
                return in.readByte() == FORMAT ? Optional.of(decoder.read(in)) : Optional.empty();
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** Returns the codec for an entry that contains a list. */
    public static <T> EntryCodec<List<T>> listCodec(Function<T, Encodable> encoder, Decoder<T> decoder) {
        return codec(items -> out -> write(out, items.stream().map(encoder).toList()), in -> list(in, decoder));
    }

    private static byte[] encode(Encodable content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(FORMAT);
        try {
            content.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public <T> void save(StoreWriter tx, StoreEntry<T> entry, T content) {
        entry.put(tx, sealer(tx, entry), content);
    }

    public <T> Optional<T> load(StoreReader tx, StoreEntry<T> entry) {
        return entry.get(tx, sealer(tx, entry));
    }

    private Sealer sealer(StoreReader tx, StoreEntry<?> entry) {
        byte[] name = entry.name().substring(PREFIX.length()).getBytes(UTF_8);
        return new MacSealer(content -> root.stateMac(
                Binding.of("ferrohsm backup state").with(log(tx)).with(name).bytes(), content));
    }

    /** Returns as much of a failure's description as an entry keeps. That is enough for the cause after long paths. */
    static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MOST_CHARS));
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
