// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits a library and an application that uses it, and compares each result with a clean build. */
class IncrementalCompilerTest {
    @TempDir
    Path folder;

    private List<String> options = List.of();

    @BeforeEach
    void writeProject() throws Exception {
        write("lib/Limit", "public class Limit { public static final int MAX = 1; }");
        write("lib/Twice", "public class Twice { public static final int MAX = 2 * Limit.MAX; }");
        write("lib/Base", "public class Base { public int size; public void take(long x) {} }");
        write("lib/Middle", "public class Middle extends Base {}");
        write("lib/Factory", "public class Factory { public static Middle make() { return null; } }");
        write("app/Caller", "class Caller { void run() { lib.Factory.make().take(lib.Factory.make().size); } }");
        write("app/Label", "class Label { void run(int x) { switch (x) { case lib.Twice.MAX: run(0); } } }");
        write("app/Apart", "class Apart { Process process; }");
        build(folder);
    }

    @Test
    void nothing_is_compiled_without_an_edit() throws Exception {
        assertCompiles();
    }

    @Test
    void a_body_with_its_lambdas_anonymous_classes_and_private_members_affects_only_its_file() throws Exception {
        edit("lib/Base", "x) {}", "x) { Runnable r = () -> new Object() {}; } private int y; private void z() {}");
        assertCompiles("lib/Base");
        edit("lib/Base", "new Object() {}", "z()");
        assertCompiles("lib/Base");
    }

    @Test
    void a_signature_reaches_a_caller_that_never_names_its_class() throws Exception {
        edit("lib/Base", "long x", "int x");
        assertCompiles("lib/Base", "lib/Factory", "lib/Middle", "app/Caller");
    }

    @Test
    void a_constant_reaches_a_case_label_through_another_constant() throws Exception {
        edit("lib/Limit", "1", "2");
        assertCompiles("lib/Limit", "lib/Twice", "app/Label");
    }

    @Test
    void a_module_that_was_left_out_of_a_build_catches_up() throws Exception {
        edit("lib/Limit", "1", "2");
        new IncrementalCompiler().update(set("lib", folder));
        assertCompiles("app/Label");
    }

    @Test
    void a_deleted_class_fails_its_users_until_they_are_gone_too() throws Exception {
        Files.delete(source("lib/Twice"));
        assertFails();
        Files.delete(source("app/Label"));
        assertCompiles();
    }

    @Test
    void a_new_class_takes_over_a_name_from_an_import() throws Exception {
        write("app/Process", "class Process {}");
        assertCompiles("app/Apart", "app/Process");
    }

    @Test
    void a_private_field_that_hides_an_inherited_one_fails_its_users() throws Exception {
        edit("lib/Middle", "{}", "{ private int size; }");
        assertFails();
    }

    @Test
    void a_second_class_of_one_name_is_refused() throws Exception {
        write("app/Second", "class Apart { int other; }");
        assertFails();
    }

    @Test
    void a_copy_in_another_folder_that_keeps_its_package_is_refused() throws Exception {
        Files.copy(
                source("app/Apart"),
                Files.createDirectory(folder.resolve("src-app/other")).resolve("Apart.java"));
        assertFails();
    }

    @Test
    void an_edit_that_failed_halfway_can_be_undone() throws Exception {
        edit("lib/Limit", "MAX", "TOP");
        assertFails();
        edit("lib/Limit", "TOP", "MAX");
        assertCompiles("lib/Limit", "lib/Twice");
    }

    @Test
    void missing_and_damaged_classes_are_replaced() throws Exception {
        Files.delete(folder.resolve("lib/lib/Base.class"));
        Files.writeString(folder.resolve("app/app/Apart.class"), "");
        assertCompiles("lib/Base", "app/Apart");
    }

    @Test
    void another_option_affects_every_file() throws Exception {
        options = List.of("-parameters");
        assertEquals(8, build(folder).size());
    }

    private void assertCompiles(String... expected) throws Exception {
        assertEquals(List.of(expected), build(folder));
        assertEquals(classes(cleanBuild()), classes(folder));
    }

    private void assertFails() {
        assertThrows(CompilationFailure.class, this::cleanBuild);
        assertThrows(CompilationFailure.class, () -> build(folder));
        assertThrows(CompilationFailure.class, () -> build(folder), "a second try without an edit");
    }

    private List<String> build(Path output) throws Exception {
        IncrementalCompiler compiler = new IncrementalCompiler();
        List<String> compiled = new ArrayList<>(compiler.update(set("lib", output)));
        compiled.addAll(compiler.update(set("app", output)));
        return compiled.stream().map(file -> file.replace(".java", "")).toList();
    }

    private Path cleanBuild() throws Exception {
        Path output = Files.createTempDirectory(folder, "clean");
        for (SourceSet set : List.of(set("lib", output), set("app", output))) {
            set.compile(set.sources().values());
        }
        return output;
    }

    private SourceSet set(String name, Path output) {
        List<Path> classPath = name.equals("app") ? List.of(output.resolve("lib")) : List.of();
        return new SourceSet(name, output.resolve(name), List.of(folder.resolve("src-" + name)), classPath, options);
    }

    private static Map<Path, String> classes(Path output) throws IOException {
        Map<Path, String> classes = new TreeMap<>();
        for (String module : List.of("lib", "app")) {
            for (Path file : SourceSet.filesIn(output.resolve(module), ".class")) {
                classes.put(output.relativize(file), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return classes;
    }

    private Path source(String name) {
        return folder.resolve("src-" + Path.of(name).getParent()).resolve(name + ".java");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(source(name).getParent());
        Files.writeString(source(name), "package " + Path.of(name).getParent() + "; " + text);
    }

    /** Replaces text and keeps the file's time, which the compiler must not rely on. */
    private void edit(String name, String from, String to) throws IOException {
        FileTime time = Files.getLastModifiedTime(source(name));
        Files.writeString(source(name), Files.readString(source(name)).replace(from, to));
        Files.setLastModifiedTime(source(name), time);
    }
}
