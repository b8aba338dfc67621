// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The token's records of governed keys, by which their protection outlasts them (docs/spec/seal.md). Like the policy, these entries
 * stay when the token is initialised again.
 */
public final class KeyRecords {

    private static final int NAME = 16;

    /** What a record is found by. */
    public enum By {
        NAME,
        ID,
        VALUE,
        /** The index columns for the class and the label of an object that a salvage has left out. */
        LOST_ROW,
        /** A name that an object's label has spelt in a way which no index finds. */
        SPELLING
    }

    private final RootKey root;
    private final Sealer sealer;

    public KeyRecords(RootKey root, SecureRandom random) {
        this.root = root;
        this.sealer = new StateSealer(root, "ferrohsm key record", random);
    }

    /**
     * A record, empty if there is none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the entry has been changed or damaged
     */
    public Optional<AttributeSet> get(StoreReader tx, UUID token, By by, byte[] subject) {
        return entry(token, by, subject).get(tx, sealer);
    }

    /** A record's name for {@link StoreReader#prefetch}. */
    public RowKey key(UUID token, By by, byte[] subject) {
        return entry(token, by, subject).key();
    }

    public void put(StoreWriter tx, UUID token, By by, byte[] subject, AttributeSet record) {
        entry(token, by, subject).put(tx, sealer, record);
    }

    public void remove(StoreWriter tx, UUID token, By by, byte[] subject) {
        entry(token, by, subject).remove(tx);
    }

    /** Fails with DEVICE_ERROR unless the record opens whose entry's name ends in {@code id}. */
    public void check(StoreReader tx, UUID token, String id) {
        EntryKind.KEY_RECORD.in(token, id).as(ObjectCodec.attributes(token)).get(tx, sealer);
    }

    /** What stands for the name of an object that cannot be read any more. */
    public static byte[] lostRow(Map<IndexColumn, byte[]> columns) {
        return Binding.of("lost row")
                .with(columns.getOrDefault(IndexColumn.OBJECT_CLASS, new byte[0]))
                .with(columns.getOrDefault(IndexColumn.LABEL, new byte[0]))
                .bytes();
    }

    /** The subjects of the records that a salvage may have left for a key with this class and name. */
    public static List<byte[]> lostRows(TokenKeys keys, long objectClass, String name) {
        Template visible = Template.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_LABEL, name)
                .build();
        return Stream.of(
                        visible,
                        visible.toBuilder()
                                .put(KeyStatus.HIDDEN, AttributeValue.empty())
                                .build())
                .map(row -> lostRow(BlindIndex.columns(keys, row::get)))
                .toList();
    }

    /** What stands for the value of a private or secret key. Its copies have the same. */
    public byte[] valueOf(UUID token, HsmObject key) {
        return HexFormat.of().parseHex(KeyBindings.valueName(root, token, key));
    }

    private StoreEntry<AttributeSet> entry(UUID token, By by, byte[] subject) {
        try (SecretBytes naming = Hkdf.key(
                root.key(RootLabel.STATE),
                Binding.of("ferrohsm key record name").with(token))) {
            byte[] digest =
                    HmacSha256.of(naming, Binding.of(by.name()).with(subject).bytes());
            return EntryKind.KEY_RECORD
                    .in(token, HexFormat.of().formatHex(digest, 0, NAME))
                    .as(ObjectCodec.attributes(token));
        }
    }
}
