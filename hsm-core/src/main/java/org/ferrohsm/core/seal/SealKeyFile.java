// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Objects;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.platform.Access;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.OpenFolder;
import org.ferrohsm.platform.PrivateFiles;

/** The seal key in a file that only its owner can read; {@link SealKeyText} is its content. */
public final class SealKeyFile implements SealKeySource {

    private final Path file;
    private final String setting;
    private final boolean isShared;

    /** The key in {@code file}; nothing is read yet. */
    public SealKeyFile(Path file) {
        this(file, "seal.key.file");
    }

    /** The same, for a path that messages call {@code setting}. */
    public SealKeyFile(Path file, String setting) {
        this(file, setting, false);
    }

    private SealKeyFile(Path file, String setting, boolean isShared) {
        this.setting = setting;
        this.file = file.toAbsolutePath();
        this.isShared = isShared;
    }

    /** The key of a store for tests, whose folder people commit, copy into images and open to all. */
    public static SealKeyFile shared(Path file) {
        return new SealKeyFile(file, "the token folder", true);
    }

    @Override
    public String location() {
        return file.toString();
    }

    /**
     * {@inheritDoc}
     *
     * <p>A file that somebody else may read or write, that is no plain file, or that is damaged is refused.
     */
    @Override
    public SealKey load() {
        try {
            return read();
        } catch (NoSuchFileException e) {
            throw Fault.GENERAL_ERROR.because(
                    "there is no seal key at " + file + ": restore it from your backup"
                            + (isShared ? "" : ", or set " + setting + " to its path"),
                    e);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>A new file is private, as are the folders that are made for it. It appears whole or not at all.
     */
    @Override
    public SealKey loadOrCreate(SecureRandom random) {
        try {
            return read();
        } catch (NoSuchFileException e) {
            create(random);
            return load();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private SealKey read() throws IOException {
        if (isShared && Host.isLinux()) {
            try (OpenFolder folder = OpenFolder.open(Objects.requireNonNull(file.getParent()))) {
                return parse(Channels.newInputStream(folder.open(String.valueOf(file.getFileName()), false)));
            }
        }
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw Fault.GENERAL_ERROR.because("the seal key " + file + " is not a regular file: check " + setting);
        }
        Access access = Access.of(file);
        if (!isShared && !access.isWithin(Access.Limit.PRIVATE)) {
            throw Fault.GENERAL_ERROR.because("the seal key " + file + " is open to other users ("
                    + access.description() + "): if nobody has read it, run "
                    + access.remedy(Access.Limit.PRIVATE, ShellCommand.quote(file)));
        }
        return parse(Files.newInputStream(file));
    }

    private SealKey parse(InputStream in) throws IOException {
        byte[] text;
        try (in) {
            text = in.readNBytes(2 * SealKeyText.LENGTH);
        }
        try {
            return new SealKey(SealKeyText.parse(text, file), location());
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private void create(SecureRandom random) {
        Path folder = file.getParent();
        if (folder == null) {
            throw Fault.GENERAL_ERROR.because(
                    "the seal key cannot be " + file + ": set " + setting + " to the path of a file");
        }
        Path temporary = Durable.aside(file);
        try {
            Access access = Access.of(PrivateFiles.createFolders(folder));
            if (!isShared && !access.isWithin(Access.Limit.NO_OTHER_WRITER)) {
                throw Fault.GENERAL_ERROR.because("other users can write to " + folder + " (" + access.description()
                        + "), where the seal key would be created: run "
                        + access.remedy(Access.Limit.NO_OTHER_WRITER, ShellCommand.quote(folder))
                        + ", or change " + setting);
            }
            try {
                writeNew(temporary, random);
                Durable.publish(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (FileAlreadyExistsException e) {
            if (!Files.exists(file)) {
                throw unwritable(e);
            }
            // Another process made it first; both use its key.
        } catch (IOException | UnsupportedOperationException e) {
            throw unwritable(e);
        }
    }

    private static void writeNew(Path temporary, SecureRandom random) throws IOException {
        byte[] text;
        try (SecretBytes key = SecretBytes.random(SealKey.LENGTH, random)) {
            text = SealKeyText.format(key);
        }
        try {
            Durable.write(PrivateFiles.create(temporary), text);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private HsmException unreadable(IOException cause) {
        return Fault.GENERAL_ERROR.because(
                "the seal key " + file + " cannot be read (" + cause + "): check its owner and permissions", cause);
    }

    private HsmException unwritable(Exception cause) {
        return Fault.GENERAL_ERROR.because(
                "the seal key cannot be created at " + file + " (" + cause + "): set " + setting
                        + " to a writable path on a local file system",
                cause);
    }
}
