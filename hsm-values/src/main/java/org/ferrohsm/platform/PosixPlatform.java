// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Linux with any C library, and macOS. */
final class PosixPlatform implements Platform {

    private static final String UID = "uid:";
    private static final int FILE_TYPE = 0xF000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xC000;

    private static final int NAME_FIELD = 0;
    private static final int UID_FIELD = 2;

    private final boolean isLinux;

    PosixPlatform(boolean isLinux) {
        this.isLinux = isLinux;
    }

    /** Asked once, because each answer takes a process. */
    private static final class Sysctl {
        static final Optional<String> HOST = SystemProgram.answer("/usr/sbin/sysctl", "-n", "kern.hostname");
        static final Optional<String> BOOT = SystemProgram.answer("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid");

        private Sysctl() {}
    }

    @Override
    public Optional<String> hostName() {
        return isLinux ? read("/proc/sys/kernel/hostname") : Sysctl.HOST;
    }

    @Override
    public Optional<String> boot() {
        return isLinux ? read("/proc/sys/kernel/random/boot_id") : Sysctl.BOOT;
    }

    private static Optional<String> read(String file) {
        try {
            return Optional.of(Files.readString(Path.of(file)).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isOutputPipe() {
        try {
            int type = (Integer) Files.getAttribute(Path.of(isLinux ? "/proc/self/fd/1" : "/dev/fd/1"), "unix:mode")
                    & FILE_TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String account() {
        try {
            if (isLinux) {
                return Accounts.owning(Path.of("/proc/self"));
            }
            UnixSystem system = new UnixSystem();
            // Java 17 reports uid 0 for an account without a name.
            if (system.getUsername() != null) {
                return UID + system.getUid();
            }
        } catch (IOException | UnsupportedOperationException | LinkageError e) {
            // A chroot without /proc, or a runtime without the module jdk.security.auth.
        }
        Optional<String> number = isLinux ? Optional.empty() : SystemProgram.answer("/usr/bin/id", "-u");
        return number.map(UID::concat).orElse("user:" + System.getProperty("user.name"));
    }

    /** A minimal image has no {@code id}. */
    @Override
    public Optional<String> accountOf(String user) {
        return SystemProgram.answer("id", "-u", "--", user)
                .or(() -> inPasswd(NAME_FIELD, user, UID_FIELD))
                .filter(number -> number.matches("[0-9]+"))
                .map(UID::concat);
    }

    /** BusyBox's {@code id} takes no number, but its systems have all their users in /etc/passwd. */
    @Override
    public Optional<String> userOf(String account) {
        if (!account.matches("uid:[0-9]+")) {
            return Optional.empty();
        }
        String number = account.substring(UID.length());
        return inPasswd(UID_FIELD, number, NAME_FIELD).or(() -> SystemProgram.answer("id", "-un", "--", number));
    }

    private static Optional<String> inPasswd(int knownField, String value, int wantedField) {
        return read("/etc/passwd").stream()
                .flatMap(String::lines)
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > UID_FIELD && fields[knownField].equals(value))
                .map(fields -> fields[wantedField])
                .findFirst();
    }

    /** The XDG base directory specification. */
    @Override
    public Locations locations(Map<String, String> environment, @Nullable String userHome) {
        Optional<Path> home = Locations.absolute(environment.get("HOME")).or(() -> Locations.absolute(userHome));
        return new Locations(
                home,
                ours(environment.get("XDG_CONFIG_HOME"), home, ".config"),
                ours(environment.get("XDG_DATA_HOME"), home, ".local/share"),
                Locations.absolute(environment.get("XDG_RUNTIME_DIR"))
                        .orElse(Path.of("/run"))
                        .resolve("ferrohsm"),
                Path.of("/etc/ferrohsm"));
    }

    private static Optional<Path> ours(@Nullable String given, Optional<Path> home, String below) {
        return Locations.absolute(given)
                .or(() -> home.map(folder -> folder.resolve(below)))
                .map(folder -> folder.resolve("ferrohsm"));
    }

    @Override
    public FileAttribute<?> privateAttribute(boolean isFolder) {
        return mode(isFolder ? "rwx------" : "rw-------");
    }

    @Override
    public FileAttribute<?>[] publicAttributes() {
        return new FileAttribute<?>[] {mode("rw-r--r--")};
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    @Override
    public void confirmPrivate(Path path) {
        // The umask can only take permissions away.
    }

    @Override
    public boolean isOwn(Path path) throws IOException {
        return Accounts.owning(path, LinkOption.NOFOLLOW_LINKS).equals(account())
                && !Files.isSymbolicLink(path)
                && access(path).isWithin(Access.Limit.PRIVATE);
    }

    @Override
    public Access access(Path path) throws IOException {
        return new Mode(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
    }

    /** @param description for example {@code rw-r-----} */
    private record Mode(String description) implements Access {

        @Override
        public boolean isWithin(Limit limit) {
            return description.matches(
                    switch (limit) {
                        case PRIVATE -> "...------";
                        case NO_OTHER_WRITER -> "....-..-.";
                        case NO_GROUP_WRITE -> "....-....";
                        case NO_WORLD_WRITE -> ".......-.";
                        case NO_WORLD_READ -> "......-..";
                    });
        }

        @Override
        public String remedy(Limit limit, String quotedPath) {
            String mode = switch (limit) {
                case PRIVATE -> "600";
                case NO_OTHER_WRITER -> "go-w";
                case NO_GROUP_WRITE -> "g-w";
                case NO_WORLD_WRITE -> "o-w";
                case NO_WORLD_READ -> "o-r";
            };
            return "chmod " + mode + " " + quotedPath;
        }
    }

    @Override
    public void copyAccess(Path from, Path to) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view =
                Files.getFileAttributeView(to, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setPermissions(wanted.permissions());
        try {
            view.setGroup(wanted.group());
            view.setOwner(wanted.owner());
        } catch (FileSystemException e) {
            // Only root can give a file away. Users who share a store reach it through its group.
        }
    }

    @Override
    public boolean inheritsAccess() {
        return false;
    }

    @Override
    public void flush(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void publish(Path fresh, Path file) throws IOException {
        Files.createLink(file, fresh);
        Files.delete(fresh);
    }

    @Override
    public void move(Path fresh, Path file) throws IOException {
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public boolean deletesOpenFiles() {
        return true;
    }

    @Override
    public void lock(FileChannel file) throws IOException {
        file.lock();
    }

    @Override
    public Object volume(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }
}
