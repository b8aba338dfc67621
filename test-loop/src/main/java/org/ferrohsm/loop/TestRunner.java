// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the tests that standard input names, as {@code CLASS#METHOD} on each line, where a star in the method matches any text.
 * After each line it prints the failures, and then the counts for {@code scripts/loop/runner.py}.
 */
public final class TestRunner {
    private static final int STACK_LINES = 25;
    /** Warns for each class that several modules on the class path have a junit-platform.properties. The first one counts. */
    private static final Logger CONFIGURATION_LOG =
            Logger.getLogger("org.junit.platform.launcher.core.LauncherConfigurationParameters");

    private TestRunner() {}

    public static void main(String[] arguments) {
        // The JVM is ended in any case, because tests can leave threads that would keep it alive.
        try {
            serve();
            System.exit(0);
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void serve() throws IOException {
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.setIn(InputStream.nullInputStream());
        CONFIGURATION_LOG.setLevel(Level.SEVERE);
        Launcher launcher = LauncherFactory.create();
        for (String name = names.readLine(); name != null; name = names.readLine()) {
            String[] parts = name.split("#", 2);
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(parts[0]))
                            .filters(methodsLike(parts[1]))
                            .build(),
                    listener);
            CoverageAgent.endTestClass();
            TestExecutionSummary summary = listener.getSummary();
            summary.printFailuresTo(out, STACK_LINES);
            long skipped = summary.getTestsSkippedCount()
                    + summary.getTestsAbortedCount()
                    + summary.getContainersSkippedCount()
                    + summary.getContainersAbortedCount();
            out.println("[ended] " + summary.getTestsSucceededCount() + " " + summary.getTotalFailureCount() + " "
                    + skipped);
        }
    }

    private static PostDiscoveryFilter methodsLike(String pattern) {
        String expression = Pattern.quote(pattern).replace("*", "\\E.*\\Q");
        return test -> FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource method)
                || method.getMethodName().matches(expression));
    }
}
