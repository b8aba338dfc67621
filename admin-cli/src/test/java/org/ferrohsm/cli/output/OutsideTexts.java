// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** Any Unicode text, with terminal controls and the separators of our output formats more often than other characters. */
public final class OutsideTexts implements ArbitrarySupplier<String> {
    private static final Pattern ACTING = Pattern.compile("[\\p{Cc}\\p{Cf}\\x{2028}\\x{2029}&&[^\n]]");

    @Override
    public Arbitrary<String> get() {
        Arbitrary<String> acting = Arbitraries.of(
                "\u001b[2J",
                "\u009b2J",
                "\r",
                "\n",
                "\t",
                "\b",
                "\u007f",
                "\u0085",
                "\u200b",
                "\u202e",
                "\u2066",
                "\u2028",
                "\u2029",
                "\ufeff",
                "\u00ad",
                "\udb40\udc41");
        Arbitrary<String> any = Arbitraries.integers()
                .between(0, Character.MAX_CODE_POINT)
                .filter(character -> character < Character.MIN_SURROGATE || character > Character.MAX_SURROGATE)
                .map(Character::toString);
        Arbitrary<String> syntax =
                Arbitraries.of("a", " ", "  ", "\u00a0", "\"", "\\", "|", " token=", "\",\"seq\":\"");
        return Arbitraries.oneOf(acting, any, syntax).list().ofMaxSize(200).map(parts -> String.join("", parts));
    }

    /** Fails unless the output is harmless and has this many lines. */
    public static void assertLines(int count, String written) {
        assertHarmless(written);
        assertEquals(count, written.lines().count(), written);
    }

    /** Fails if anything but a line break in the output would act on a terminal. */
    public static void assertHarmless(String written) {
        assertFalse(ACTING.matcher(written).find(), written);
    }
}
