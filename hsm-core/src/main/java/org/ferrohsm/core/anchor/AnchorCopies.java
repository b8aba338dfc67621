// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.audit.verify.AuditInputs.Input;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.platform.PrivateFiles;

/** Opens all evidence at hand: the anchors that were given, as files or git repositories, and those that are configured. */
public final class AnchorCopies {
    private static final Duration FETCH_LIMIT = Duration.ofSeconds(60);

    /** A configured anchor that was not compared: reading it has {@code failed}, or its kind is never read. */
    public record Unread(String name, String why, boolean failed) {
        public String sentence() {
            return "The configured anchor " + name + " was not read: " + why + (why.endsWith(".") ? "" : ".");
        }
    }

    private final List<AnchorPlace> configured;
    private final Proxies proxies;
    private final List<Unread> unread = new ArrayList<>();

    public AnchorCopies(List<AnchorPlace> configured, Proxies proxies) {
        this.configured = configured;
        this.proxies = proxies;
    }

    /** Reads only what is given. */
    public static AnchorCopies none() {
        return new AnchorCopies(List.of(), Proxies.NONE);
    }

    /** Those of the last {@link #use}. */
    public List<Unread> unread() {
        return List.copyOf(unread);
    }

    /**
     * Like {@link AuditEvidence#use}. The anchors are read as they were before {@code work} began, so that a log that is in use cannot
     * seem to be behind them.
     */
    public <T> T use(AuditEvidence evidence, List<Path> exports, Function<AuditInputs, T> work) {
        unread.clear();
        try (Opened opened = new Opened()) {
            List<Path> given =
                    evidence.anchors().stream().map(AnchorCopies::withoutKind).toList();
            given.forEach(opened::given);
            configured.stream().filter(place -> !isAmong(place, given)).forEach(opened::configured);
            return new AuditEvidence(evidence.keyFile(), evidence.checkpointKeys(), List.of())
                    .use(
                            exports,
                            files -> work.apply(new AuditInputs(
                                    files.key(), files.checkpointKeys(), opened.inputs, files.exports())));
        } catch (IOException e) {
            throw Fault.FUNCTION_FAILED.because("cannot close an anchor's copy: " + e.getMessage(), e);
        }
    }

    /** An anchor may be named as in the configuration. */
    private static Path withoutKind(Path given) {
        return Files.exists(given) ? given : Path.of(given.toString().replaceFirst("^(file|git):", ""));
    }

    private static boolean isAmong(AnchorPlace place, List<Path> given) {
        return place.remote().isEmpty()
                && !place.path().isEmpty()
                && given.stream()
                        .anyMatch(path -> path.toAbsolutePath()
                                .normalize()
                                .equals(Path.of(place.path()).normalize()));
    }

    private static String why(Exception e) {
        if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        if (e instanceof NoSuchFileException) {
            return e.getMessage() + " does not exist";
        }
        return e instanceof AccessDeniedException
                ? "permission denied for " + e.getMessage()
                : String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
    }

    private final class Opened implements Closeable {
        private final List<Input> inputs = new ArrayList<>();
        private final Deque<Closeable> open = new ArrayDeque<>();

        void given(Path path) {
            try {
                if (Files.isDirectory(path)) {
                    git(path.toString(), path, false);
                } else {
                    file(path.toString(), path, false);
                }
            } catch (AnchorException | InterruptedException e) {
                throw Fault.ARGUMENTS_BAD.because("cannot read " + path + " as a git anchor: " + why(e), e);
            } catch (IOException e) {
                throw Fault.ARGUMENTS_BAD.because(
                        "cannot read " + path + ": "
                                + (Files.isDirectory(path) ? why(e) : "check its path and permissions"),
                        e);
            }
        }

        void configured(AnchorPlace place) {
            try {
                switch (place.kind()) {
                    case "file" -> file(place.name(), Path.of(place.path()), true);
                    case "git" ->
                        git(place.name(), place.remote().isEmpty() ? Path.of(place.path()) : fetch(place), true);
                    case "tsa" ->
                        unread.add(new Unread(place.name(), "a time-stamp authority keeps no checkpoints", false));
                    default ->
                        unread.add(
                                new Unread(place.name(), "fetch its checkpoints, and give them with --anchor", false));
                }
            } catch (IOException | AnchorException | InterruptedException e) {
                unread.add(new Unread(place.name(), why(e), true));
            }
        }

        private void file(String name, Path file, boolean isConfigured) throws IOException {
            if (Files.isDirectory(file)) {
                throw new IOException(file + " is a folder");
            }
            InputStream in = Files.newInputStream(file);
            open.push(in);
            long length = Files.isRegularFile(file) ? Files.size(file) : Long.MAX_VALUE;
            inputs.add(new Input(name, new FirstBytes(in, length), isConfigured, Set.of()));
        }

        private void git(String name, Path repository, boolean isConfigured)
                throws IOException, InterruptedException, AnchorException {
            Git git = new Git(repository, null, proxies);
            Path scratch = scratch();
            Path list = scratch.resolve("list");
            Set<String> forked = GitHistory.list(git, scratch, list);
            InputStream in = new GitNotes(git, list);
            open.push(in);
            inputs.add(new Input(name, in, isConfigured, forked));
        }

        /** The working tree is put back together with the store, so only the server counts. */
        private Path fetch(AnchorPlace place) throws IOException, InterruptedException, AnchorException {
            Endpoint remote = GitAnchor.endpoint(place.remote());
            Git git = new Git(Path.of(place.path()), remote, proxies);
            String url = GitAnchor.lastLine(git.run("ls-remote", "--get-url", "--", remote.url()));
            Path clone = scratch().resolve("clone");
            git.run(
                    FETCH_LIMIT,
                    "clone",
                    "--quiet",
                    "--mirror",
                    "--reference-if-able",
                    ".",
                    "--",
                    url,
                    clone.toString());
            return clone;
        }

        private Path scratch() throws IOException {
            Path folder = PrivateFiles.createTempFolder("ferrohsm-anchor").toAbsolutePath();
            open.push(() -> {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        delete(file);
                    }
                }
            });
            return folder;
        }

        private static void delete(Path file) throws IOException {
            try {
                Files.delete(file);
            } catch (AccessDeniedException e) {
                // Git makes its objects read-only, and Windows does not delete those.
                file.toFile().setWritable(true);
                Files.delete(file);
            }
        }

        @Override
        public void close() throws IOException {
            for (Closeable each : open) {
                each.close();
            }
        }
    }

    private static final class FirstBytes extends InputStream {
        private final InputStream in;
        private long left;

        FirstBytes(InputStream in, long length) {
            this.in = in;
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            return left-- > 0 ? in.read() : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = left > 0 ? in.read(into, offset, (int) Math.min(length, left)) : -1;
            left -= Math.max(read, 0);
            return read;
        }
    }
}
