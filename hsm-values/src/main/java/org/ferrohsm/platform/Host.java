// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The machine that this process runs on. */
public final class Host {

    private static final String SYSTEM = System.getProperty("os.name", "");
    private static final boolean IS_LINUX = SYSTEM.equals("Linux");
    private static final boolean IS_WINDOWS = SYSTEM.startsWith("Windows");

    static final Platform PLATFORM = IS_WINDOWS ? new WindowsPlatform() : new PosixPlatform(IS_LINUX);

    private Host() {}

    public static boolean isLinux() {
        return IS_LINUX;
    }

    public static boolean isWindows() {
        return IS_WINDOWS;
    }

    /** The command in an installation. */
    public static Path launcher(Path home) {
        return home.resolve(IS_WINDOWS ? "bin/ferrohsm.exe" : "bin/ferrohsm");
    }

    /** The PKCS#11 library in an installation. */
    public static Path library(Path home) {
        return home.resolve("lib").resolve(System.mapLibraryName("ferrohsm-pkcs11"));
    }

    /** How to start a program on the PATH. Windows would first look in the current folder, where anybody may have put one. */
    public static String program(String name) throws IOException {
        return IS_WINDOWS ? findExe(name, Objects.requireNonNullElse(System.getenv("PATH"), "")) : name;
    }

    static String findExe(String name, String path) throws IOException {
        String file = name.contains(".") ? name : name + ".exe";
        return Stream.of(path.replace("\"", "").split(";"))
                .map(File::new)
                .filter(File::isAbsolute)
                .map(folder -> new File(folder, file))
                .filter(File::isFile)
                .findFirst()
                .orElseThrow(() -> new IOException(file + " is not on the PATH"))
                .toString();
    }

    public static boolean has(Feature feature) {
        return IS_LINUX;
    }

    /** Why the feature is missing and what to use instead; empty if it is here. */
    public static Optional<String> refusal(Feature feature) {
        return has(feature) ? Optional.empty() : Optional.of(feature.refusal(SYSTEM));
    }

    /** Whether {@code /bin/sh} is the system's. On Windows, any user could create a program with that path. */
    public static boolean hasPosixShell() {
        return !IS_WINDOWS;
    }

    /** For example {@code Linux 6.1.0, amd64}. */
    public static String description() {
        return SYSTEM + " " + System.getProperty("os.version") + ", " + System.getProperty("os.arch");
    }

    /** The Maven classifier of native code for this machine, such as {@code linux-x86_64} or {@code osx-aarch_64}. */
    public static String classifier() {
        String system = IS_LINUX ? "linux" : IS_WINDOWS ? "windows" : "osx";
        return system + ("aarch64".equals(System.getProperty("os.arch")) ? "-aarch_64" : "-x86_64");
    }

    /** The machine's name, found without asking the network. */
    public static Optional<String> name() {
        return PLATFORM.hostName();
    }

    /**
     * Names the span in which {@link System#nanoTime} is one count: the machine's boot or, on a machine that does not tell, this
     * process.
     */
    public static String boot() {
        return PLATFORM.boot().orElseGet(() -> {
            ProcessHandle self = ProcessHandle.current();
            return "process " + self.pid() + " "
                    + self.info().startInstant().map(Object::toString).orElse("");
        });
    }

    /** The encoding that the reader of a standard stream expects. {@code stream} is {@code stdout} or {@code stderr}. */
    public static Charset charsetOf(String stream) {
        String locale = System.getProperty("native.encoding", "UTF-8");
        if (!IS_WINDOWS) {
            return Charset.forName(locale);
        }
        // Java names a console's code page. Files and pipes get UTF-8, because Cp1252 would turn most letters into "?".
        String console =
                System.getProperty("sun." + stream + ".encoding", System.getProperty(stream + ".encoding", locale));
        return console.equals(locale) || !Charset.isSupported(console)
                ? StandardCharsets.UTF_8
                : Charset.forName(console);
    }

    /** Whether a program reads the standard output, and may stop when it has what it wants ({@code | head}). */
    public static boolean isOutputPipe() {
        return PLATFORM.isOutputPipe();
    }
}
