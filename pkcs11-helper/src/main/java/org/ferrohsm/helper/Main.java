// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entry point of both programs. The first argument is the program's name. */
public final class Main {
    private static final int FAILED = 1;

    private Main() {}

    public static void main(String[] arguments) {
        int status = FAILED;
        try {
            status = run(arguments);
        } catch (HelperException | IOException e) {
            report(e.getMessage());
        } catch (LinkageError e) {
            report("cannot load JNR-FFI (" + e.toString().lines().findFirst().orElse("") + "): reinstall FerroHSM");
        }
        System.exit(status);
    }

    private static int run(String[] arguments) throws IOException {
        if (arguments.length == 7 && arguments[0].equals("ferrohsm-seal-pkcs11")) {
            List<byte[]> raw = lastArguments(5);
            SealHelper.Seal seal = new SealHelper.Seal(raw.get(0), raw.get(1), raw.get(2), raw.get(3), raw.get(4));
            return new SealHelper(Posix.isolate(), seal).run(arguments[1].equals("encrypt"));
        }
        if (arguments.length == 2 && arguments[0].equals("ferrohsm-import-pkcs11")) {
            new ImportHelper(Posix.isolate(), lastArguments(1).get(0)).run();
            return 0;
        }
        throw new HelperException("this program is only for FerroHSM's own use");
    }

    /** Paths and labels are bytes, which Java's own arguments keep only if the locale can decode them. */
    private static List<byte[]> lastArguments(int count) throws IOException {
        String[] words = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
                .split("\0", -1);
        return Stream.of(words)
                .skip(words.length - 1L - count)
                .limit(count)
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
    }

    /** On a line of its own, after whatever the module has printed. */
    private static void report(@Nullable String why) {
        System.err.writeBytes(("\nERROR: " + why + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
