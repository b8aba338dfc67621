// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

/**
 * A file that is to be signed (docs/spec/signed-files.md).
 *
 * @param name what approvers see; never a path to anybody but the caller
 */
public record FileInput(String name, Form form, byte[] content) {
    /** The most files in one call. */
    public static final int MAX_FILES = 1000;

    /** The most bytes of {@link Form#DATA} in one call. */
    public static final int MAX_DATA = 2 << 20;

    /** What stands for the file. */
    public enum Form {
        /** Its checksum. */
        DIGEST,
        /** Its hash before the padding. */
        STATE,
        /** The file itself. */
        DATA,
        /** For a signature that goes inside the file: the digest to sign, and what the caller says about it. */
        CLAIM
    }
}
