// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT;
import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.OverrideCompatibilityChange;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiSemanticVersionLevel;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javassist.ClassPool;
import javassist.CtClass;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the Java API, which the manual lists, with that of the last release. released/api.sh makes that release's jar. */
@Tag("slow")
class JavaApiTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/1.2.0/api.jar");

    @TempDir
    static Path folder;

    /** Today's class files, by the names that the release has. */
    private static Map<String, byte[]> today;

    @BeforeAll
    static void readClasses() throws IOException {
        today = new TreeMap<>();
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {compiledSdk().toUri().toURL()}, JavaApiTest.class.getClassLoader())) {
            for (String name : releasedClasses()) {
                try (InputStream in = classes.getResourceAsStream(name)) {
                    if (in != null) {
                        today.put(name, in.readAllBytes());
                    }
                }
            }
        }
    }

    @Test
    void a_program_that_was_compiled_against_the_last_release_still_links() throws IOException {
        assertEquals("", breaks(today));
    }

    @Test
    void a_removed_method_or_class_is_reported() throws Exception {
        String provider = "org/ferrohsm/jca/FerroHsmProvider.class";
        CtClass changed = new ClassPool(true).makeClass(new ByteArrayInputStream(today.get(provider)));
        changed.removeMethod(changed.getDeclaredMethod("close"));
        Map<String, byte[]> broken = new TreeMap<>(today);
        broken.put(provider, changed.toBytecode());
        broken.remove("org/ferrohsm/test/TestToken.class");

        String report = breaks(broken);

        assertTrue(report.contains("REMOVED METHOD: PUBLIC(-) void close()"), report);
        assertTrue(report.contains("org.ferrohsm.test.TestToken"), report);
    }

    @Test
    void the_manual_lists_each_exported_package_and_each_that_the_last_release_offered() throws IOException {
        Set<String> offered = new TreeSet<>();
        releasedClasses()
                .forEach(name ->
                        offered.add(name.substring(0, name.lastIndexOf('/')).replace('/', '.')));
        for (String module : List.of(
                "jca-provider", "ferrohsm-test", "hsm-client", "hsm-values", "pkcs11-wire", "sdk/java/client")) {
            offered.addAll(found(
                    "exports ([\\w.]+);", Files.readString(Path.of("..", module, "src/main/module/module-info.java"))));
        }
        String section = Files.readString(Path.of("../docs/use/java.md"))
                .split("\n## The API\n", -1)[1]
                .split("\n## ", -1)[0];

        assertEquals(offered, found("`(org\\.ferrohsm[a-z.]*)`", section));
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(toCollection(TreeSet::new));
    }

    private static List<String> releasedClasses() throws IOException {
        try (ZipFile jar = new ZipFile(RELEASED.toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .toList();
        }
    }

    /** The SDK has a build of its own, which runs after this one. */
    private static Path compiledSdk() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("sdk"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
        for (String module : List.of("client", "tink")) {
            try (Stream<Path> files = Files.walk(Path.of("../sdk/java", module, "src/main/java"))) {
                files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
            }
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        return classes;
    }

    /** What japicmp says of the changes that break a compiled program; empty if there are none. */
    private static String breaks(Map<String, byte[]> classes) throws IOException {
        Path jar = Files.createTempFile(folder, "api", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> each : classes.entrySet()) {
                out.putNextEntry(new ZipEntry(each.getKey()));
                out.write(each.getValue());
            }
        }
        Options options = Options.newDefault();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setOutputOnlyBinaryIncompatibleModifications(true);
        JarArchiveComparatorOptions rules = JarArchiveComparatorOptions.of(options);
        // Callers and implementations of such a method still link (JLS 13.5.7).
        rules.addOverrideCompatibilityChange(new OverrideCompatibilityChange(
                METHOD_ABSTRACT_NOW_DEFAULT, true, true, JApiSemanticVersionLevel.MINOR));
        List<JApiClass> compared = new JarArchiveComparator(rules)
                .compare(new JApiCmpArchive(RELEASED.toFile(), "released"), new JApiCmpArchive(jar.toFile(), "today"));
        return compared.stream().allMatch(JApiClass::isBinaryCompatible)
                ? ""
                : new StdoutOutputGenerator(options, compared).generate();
    }
}
