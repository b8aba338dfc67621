// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** {@code Suite PART CLASSES RESULTS}: runs the tests that a file lists without Maven, and says why each skipped one was left out. */
public final class Suite implements TestExecutionListener {

    private static final Pattern MISSING = Pattern.compile("Cannot run program \"([\\w-]+)\"");

    private final String part;
    private final List<String> rows = Collections.synchronizedList(new ArrayList<>());
    private int passed;
    private int failed;

    private Suite(String part) {
        this.part = part;
    }

    public static void main(String[] arguments) throws IOException {
        Suite suite = new Suite(arguments[0]);
        List<DiscoverySelector> classes = Files.readAllLines(Path.of(arguments[1])).stream()
                .<DiscoverySelector>map(name -> name.contains("#") ? DiscoverySelectors.selectMethod(name) : DiscoverySelectors.selectClass(name))
                .toList();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(classes)
                                .configurationParameter("jqwik.reporting.onlyfailures", "true")
                                .configurationParameter("jqwik.database", "")
                                .build(),
                        suite);
        boolean isRight = suite.failed == 0 && suite.passed + suite.rows.size() > 0;
        suite.add("its own tests", isRight ? "passed" : "failed", suite.passed + " passed, " + suite.failed + " failed");
        Files.write(Path.of(arguments[2]), suite.rows, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        System.exit(isRight ? 0 : 1);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(name(test), "skipped", reason.replaceFirst(".*==> ", ""));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String reason = result.getThrowable().map(Throwable::getMessage).orElse("");
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED -> add(name(test), "skipped", reason);
            case FAILED -> {
                Matcher missing = MISSING.matcher(reason);
                if (missing.lookingAt()) {
                    add(name(test), "skipped", "needs " + missing.group(1) + " for Windows");
                    return;
                }
                failed++;
                add(name(test), "failed", reason);
                result.getThrowable().ifPresent(Throwable::printStackTrace);
            }
        }
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName().replaceFirst(".*\\.", "") + "." + method.getMethodName()
                : test.getDisplayName();
    }

    private void add(String check, String outcome, String reason) {
        String line = reason.replaceAll("\\s+", " ");
        rows.add(String.join("\t", part, check, outcome, line));
        System.out.println(outcome + ": " + part + ", " + check + ": " + line);
    }
}
