// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import com.sun.security.auth.module.NTSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Windows, with ACLs in place of modes. */
final class WindowsPlatform implements Platform {

    private static final String FOLDER = "FerroHSM";
    private static final int MOVE_ATTEMPTS = 40;
    private static final int MOVE_PAUSE_MILLIS = 50;

    /** Windows counts its boots in the registry. Asked once, because the answer takes a process. */
    private static final class Boot {
        private static final String KEY =
                "HKLM\\SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Memory Management\\PrefetchParameters";

        static final Optional<String> NUMBER = Locations.absolute(System.getenv("SystemRoot"))
                .flatMap(windows -> SystemProgram.answer(
                        windows.resolve("System32\\reg.exe").toString(), "query", KEY, "/v", "BootId"))
                .map(answer -> answer.substring(answer.lastIndexOf(' ') + 1))
                .filter(number -> number.matches("0x\\p{XDigit}+"));

        private Boot() {}
    }

    @Override
    public Optional<String> hostName() {
        return Optional.ofNullable(System.getenv("COMPUTERNAME"));
    }

    @Override
    public Optional<String> boot() {
        return Boot.NUMBER.map(number -> hostName().orElse("") + "-" + number);
    }

    /** Java cannot tell, so output that was lost is always reported. */
    @Override
    public boolean isOutputPipe() {
        return false;
    }

    @Override
    public String account() {
        try {
            return "sid:" + new NTSystem().getUserSID();
        } catch (LinkageError e) {
            throw new IllegalStateException(
                    "this Java cannot tell the Windows account: add the module jdk.security.auth to it", e);
        }
    }

    /** Java can look up no SID but this process's own. */
    @Override
    public Optional<String> accountOf(String user) {
        return user.equalsIgnoreCase(System.getProperty("user.name")) || user.equalsIgnoreCase(WindowsAcl.userName())
                ? Optional.of(account())
                : Optional.empty();
    }

    @Override
    public Optional<String> userOf(String account) {
        return account.equals(account()) ? Optional.of(WindowsAcl.userName()) : Optional.empty();
    }

    /**
     * HOME comes last and the XDG variables do not count, because only some shells set them, and every shell must find the same
     * tokens. The machine's file is not in ProgramData, where any user could create it.
     */
    @Override
    public Locations locations(Map<String, String> environment, @Nullable String userHome) {
        Optional<Path> home = folder(environment, "USERPROFILE")
                .or(() -> folder(environment, "HOME"))
                .or(() -> Locations.absolute(userHome));
        Optional<Path> ours = folder(environment, "LOCALAPPDATA")
                .or(() -> home.map(folder -> folder.resolve("AppData\\Local")))
                .map(folder -> folder.resolve(FOLDER));
        Path machine = folder(environment, "ProgramFiles")
                .orElse(Path.of("C:\\Program Files"))
                .resolve(FOLDER);
        return new Locations(
                home,
                ours.map(folder -> folder.resolve("config")),
                ours.map(folder -> folder.resolve("data")),
                ours.orElse(machine).resolve("run"),
                machine);
    }

    private static Optional<Path> folder(Map<String, String> environment, String variable) {
        return environment.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(variable))
                .findFirst()
                .flatMap(entry -> Locations.absolute(entry.getValue()));
    }

    private record AclAttribute(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {
        @Override
        public String name() {
            return "acl:acl";
        }
    }

    @Override
    public FileAttribute<?> privateAttribute(boolean isFolder) throws IOException {
        return new AclAttribute(WindowsAcl.privateEntries(isFolder));
    }

    @Override
    public FileAttribute<?>[] publicAttributes() {
        return new FileAttribute<?>[0];
    }

    /** Java cannot mark an ACL as protected, so a file system or a server may have added what the folder hands down.
     * A FAT stick has no permissions here, as on Linux, and shares and backups must still go straight to one. */
    @Override
    public void confirmPrivate(Path path) throws IOException {
        if (!access(path).isWithin(Access.Limit.PRIVATE)
                && Files.getFileStore(path).supportsFileAttributeView("acl")) {
            WindowsAcl.view(path).setAcl(WindowsAcl.privateEntries(Files.isDirectory(path)));
            if (!access(path).isWithin(Access.Limit.PRIVATE)) {
                throw new FileSystemException(
                        path.toString(), null, "its volume does not keep other users out: choose a local folder");
            }
            if (Files.isRegularFile(path)) {
                requireNoReader(path);
            }
        }
    }

    /** Whoever has opened the file under its first ACL could go on reading it. Windows refuses this open while there is a reader. */
    private static void requireNoReader(Path file) throws IOException {
        try {
            // The compiler's warning about this class cannot be turned off.
            OpenOption alone = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("NOSHARE_READ")
                    .get(null);
            FileChannel.open(file, StandardOpenOption.WRITE, alone).close();
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "this Java cannot make " + file + " private: add the module jdk.unsupported to it", e);
        } catch (FileSystemException e) {
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "another program may have opened it before it was private: choose a private folder");
        }
    }

    @Override
    public boolean isOwn(Path path) throws IOException {
        BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        WindowsAcl acl = WindowsAcl.of(path);
        // Junctions count as "other".
        return !found.isSymbolicLink()
                && !found.isOther()
                && acl.isTrusted(acl.owner())
                && acl.isWithin(Access.Limit.PRIVATE);
    }

    @Override
    public Access access(Path path) throws IOException {
        return WindowsAcl.of(path);
    }

    @Override
    public void copyAccess(Path from, Path to) throws IOException {
        WindowsAcl wanted = WindowsAcl.of(from);
        WindowsAcl found = WindowsAcl.of(to);
        if (!wanted.admitsOwner(found.owner())) {
            throw new FileSystemException(
                    to.toString(),
                    null,
                    "it belongs to " + found.owner().getName() + ", who cannot write to " + from.getFileName()
                            + ": move the store to a folder that only you can write to, and this file too if you trust that user");
        }
        if (!found.entries().equals(wanted.entries())) {
            WindowsAcl.view(to).setAcl(wanted.entries());
        }
    }

    @Override
    public boolean inheritsAccess() {
        return true;
    }

    /** Java cannot open a folder. NTFS writes its journal, and with it the names, when a file is flushed. */
    @Override
    public void flush(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
    }

    /** Without options, this move is atomic and never replaces. */
    @Override
    public void publish(Path fresh, Path file) throws IOException {
        flush(Files.move(fresh, file));
    }

    /** A reader or a virus scanner that has either file open blocks the move for a moment. */
    @Override
    public void move(Path fresh, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (FileSystemException e) {
                if (attempt == MOVE_ATTEMPTS || Files.notExists(fresh) || !pause()) {
                    throw e;
                }
            }
        }
    }

    private static boolean pause() {
        try {
            Thread.sleep(MOVE_PAUSE_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean deletesOpenFiles() {
        return false;
    }

    /** Locked bytes cannot be read, so the lock is on a byte that no file has. */
    @Override
    public void lock(FileChannel file) throws IOException {
        file.lock(Long.MAX_VALUE - 1, 1, false);
    }

    @Override
    public Object volume(Path path) throws IOException {
        return Files.getFileStore(path);
    }
}
