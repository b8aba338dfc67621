// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An open folder in which root can work although another account may change it, or the way to it. Root's links are followed, and
 * another account's only to what that account owns. For any user but root, and off Linux, this works by path.
 */
public final class HeldFolder implements Closeable {
    private static final String ROOT = "uid:0";
    private static final int MOST_LINKS = 40;
    /** Longer than a tick of the clock that stamps files. */
    private static final Duration TICK = Duration.ofMillis(25);

    @FunctionalInterface
    private interface Check {
        void on(PosixFileAttributes target) throws IOException;
    }

    private final Path path;
    private final @Nullable SecureDirectoryStream<Path> held;

    private HeldFolder(Path path, @Nullable SecureDirectoryStream<Path> held) {
        this.path = path;
        this.held = held;
    }

    public static HeldFolder open(Path folder) throws IOException {
        return isNeeded() ? open(folder.toAbsolutePath(), MOST_LINKS) : new HeldFolder(folder, null);
    }

    /** Opens a file by the same rule for links. */
    public static InputStream read(Path file) throws IOException {
        return isNeeded() ? read(file.toAbsolutePath(), MOST_LINKS, target -> {}) : Files.newInputStream(file);
    }

    private static boolean isNeeded() {
        return Host.isLinux() && Accounts.isRoot();
    }

    @SuppressWarnings("StreamResourceLeak") // The result closes it.
    private static HeldFolder open(Path folder, int linksLeft) throws IOException {
        Path above = folder.getParent();
        // What no other account can replace is opened by path, since root may be unable to list the folders above it.
        if (above == null
                || (OtherAccounts.wayToChange(above).isEmpty() && Files.isDirectory(folder, NOFOLLOW_LINKS))) {
            Path real = folder.toRealPath();
            if (Files.newDirectoryStream(real) instanceof SecureDirectoryStream<Path> top) {
                return new HeldFolder(real, top);
            }
            throw new FileSystemException(folder.toString(), null, "this Java cannot hold a folder open");
        }
        Path name = folder.getFileName();
        try (HeldFolder parent = open(above, linksLeft)) {
            PosixFileAttributes found = parent.view(name).readAttributes();
            if (!found.isSymbolicLink()) {
                if (!found.isDirectory()) {
                    throw new FileSystemException(folder + " is not a folder");
                }
                return new HeldFolder(
                        parent.path.resolve(name).normalize(), parent.held().newDirectoryStream(name, NOFOLLOW_LINKS));
            }
            HeldFolder target = open(parent.target(name, found, linksLeft), linksLeft - 1);
            try {
                requireAllowed(folder, found, target.view(Path.of(".")).readAttributes());
                return target;
            } catch (IOException e) {
                target.close();
                throw e;
            }
        }
    }

    private static InputStream read(Path file, int linksLeft, Check check) throws IOException {
        Path name = Objects.requireNonNullElse(file.getFileName(), file);
        try (HeldFolder parent = open(Objects.requireNonNullElse(file.getParent(), file), linksLeft)) {
            PosixFileAttributes found = parent.view(name).readAttributes();
            if (found.isSymbolicLink()) {
                return read(parent.target(name, found, linksLeft), linksLeft - 1, target -> {
                    check.on(target);
                    requireAllowed(file, found, target);
                });
            }
            check.on(found);
            if (!found.isRegularFile()) {
                throw new FileSystemException(file + " is not a file");
            }
            return Channels.newInputStream(parent.held().newByteChannel(name, Set.of(READ, NOFOLLOW_LINKS)));
        }
    }

    /** Java reads a link by path only, so another account could exchange it for that moment. The folders' times would show that. */
    private Path target(Path name, PosixFileAttributes link, int linksLeft) throws IOException {
        if (linksLeft == 0) {
            throw new FileSystemException(path.resolve(name) + " is in a circle of links, or keeps changing");
        }
        List<Object> before = changeTimes();
        if (!before.isEmpty()) {
            LockSupport.parkNanos(TICK.toNanos());
        }
        Path target = Links.target(path.resolve(name));
        boolean isSame = Files.getOwner(path.resolve(name), NOFOLLOW_LINKS).equals(link.owner())
                && path.toRealPath().equals(path)
                && before.equals(changeTimes());
        return isSame ? target : target(name, link, linksLeft - 1);
    }

    /** Of this folder and those above it, as far as they are not root's. An owner cannot set these times. */
    private List<Object> changeTimes() throws IOException {
        List<Object> times = new ArrayList<>();
        for (Path each = path; each != null; each = each.getParent()) {
            if (!Accounts.owning(each, NOFOLLOW_LINKS).equals(ROOT)) {
                times.add(Files.getAttribute(each, "unix:ctime", NOFOLLOW_LINKS));
            }
        }
        return times;
    }

    private static void requireAllowed(Path path, PosixFileAttributes link, PosixFileAttributes target)
            throws IOException {
        if (!link.owner().equals(target.owner()) && !link.owner().equals(principal(ROOT))) {
            throw new FileSystemException(path + " is a link of " + link.owner().getName() + " to what belongs to "
                    + target.owner().getName() + ": remove it or, if you made it, give it to root with chown -h");
        }
    }

    /** Opens a private file that does not exist yet, for writing. */
    public FileChannel create(Path name) throws IOException {
        return held == null
                ? PrivateFiles.create(path.resolve(name))
                : (FileChannel)
                        held.newByteChannel(name, Set.of(CREATE_NEW, WRITE), Host.PLATFORM.privateAttribute(false));
    }

    /** As {@link Accounts#give}. */
    public void give(Path name, String account) throws IOException {
        if (held == null || !account.startsWith("uid:")) {
            Accounts.give(path.resolve(name), account);
        } else {
            view(name).setOwner(principal(account));
        }
    }

    /** As {@link Durable#move}. */
    public void move(Path name, Path newName) throws IOException {
        if (held == null) {
            Durable.move(path.resolve(name), path.resolve(newName));
        } else {
            held.move(name, held, newName);
        }
    }

    /** Returns false if there is no such file. */
    public boolean delete(Path name) throws IOException {
        if (held == null) {
            return Files.deleteIfExists(path.resolve(name));
        }
        try {
            held.deleteFile(name);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        if (held != null) {
            held.close();
        }
    }

    private SecureDirectoryStream<Path> held() {
        return Objects.requireNonNull(held);
    }

    private PosixFileAttributeView view(Path name) {
        return held().getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    }

    /** Java takes a number for a name, as a signed one. */
    private static UserPrincipal principal(String account) throws IOException {
        int number = Integer.parseUnsignedInt(account.substring(account.indexOf(':') + 1));
        return Path.of("")
                .getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(Integer.toString(number));
    }
}
