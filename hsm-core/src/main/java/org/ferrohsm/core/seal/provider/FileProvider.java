// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;

/** The seal key itself is in a file. That is never overwritten: backups and other stores may depend on it. */
record FileProvider(Path file) implements SealProvider {
    static FileProvider of(SealConfig config, String name) {
        config.allowOnly("path");
        return new FileProvider(config.beside(config.text("path", name + ".key")));
    }

    @Override
    public String location() {
        return file.toString();
    }

    @Override
    public SecretBytes newKey(SecureRandom random) {
        try {
            return new SealKeyFile(file, "the seal's path").loadOrCreate(random).bytes();
        } catch (HsmException e) {
            throw Fault.ARGUMENTS_BAD.because(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        return new byte[0];
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        if (Files.notExists(file)) {
            throw Fault.DEVICE_ERROR.because("the key file " + file + " does not exist");
        }
        return new SealKeyFile(file, "the seal's path").load().bytes();
    }
}
