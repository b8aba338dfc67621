// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.attribute;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** A CK_DATE: eight ASCII digits. Empty or all zeros means that no date is set. */
public final class CkDate {
    private static final String ZEROS = "00000000";

    private CkDate() {}

    /** Whether these bytes are a day that there is, or no date. */
    public static boolean isRight(byte[] value) {
        return value.length == 0 || text(value).equals(ZEROS) || of(value).isPresent();
    }

    /** The day; empty where there is none, and for a day that does not exist. */
    public static Optional<LocalDate> of(byte[] value) {
        if (!text(value).matches("[0-9]{8}")) {
            return Optional.empty();
        }
        try {
            return Optional.of(LocalDate.parse(text(value), DateTimeFormatter.BASIC_ISO_DATE));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.ISO_8859_1);
    }
}
