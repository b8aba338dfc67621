// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.core.openpgp.Sha2;

/** What other tools have a key sign, for those whose bytes an approver can rebuild. */
public final class ToolInput {
    private ToolInput() {}

    /** What jsign signs for a program with its default options. Empty if the file is not an unsigned program on a disk. */
    public static List<byte[]> ofJsign(Path file) {
        return new Authenticode()
                .readIfUnsigned(file, Sha2.SHA256).map(program -> program.toBeSigned("", "")).stream()
                        .toList();
    }
}
