// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.Slip39;
import org.ferrohsm.core.secret.SecretBytes;

/** The secrets of a new store's seals, which its creator saves before the store depends on them. */
public final class SealSecrets {
    /** The name under which systemd or Kubernetes hands a credential to the daemon. */
    public static final String CREDENTIAL = "ferrohsm.seal";

    private static final int CREDENTIAL_LENGTH = 32;

    private SealSecrets() {}

    /** As text, so that it survives a password manager and a printer. */
    public static byte[] newCredential() {
        byte[] random = new byte[CREDENTIAL_LENGTH];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random).getBytes(UTF_8);
    }

    /** The content of a file for each share. */
    public static List<byte[]> newShares(int threshold, int count) {
        List<byte[]> files = new ArrayList<>();
        try (SecretLines shares = Slip39.generate(threshold, count, new SecureRandom())) {
            for (int i = 0; i < count; i++) {
                ByteArrayOutputStream share = new ByteArrayOutputStream();
                shares.write(i, share);
                files.add(share.toByteArray());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /** Such files as one secret. */
    public static SecretBytes lines(Collection<byte[]> shares) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        shares.forEach(share -> {
            all.writeBytes(share);
            all.write('\n');
        });
        return SecretBytes.adopt(all.toByteArray());
    }
}
