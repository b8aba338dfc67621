// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * A compiled class and its API, which is all that the compilation of another file can depend on: supertypes, signatures,
 * annotations and the values of constants.
 *
 * @param name the internal name, such as {@code a/b/Outer$Inner}
 * @param source the source file's path below its root, such as {@code a/b/Outer.java}
 * @param api the class without its code and its private members; empty for a class that is declared inside a method
 * @param typesInApi the {@link #topLevelName} of each type that the API refers to
 */
record ClassFile(Path file, String name, String source, byte[] bytes, byte[] api, Set<String> typesInApi) {
    static ClassFile read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Set<String> types = new HashSet<>();
        ClassWriter api = new ClassWriter(0);
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String type) {
                types.add(topLevelName(type));
                return type;
            }
        };
        try {
            ClassReader reader = new ClassReader(bytes);
            ApiFilter filter = new ApiFilter(reader, new ClassRemapper(api, collector));
            reader.accept(filter, ClassReader.SKIP_CODE);
            return filter.isLocal
                    ? new ClassFile(file, filter.className, filter.source, bytes, new byte[0], Set.of())
                    : new ClassFile(file, filter.className, filter.source, bytes, api.toByteArray(), types);
        } catch (IndexOutOfBoundsException | IllegalArgumentException damaged) {
            // A damaged file belongs to no source, so the compiler deletes it.
            return new ClassFile(file, "", "", bytes, new byte[0], Set.of());
        }
    }

    /** Returns {@code Outer} for {@code a/b/Outer$Inner}. */
    static String topLevelName(String internalName) {
        int start = internalName.lastIndexOf('/') + 1;
        int end = internalName.indexOf('$', start);
        return internalName.substring(start, end < 0 ? internalName.length() : end);
    }

    String packageName() {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Passes on the parts of a class that belong to its API. */
    private static final class ApiFilter extends ClassVisitor {
        private static final int HIDDEN = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;

        private final String className;
        private final boolean inherits;
        private String source = "";
        private boolean isLocal;

        ApiFilter(ClassReader reader, ClassVisitor next) {
            super(Opcodes.ASM9, next);
            className = reader.getClassName();
            inherits = reader.getInterfaces().length > 0 || !"java/lang/Object".equals(reader.getSuperName());
        }

        @Override
        public void visitSource(String file, @Nullable String debug) {
            source = className.substring(0, className.lastIndexOf('/') + 1) + file;
        }

        @Override
        public void visitOuterClass(String owner, @Nullable String method, @Nullable String descriptor) {
            isLocal = true;
        }

        @Override
        public void visitNestMember(String member) {
            // The nest includes anonymous classes, which come and go with a method's body.
        }

        @Override
        public void visitInnerClass(String name, @Nullable String outer, @Nullable String simpleName, int access) {
            if (className.equals(outer)) {
                super.visitInnerClass(name, outer, simpleName, access);
            }
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
            if ((access & HIDDEN) == 0) {
                return super.visitField(access, name, descriptor, signature, value);
            }
            // The name of a private field counts where it can hide an inherited one (JLS 8.3).
            return inherits ? super.visitField(access, name, "I", null, null) : null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            return (access & HIDDEN) == 0 && !name.equals("<clinit>")
                    ? super.visitMethod(access, name, descriptor, signature, thrown)
                    : null;
        }
    }
}
