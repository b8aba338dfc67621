// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * The small file beside a full backup that names the backup chains which its chain continues (docs/spec/backup.md). It
 * is authenticated with a MAC under the store's first root key, because every copy of the store has that key, even
 * after a restore or a rotation.
 *
 * @param chain the chain's folder, {@code LOG/CHAIN}
 * @param head the state of the audit log in the full backup
 * @param root SHA-256 of the backup's entry {@code root}, which is the sealed root key
 * @param earlier the chains that the store had accounted for when it wrote the full backup
 */
public record Lineage(
        String chain,
        String node,
        long millis,
        LogPoint head,
        byte[] root,
        Optional<RestoredFrom> origin,
        List<ChainEnd> earlier) {
    public static final String FILE = "lineage";
    public static final int MAX_BYTES = 1 << 20;

    private static final byte[] TITLE = "ferrohsm-lineage 1\n".getBytes(US_ASCII);
    private static final int HASH = 32;

    public byte[] seal(RootKey first) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(file)) {
            out.write(TITLE);
            out.writeUTF(chain);
            out.writeUTF(node);
            out.writeLong(millis);
            head.write(out);
            out.write(root);
            RestoredFrom.write(out, origin);
            out.writeInt(earlier.size());
            for (ChainEnd end : earlier) {
                end.write(out);
            }
            out.write(mac(first, file.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    /** Verifies the file's MAC and parses it. Returns empty unless a copy of this store wrote exactly these bytes. */
    public static Optional<Lineage> open(byte[] file, RootKey first) {
        int end = Math.max(0, file.length - HASH);
        return MessageDigest.isEqual(mac(first, Arrays.copyOf(file, end)), Arrays.copyOfRange(file, end, file.length))
                ? claimedBy(file)
                : Optional.empty();
    }

    /** Parses the file without verifying its MAC, so the result may be forged. Returns empty if it is malformed. */
    public static Optional<Lineage> claimedBy(byte[] file) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(file))) {
            if (!Arrays.equals(in.readNBytes(TITLE.length), TITLE)) {
                return Optional.empty();
            }
            Lineage lineage = new Lineage(
                    in.readUTF(),
                    in.readUTF(),
                    in.readLong(),
                    LogPoint.read(in),
                    in.readNBytes(HASH),
                    RestoredFrom.read(in),
                    ends(in));
            return in.available() == HASH ? Optional.of(lineage) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static List<ChainEnd> ends(DataInput in) throws IOException {
        List<ChainEnd> ends = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            ends.add(ChainEnd.read(in));
        }
        return ends;
    }

    private static byte[] mac(RootKey first, byte[] content) {
        return first.stateMac(Binding.of("ferrohsm chain lineage").bytes(), content);
    }
}
