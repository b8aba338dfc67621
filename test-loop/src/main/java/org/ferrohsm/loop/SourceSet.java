// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The main sources or the test sources of one module, and how javac compiles them. */
record SourceSet(String name, Path output, List<Path> roots, List<Path> classPath, List<String> options) {
    /** Reads a file with a line for each of the first four components, and then a line for each option. */
    static SourceSet read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return new SourceSet(
                lines.get(0),
                Path.of(lines.get(1)),
                split(lines.get(2)),
                split(lines.get(3)),
                lines.subList(4, lines.size()));
    }

    /** Returns the source files by their paths below their roots. */
    Map<String, Path> sources() throws IOException, CompilationFailure {
        Map<String, Path> sources = new TreeMap<>();
        for (Path root : roots) {
            for (Path file : filesIn(root, ".java")) {
                Path other = sources.put(root.relativize(file).toString().replace(File.separatorChar, '/'), file);
                if (other != null) {
                    throw new CompilationFailure(file + " and " + other + " declare the same class: rename one");
                }
            }
        }
        return sources;
    }

    /**
     * Compiles files whose classes have been deleted. For the rest of the set, javac reads the sources and never the classes,
     * which may be out of date.
     */
    void compile(Collection<Path> files) throws IOException, CompilationFailure {
        Files.createDirectories(output);
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-g", "-proc:none", "-implicit:none", "-Xprefer:source", "-d", output.toString()));
        arguments.addAll(List.of("-sourcepath", joinExisting(roots), "-classpath", joinExisting(classPath)));
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = javac.getStandardFileManager(null, null, null)) {
            if (!javac.getTask(
                            null, guarded(manager), null, arguments, null, manager.getJavaFileObjectsFromPaths(files))
                    .call()) {
                throw new CompilationFailure(name + " does not compile");
            }
        }
    }

    /** Makes javac refuse to overwrite another file's class, or to write one whose source could not be found by its package. */
    private JavaFileManager guarded(JavaFileManager manager) {
        return new ForwardingJavaFileManager<>(manager) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String type, JavaFileObject.Kind kind, FileObject source) throws IOException {
                Path classFile = Path.of(type.replace('.', '/') + kind.extension);
                Path file = Path.of(source.getName());
                if (roots.stream()
                        .noneMatch(root -> root.resolve(classFile)
                                .resolveSibling(file.getFileName())
                                .equals(file))) {
                    throw new IOException("the file is not in its package's folder");
                }
                if (Files.exists(output.resolve(classFile))) {
                    throw new IOException("another file declares this class too");
                }
                return super.getJavaFileForOutput(location, type, kind, source);
            }
        };
    }

    /** Lists the files with this ending in a folder and below it, sorted. The folder need not exist. */
    static List<Path> filesIn(Path folder, String ending) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.find(
                folder,
                Integer.MAX_VALUE,
                (file, attributes) ->
                        attributes.isRegularFile() && file.toString().endsWith(ending),
                FileVisitOption.FOLLOW_LINKS)) {
            return files.sorted().toList();
        }
    }

    private static List<Path> split(String paths) {
        return Stream.of(paths.split(File.pathSeparator)).map(Path::of).toList();
    }

    private static String joinExisting(List<Path> paths) {
        return paths.stream().filter(Files::exists).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
