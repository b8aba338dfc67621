// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Another process on the classes of the tests, with their JDK; its stderr is that of the tests. */
public final class ChildJvm {
    /** Options for large memory pages, which save a JVM that ends soon a tenth of its time. Only Linux has them. */
    public static final String LARGE_PAGES = System.getProperty("os.name", "").equals("Linux")
            ? "-XX:+UseTransparentHugePages -Xlog:pagesize=off"
            : "-XX:-UseLargePages";

    /**
     * Options for a faster start. The JVM does not verify bytecode, which the tests' own JVM does for the same classes, and does not
     * move the class-data archive to a random address.
     */
    public static final String QUICK_START =
            "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0";

    private static final String NATIVE = "ferrohsm.native.dir";
    private static final String DIRECTIVES = "optimise-arithmetic.json";
    /** Java opens every jar to look for services. Jars from the repository stay out, unless the product or JUnit needs them. */
    private static final String OTHER_LIBRARIES =
            "(?!.*/(target|ferrohsm|bouncycastle|cryptools|xerial|postgresql|slf4j|fasterxml|picocli|junit|opentest4j)/).*\\.jar";

    private static final String CLASS_PATH = Stream.of(
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                            .replace(File.separatorChar, '/')
                            .split(File.pathSeparator))
            .filter(entry -> !entry.matches(OTHER_LIBRARIES))
            .map(entry -> entry.matches(".*/(bcprov|AmazonCorretto)[^/]*")
                            && !System.getProperty("java.vendor", "").startsWith("Oracle")
                    ? unsigned(entry)
                    : entry)
            .collect(Collectors.joining(File.pathSeparator));

    private ChildJvm() {}

    /** A copy of an engine's jar that loads as fast as the product's: see scripts/unsign.sh. */
    private static String unsigned(String jar) {
        try {
            Path copy = Files.createTempFile("engine", ".jar");
            copy.toFile().deleteOnExit();
            Files.copy(Path.of(jar), copy, StandardCopyOption.REPLACE_EXISTING);
            try (FileSystem zip = FileSystems.newFileSystem(copy);
                    DirectoryStream<Path> signatures =
                            Files.newDirectoryStream(zip.getPath("META-INF"), "*.{SF,RSA,DSA,EC}")) {
                for (Path signature : signatures) {
                    Files.delete(signature);
                }
                Files.writeString(zip.getPath("META-INF/MANIFEST.MF"), "Multi-Release: true\n");
            }
            return copy.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Options for a JVM that ends soon, including the class path. */
    public static List<String> options() {
        List<String> options = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:Tier3InvocationThreshold=1000",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Djava.locale.providers=HOST",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                CLASS_PATH));
        options.addAll(List.of((QUICK_START + " " + LARGE_PAGES).split(" ")));
        if (System.getProperty(NATIVE) != null) {
            options.add("-D" + NATIVE + "=" + System.getProperty(NATIVE));
        }
        return options;
    }

    /** Returns the compiler and memory options of the tests' own JVM, for another one that also computes for many seconds. */
    public static List<String> longRunOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:") || option.startsWith("-Xlog:"))
                .toList();
    }

    /** The command line of a JVM that ends soon; {@code words} are more options, the main class and its arguments. */
    public static List<String> command(String... words) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options());
        command.addAll(List.of(words));
        return command;
    }

    /** The same for a JVM that computes for many seconds, and therefore compiles as the tests' own does. */
    public static List<String> longRunCommand(String... words) {
        List<String> command = command();
        command.removeIf(option -> option.startsWith("-XX:Tier"));
        command.addAll(longRunOptions());
        command.addAll(List.of(words));
        return command;
    }

    /** Starts {@code main} with these arguments. */
    public static Process start(Class<?> main, String... arguments) throws IOException {
        List<String> command = command(main.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /**
     * Options for a JVM of the built product that computes for seconds, but ends before optimising anything else would pay off. They are
     * split at blanks, which the project's path may have, so the directives are copied to {@code folder}.
     */
    public static String optimisingOnlyCryptography(Path folder) {
        try {
            Path directives = Files.copy(
                    Path.of(System.getProperty("project.folder"), ".mvn", DIRECTIVES),
                    folder.resolve(DIRECTIVES),
                    StandardCopyOption.REPLACE_EXISTING);
            return QUICK_START + " -XX:-DisplayVMOutput -XX:-C1ProfileCalls -XX:-C1ProfileBranches"
                    + " -XX:-C1ProfileCheckcasts -XX:TypeProfileLevel=0 " + LARGE_PAGES + " -XX:CompilerDirectivesFile="
                    + directives;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
