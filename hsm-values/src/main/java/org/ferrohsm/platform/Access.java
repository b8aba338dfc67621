// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Who can use a file or folder besides its owner and the machine's administrators. */
public interface Access {

    /** What others may do. On Windows, the three limits on writing are the same. */
    enum Limit {
        PRIVATE,
        NO_OTHER_WRITER,
        NO_GROUP_WRITE,
        NO_WORLD_WRITE,
        /** On Windows, the same as {@link #PRIVATE}. */
        NO_WORLD_READ
    }

    /** Follows links. */
    static Access of(Path path) throws IOException {
        return Host.PLATFORM.access(path);
    }

    boolean isWithin(Limit limit);

    /** For messages: the mode, or the owner and the others in the ACL. */
    String description();

    /** The command that brings the file within the limit. */
    String remedy(Limit limit, String quotedPath);

    /** Whether one of these files has an ACL on Linux, which only {@code ls} shows. */
    public static boolean hasPosixAcl(Path... files) {
        return Stream.of(files)
                .anyMatch(file -> SystemProgram.answer(
                                "/bin/ls", "-ldn", file.toAbsolutePath().toString())
                        .filter(line -> line.startsWith("+", "-rwxrwxrwx".length()))
                        .isPresent());
    }
}
