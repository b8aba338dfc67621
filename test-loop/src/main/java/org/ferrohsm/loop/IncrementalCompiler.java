// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import static org.ferrohsm.loop.BuildState.checksum;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Brings the classes of source sets up to date, with the result of a clean build.
 *
 * <p>A file is compiled if its text or its classes differ from the last successful compilation, or if its text has the name of
 * an affected type. A type is affected if it is new or deleted, if its API has changed, or if its API refers to an affected
 * type. Names are looked for in the text because class files do not show where a constant came from.
 */
public final class IncrementalCompiler {
    private static final Pattern WORD = Pattern.compile("[\\p{javaJavaIdentifierPart}&&[^$]]+");

    private final Map<Path, List<ClassFile>> classesByFolder = new HashMap<>();

    IncrementalCompiler() {}

    /** Takes files that {@link SourceSet#read} understands, each after those that it depends on. */
    public static void main(String[] arguments) throws IOException {
        IncrementalCompiler compiler = new IncrementalCompiler();
        try {
            for (String file : arguments) {
                SourceSet set = SourceSet.read(Path.of(file));
                int count = compiler.update(set).size();
                if (count > 0) {
                    System.out.println("Compiled " + count + (count == 1 ? " file in " : " files in ") + set.name());
                }
            }
        } catch (CompilationFailure e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /** Compiles what is out of date, and returns those source files. */
    Set<String> update(SourceSet set) throws IOException, CompilationFailure {
        Path stateFile = Path.of(set.output() + ".state");
        BuildState last = BuildState.read(stateFile, settingsOf(set));
        Map<String, Path> files = set.sources();
        Map<String, String> texts = read(files);
        deleteClasses(set, source -> !texts.containsKey(source));

        Set<String> compiled = new TreeSet<>();
        Set<String> due = differences(last.sources(), checksums(set, texts));
        due.retainAll(texts.keySet());
        do {
            if (!due.isEmpty()) {
                deleteClasses(set, due::contains);
                set.compile(due.stream().map(files::get).toList());
                classesByFolder.remove(set.output());
                compiled.addAll(due);
            }
            // The API of an unedited file can have changed too, as when one constant is computed from another.
            due = affectedFiles(set, last, texts, compiled);
        } while (!due.isEmpty());

        BuildState now = new BuildState(last.settings(), checksums(set, texts), apis(visibleClasses(set)));
        if (!now.equals(last)) {
            if (!texts.equals(read(set.sources()))) {
                throw new CompilationFailure(set.name() + " was edited while it was compiled: run the command again");
            }
            now.write(stateFile);
        }
        return compiled;
    }

    /** Returns the files that name an affected type and have not been compiled yet. */
    private Set<String> affectedFiles(SourceSet set, BuildState last, Map<String, String> texts, Set<String> compiled)
            throws IOException {
        List<ClassFile> visible = visibleClasses(set);
        Set<String> affected = new HashSet<>();
        differences(last.apis(), apis(visible)).forEach(name -> affected.add(ClassFile.topLevelName(name)));
        for (int known = 0; known < affected.size(); ) {
            known = affected.size();
            for (ClassFile type : visible) {
                if (!Collections.disjoint(affected, type.typesInApi())) {
                    affected.add(ClassFile.topLevelName(type.name()));
                }
            }
        }
        Set<String> files = new TreeSet<>();
        texts.forEach((file, text) -> {
            if (!affected.isEmpty()
                    && !compiled.contains(file)
                    && WORD.matcher(text).results().anyMatch(word -> affected.contains(word.group()))) {
                files.add(file);
            }
        });
        return files;
    }

    private Map<String, Long> checksums(SourceSet set, Map<String, String> texts) throws IOException {
        Map<String, Long> checksums = new HashMap<>();
        texts.forEach((file, text) -> checksums.put(file, checksum(text)));
        for (ClassFile type : classesIn(set.output())) {
            checksums.merge(type.source(), checksum(type.bytes()), BuildState::combine);
        }
        return checksums;
    }

    private static Map<String, Long> apis(List<ClassFile> classes) {
        Map<String, Long> apis = new HashMap<>();
        for (ClassFile type : classes) {
            if (type.api().length > 0) {
                apis.merge(type.name(), checksum(type.api()), BuildState::combine);
                // Packages count too, because the import of a whole package fails once it is empty.
                apis.put(type.packageName(), 0L);
            }
        }
        return apis;
    }

    private static long settingsOf(SourceSet set) throws IOException {
        List<Object> settings = new ArrayList<>(List.of(Runtime.version(), set));
        for (Path entry : set.classPath()) {
            if (Files.isRegularFile(entry)) {
                settings.add(Files.size(entry) + " " + Files.getLastModifiedTime(entry));
            }
        }
        return checksum(settings.toString());
    }

    private List<ClassFile> visibleClasses(SourceSet set) throws IOException {
        List<ClassFile> classes = new ArrayList<>(classesIn(set.output()));
        for (Path entry : set.classPath()) {
            classes.addAll(classesIn(entry));
        }
        return classes;
    }

    private List<ClassFile> classesIn(Path folder) throws IOException {
        List<ClassFile> classes = classesByFolder.get(folder);
        if (classes == null) {
            classes = new ArrayList<>();
            for (Path file : SourceSet.filesIn(folder, ".class")) {
                classes.add(ClassFile.read(file));
            }
            classesByFolder.put(folder, classes);
        }
        return classes;
    }

    private void deleteClasses(SourceSet set, Predicate<String> ofSource) throws IOException {
        for (ClassFile type : classesIn(set.output())) {
            if (ofSource.test(type.source())) {
                Files.delete(type.file());
                classesByFolder.remove(set.output());
            }
        }
    }

    private static Map<String, String> read(Map<String, Path> files) throws IOException {
        Map<String, String> texts = new HashMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            texts.put(file.getKey(), new String(Files.readAllBytes(file.getValue()), StandardCharsets.UTF_8));
        }
        return texts;
    }

    /** Returns the keys that only one map has, or whose values differ. */
    private static Set<String> differences(Map<String, Long> before, Map<String, Long> after) {
        Set<String> keys = new HashSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        return new TreeSet<>(keys);
    }
}
