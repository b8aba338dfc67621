// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static java.util.regex.Pattern.DOTALL;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.KeyGenerator;
import javax.tools.ToolProvider;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.KeyUsage;

/** Runs the programs of the pages for Java users, one after the other in one JVM, with each of several configurations. */
public final class PagePrograms {
    private static final Path PAGES = Path.of("..", "docs", "use");

    /** The number behind the language is the JDK that a program needs. */
    private static final Pattern PROGRAM = Pattern.compile("```java( \\d+)?\n(.*?public class (\\w+) .*?)```", DOTALL);

    private static final Pattern LIBRARY = Pattern.compile("import (?!javax?\\.|org\\.ferrohsm\\.)");

    private PagePrograms() {}

    /**
     * Returns how many programs have run, or throws with their output.
     *
     * @param libraries whether the class path has what the programs for libraries need
     * @param configurations arguments for the provider's {@code configure}
     */
    public static long run(Path folder, String pin, boolean libraries, List<String> configurations) throws Exception {
        Path sources = Files.createDirectories(folder.resolve("programs"));
        for (String page : List.of("java.md", "java-examples.md")) {
            for (MatchResult found : PROGRAM.matcher(Files.readString(PAGES.resolve(page)))
                    .results()
                    .toList()) {
                int jdk = found.group(1) == null
                        ? 0
                        : Integer.parseInt(found.group(1).strip());
                if (Runtime.version().feature() >= jdk
                        && (libraries || !LIBRARY.matcher(found.group(2)).find())) {
                    Files.writeString(sources.resolve(found.group(3) + ".java"), found.group(2));
                }
            }
        }
        List<String> command = new ArrayList<>(List.of(TestProcess.jdk("java")));
        command.addAll(ChildJvm.longRunOptions());
        command.addAll(List.of("-cp", TestProcess.classPath(), PagePrograms.class.getName(), sources.toString()));
        command.addAll(configurations);
        TestProcess.Result result = TestProcess.run(folder, Map.of("PIN", pin), command);
        if (result.status() != 0) {
            throw new AssertionError(result.output());
        }
        return result.output().lines().filter(line -> line.startsWith("--- ")).count();
    }

    /** Creates the keys that the page's commands create, and returns the CKA_UNIQUE_ID of the one that has to be trusted. */
    public static String createKeys(Provider provider, String pin) throws Exception {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, pin.toCharArray());
        certify(provider, store, "EC", "web", "localhost");
        certify(provider, store, "RSA", "office", "office");
        KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
        generator.init(FerroKeySpec.builder()
                .label("transport")
                .usages(KeyUsage.WRAP, KeyUsage.UNWRAP)
                .build());
        return ((OpaqueKey) generator.generateKey()).reference().uniqueId();
    }

    private static void certify(Provider provider, KeyStore store, String algorithm, String alias, String subject)
            throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, provider);
        generator.initialize(FerroKeySpec.builder()
                .label(alias)
                .keySize(algorithm.equals("RSA") ? 2048 : 256)
                .build());
        KeyPair pair = generator.generateKeyPair();
        Certificate certificate =
                TestCertificates.selfSigned(subject, pair, TestCertificates.algorithm(pair.getPrivate()), provider);
        store.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {certificate});
    }

    /** The arguments are the folder of the sources, and the configurations. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        List<String> names = compile(folder);
        int failures = 0;
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            for (String configuration : List.of(arguments).subList(1, arguments.length)) {
                // Java then ignores the provider that a program adds.
                Security.removeProvider(FerroHsmProvider.NAME);
                Security.addProvider(new FerroHsmProvider().configure(configuration));
                for (String name : names) {
                    System.out.println("\n--- " + name); // what went before may have ended within a line
                    try {
                        loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
                    } catch (InvocationTargetException e) {
                        System.out.println("failed: " + e.getCause() + ", with\n" + configuration);
                        failures++;
                    }
                }
            }
        }
        System.exit(Math.min(failures, 1));
    }

    private static List<String> compile(Path folder) throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.list(folder)) {
            sources = files.sorted().toList();
        }
        String[] options = Stream.concat(
                        Stream.of("-proc:none"), sources.stream().map(Path::toString))
                .toArray(String[]::new);
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, options) != 0) {
            System.exit(1);
        }
        return sources.stream()
                .map(source -> String.valueOf(source.getFileName()).replace(".java", ""))
                .toList();
    }
}
