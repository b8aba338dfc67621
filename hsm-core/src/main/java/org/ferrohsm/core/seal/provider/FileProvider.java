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
record FileProvider(Path file, SealKeyFile key) implements SealProvider {
    FileProvider(Path file) {
        this(file, new SealKeyFile(file, "the seal's path"));
    }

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
            return key.loadOrCreate(random).bytes();
        } catch (HsmException e) {
            throw Fault.ARGUMENTS_BAD.because(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public byte[] wrap(SecretBytes secret, String context) {
        return new byte[0];
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        if (Files.notExists(file)) {
            throw Fault.DEVICE_ERROR.because("the key file " + file + " does not exist");
        }
        return key.load().bytes();
    }
}
