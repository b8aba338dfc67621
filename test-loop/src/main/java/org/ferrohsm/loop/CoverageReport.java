// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ICoverageNode;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.tools.ExecFileLoader;
import org.jacoco.report.DirectorySourceFileLocator;
import org.jacoco.report.FileMultiReportOutput;
import org.jacoco.report.IReportVisitor;
import org.jacoco.report.MultiSourceFileLocator;
import org.jacoco.report.html.HTMLFormatter;

/**
 * Prints the coverage of each package, and writes JaCoCo's pages to {@code html} and each source file's tests to {@code
 * covering-tests.tsv}. It reads {@code test-seconds.tsv}, and the data of each test class and its processes in {@code data/CLASS}.
 */
public final class CoverageReport {
    private static final int TAB_WIDTH = 4;
    /** Seconds added to each test's own, so that one thorough class is preferred to many that are merely quick. */
    private static final double COST_OF_A_CLASS = 10;

    private final Map<String, ExecutionDataStore> dataByTest = new TreeMap<>();
    private final Map<String, Double> costs = new HashMap<>();
    private final ExecutionDataStore merged = new ExecutionDataStore();

    private CoverageReport() {}

    /** Takes the folder, and the product's source sets as {@link SourceSet#read} understands them. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        CoverageReport report = new CoverageReport();
        report.load(folder);

        CoverageBuilder coverage = new CoverageBuilder();
        MultiSourceFileLocator sources = new MultiSourceFileLocator(TAB_WIDTH);
        for (String file : List.of(arguments).subList(1, arguments.length)) {
            SourceSet set = SourceSet.read(Path.of(file));
            for (Path type : SourceSet.filesIn(set.output(), ".class")) {
                new Analyzer(report.merged, coverage).analyzeAll(type.toFile());
            }
            set.roots().forEach(root -> sources.add(new DirectorySourceFileLocator(root.toFile(), "UTF-8", TAB_WIDTH)));
        }
        IBundleCoverage all = coverage.getBundle("all packages");
        IReportVisitor pages = new HTMLFormatter()
                .createVisitor(new FileMultiReportOutput(folder.resolve("html").toFile()));
        pages.visitInfo(List.of(), List.of());
        pages.visitBundle(all, sources);
        pages.visitEnd();
        Files.write(folder.resolve("covering-tests.tsv"), report.coveringTests(coverage));

        System.out.printf("%-48s %6s %9s %16s%n", "package", "lines", "branches", "missed branches");
        all.getPackages().stream()
                .filter(ICoverageNode::containsCode)
                .sorted(Comparator.comparing(ICoverageNode::getName))
                .forEach(CoverageReport::print);
        print(all);
    }

    private void load(Path folder) throws IOException {
        for (String line : Files.readAllLines(folder.resolve("test-seconds.tsv"))) {
            String[] cells = line.split("\t", 2);
            String test = cells[0];
            costs.put(test, Double.parseDouble(cells[1]) + COST_OF_A_CLASS);
            ExecFileLoader loader = new ExecFileLoader();
            for (Path file : SourceSet.filesIn(folder.resolve("data").resolve(test), ".exec")) {
                loader.load(file.toFile());
            }
            dataByTest.put(test, loader.getExecutionDataStore());
            for (ExecutionData data : loader.getExecutionDataStore().getContents()) {
                merged.put(new ExecutionData(
                        data.getId(), data.getName(), data.getProbes().clone()));
            }
        }
    }

    private List<String> coveringTests(CoverageBuilder coverage) {
        Map<String, List<IClassCoverage>> classesByFile = coverage.getClasses().stream()
                .filter(ICoverageNode::containsCode)
                .collect(Collectors.groupingBy(
                        type -> type.getPackageName() + "/" + type.getSourceFileName(),
                        TreeMap::new,
                        Collectors.toList()));
        List<String> lines = new ArrayList<>();
        classesByFile.forEach((file, classes) -> lines.add(file + "\t"
                + CoveringTests.choose(probesByTest(classes), test -> costs.getOrDefault(test, COST_OF_A_CLASS))
                        .stream()
                        .map(test -> test.substring(test.lastIndexOf('.') + 1))
                        .collect(Collectors.joining(" "))));
        return lines;
    }

    /** Returns which of JaCoCo's probes in these classes each test has reached. There is about one probe for each branch. */
    private Map<String, BitSet> probesByTest(List<IClassCoverage> classes) {
        Map<String, BitSet> reached = new TreeMap<>();
        int first = 0;
        for (IClassCoverage type : classes) {
            int count = 0;
            for (Map.Entry<String, ExecutionDataStore> test : dataByTest.entrySet()) {
                ExecutionData data = test.getValue().get(type.getId());
                if (data != null) {
                    count = data.getProbes().length;
                    BitSet probes = reached.computeIfAbsent(test.getKey(), name -> new BitSet());
                    for (int probe = 0; probe < count; probe++) {
                        probes.set(first + probe, data.getProbes()[probe]);
                    }
                }
            }
            first += count;
        }
        return reached;
    }

    private static void print(ICoverageNode node) {
        System.out.printf(
                "%-48s %6s %9s %16d%n",
                node.getName().replace('/', '.'),
                percent(node.getLineCounter()),
                percent(node.getBranchCounter()),
                node.getBranchCounter().getMissedCount());
    }

    private static String percent(ICounter counter) {
        return counter.getTotalCount() == 0 ? "-" : 100 * counter.getCoveredCount() / counter.getTotalCount() + "%";
    }
}
