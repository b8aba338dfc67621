// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.cbor;

/** Bytes that are not the deterministic encoding of a value of {@link CborValue}. */
public final class CborException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What kind of encoding it is instead. */
    public enum Kind {
        /** A map has a key twice. */
        DUPLICATE_KEY,
        /** An integer or a length is not in its shortest form. */
        INTEGER_NOT_SHORTEST,
        OTHER
    }

    private final Kind kind;

    /** A refusal that says what was wrong. */
    public CborException(String message) {
        this(Kind.OTHER, message);
    }

    CborException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
