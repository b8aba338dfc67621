// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platforms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Checks an installation on the machine that this runs on, as a user would, and appends a line for each check to a table: the part, the
 * check, {@code passed}, {@code failed} or {@code skipped}, and the reason.
 *
 * <pre>
 * Main INSTALLATION RESULTS [--import FOLDER] [--export FOLDER] [--node FOLDER] [CHECK...]
 * </pre>
 *
 * {@link Exchange} and {@link NetworkChecks} describe the folders.
 */
public final class Main {

    private static final int AT_ONCE = 4;

    private interface Body {
        void run(Home home) throws Exception;
    }

    private record Check(String part, String name, Body body) {}

    /** Ends a check that does not apply here. */
    static final class Skipped extends RuntimeException {
        Skipped(String reason) {
            super(reason);
        }
    }

    private Main() {}

    private static List<Check> checks(Map<String, Path> folders) {
        return List.of(
                new Check("command", "first-signature", CommandChecks::firstSignature),
                new Check("command", "refusals", CommandChecks::refusals),
                new Check("provider", "algorithms", ProviderChecks::algorithms),
                new Check("provider", "ten-runs", ProviderChecks::tenRuns),
                new Check("library", "sunpkcs11", LibraryChecks::sunPkcs11),
                new Check("store", "killed-writer", ProviderChecks::killedWriter),
                new Check("store", "lost-store", CommandChecks::lostStore),
                new Check("store", "open-seal-key", AccessChecks::openSealKey),
                new Check("store", "second-account", AccessChecks::secondAccount),
                new Check("store", "exchange", home -> Exchange.run(home, folders.get("--import"), folders.get("--export"))),
                new Check("network", "linux-node", home -> NetworkChecks.run(home, folders.get("--node"))));
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2) {
            System.err.println("usage: Main INSTALLATION RESULTS [--import FOLDER] [--export FOLDER] [--node FOLDER] [CHECK...]");
            System.exit(2);
        }
        if (!Home.IS_WINDOWS && !"UTF-8".equals(System.getProperty("native.encoding")) && System.getenv("RESTARTED") == null) {
            System.exit(restartInUtf8(arguments));
        }
        Map<String, Path> folders = new HashMap<>();
        List<String> wanted = new ArrayList<>();
        for (int i = 2; i < arguments.length; i++) {
            if (arguments[i].matches("--(import|export|node)") && i + 1 < arguments.length) {
                folders.put(arguments[i], Path.of(arguments[++i]).toAbsolutePath());
            } else {
                wanted.add(arguments[i]);
            }
        }
        List<Check> checks = checks(folders);
        List<String> names = checks.stream().map(Check::name).toList();
        Home.require(names.containsAll(wanted), "the checks are " + names);

        // Each check has its own home, and mostly waits for Java to start.
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        Path installation = Path.of(arguments[0]).toAbsolutePath();
        List<Future<String>> rows = checks.stream()
                .filter(check -> wanted.isEmpty() || wanted.contains(check.name()))
                .map(check -> threads.submit(() -> check.part() + "\t" + check.name() + "\t" + run(check, installation)))
                .toList();
        boolean failed = false;
        for (Future<String> row : rows) {
            failed |= row.get().contains("\tfailed\t");
            System.out.println(row.get());
            Files.writeString(Path.of(arguments[1]), row.get() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        System.exit(failed ? 1 : 0);
    }

    private static String run(Check check, Path installation) {
        try (Home home = new Home(installation)) {
            check.body().run(home);
            return "passed\t";
        } catch (Skipped e) {
            return "skipped\t" + e.getMessage();
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            return "failed\t" + e.toString().replaceAll("\\s+", " ");
        }
    }

    /** In a locale of ASCII, Java can name no file with other letters. */
    private static int restartInUtf8(String[] arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Home.JAVA, "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder again = new ProcessBuilder(command).inheritIO();
        again.environment().putAll(Map.of("LC_ALL", Home.LOCALE, "RESTARTED", "yes"));
        return again.start().waitFor();
    }
}
