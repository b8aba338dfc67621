// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.audit.verify.AuditInputs.Input;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.ForeignText;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;

/** Opens all evidence at hand: the anchors that were given, as files or git repositories, and those that are configured. */
public final class AnchorCopies {
    /** A configured anchor that was not compared: reading it has {@code failed}, or its kind is never read. */
    public record Unread(String name, String why, boolean failed) {
        public String sentence() {
            return "The configured anchor " + name + " was not read: " + ForeignText.withFullStop(why);
        }
    }

    private final List<AnchorPlace> configured;
    private final Proxies proxies;
    private final List<Unread> unread = new ArrayList<>();
    private final @Nullable Path memory;
    private @Nullable SeenCheckpoints seen;

    public AnchorCopies(List<AnchorPlace> configured, Proxies proxies) {
        this(configured, proxies, null);
    }

    /** With a folder in which {@link SeenCheckpoints} are kept between runs. */
    public AnchorCopies(List<AnchorPlace> configured, Proxies proxies, @Nullable Path memory) {
        this.memory = memory;
        this.configured = configured;
        this.proxies = proxies;
    }

    /** Reads only what is given. */
    public static AnchorCopies none() {
        return new AnchorCopies(List.of(), Proxies.NONE);
    }

    /** The same without the configured anchors. */
    public AnchorCopies onlyGiven() {
        return new AnchorCopies(List.of(), proxies, memory);
    }

    /**
     * Compares the anchors of the last {@link #use} with those of earlier runs, and remembers them. For a run that found nothing wrong.
     *
     * @param records how many the log has now; {@link Long#MAX_VALUE} if only a file was seen, which may be old
     * @param forks its records of other histories
     */
    public SeenCheckpoints.Result compareWithEarlierRuns(UUID log, long records, List<RecordedFork> forks) {
        return seen == null ? SeenCheckpoints.Result.NONE : seen.conclude(log, records, forks);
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
        seen = memory == null ? null : new SeenCheckpoints(memory);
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

    /** The folder of a git anchor's file, which has only the last checkpoint. Other paths stay as they are. */
    private static Path wholeAnchor(Path given) {
        try {
            Path real = given.toRealPath();
            return GitAnchor.isFile(real) ? real.resolveSibling("") : given;
        } catch (IOException e) {
            return given;
        }
    }

    private AuditInputs.AnchorListener watch(String name, String place, boolean isGiven) {
        return seen == null ? new AuditInputs.AnchorListener() {} : seen.watch(name, place, isGiven);
    }

    private static String place(Path path) {
        return path.toAbsolutePath().normalize().toString();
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
                : ForeignText.onOneLine(String.valueOf(e.getMessage()));
    }

    private final class Opened implements Closeable {
        private final List<Input> inputs = new ArrayList<>();
        private final Deque<Closeable> open = new ArrayDeque<>();

        void given(Path path) {
            Path whole = wholeAnchor(path);
            try {
                if (Files.isDirectory(whole)) {
                    git(path.toString(), GitCopy.of(whole, scratch(), proxies), source(whole), false);
                } else {
                    file(path.toString(), path, false);
                }
            } catch (AnchorException | InterruptedException e) {
                throw Fault.ARGUMENTS_BAD.because(
                        whole.equals(path)
                                ? "cannot read " + path + " as a git anchor: " + why(e)
                                : path
                                        + " is only the last checkpoint of a git anchor, and its history cannot be read ("
                                        + why(e) + "): give the folder of a clone",
                        e);
            } catch (IOException e) {
                throw Fault.ARGUMENTS_BAD.because(
                        "cannot read " + path + ": "
                                + (Files.isDirectory(whole) ? why(e) : "check its path and permissions"),
                        e);
            }
        }

        void configured(AnchorPlace place) {
            try {
                switch (place.kind()) {
                    case "file" -> file(place.name(), Path.of(place.path()), true);
                    case "git" -> {
                        Path tree = Path.of(place.path());
                        git(
                                place.name(),
                                place.remote().isEmpty()
                                        ? GitCopy.of(tree, scratch(), proxies)
                                        : GitCopy.ofServer(
                                                tree, GitAnchor.endpoint(place.remote()), scratch(), proxies),
                                place(tree) + " "
                                        + GitAnchor.endpoint(place.remote()).url(),
                                true);
                    }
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
            boolean isGiven = configured.stream().noneMatch(place -> isAmong(place, List.of(file)));
            AuditInputs.AnchorListener listener = watch(name, place(file), isGiven);
            if (Files.notExists(file) && Files.exists(file.toAbsolutePath().resolveSibling(""))) {
                // It is not away, but gone.
                listener.ended();
            }
            InputStream in = Files.newInputStream(file);
            open.push(in);
            long length = Files.isRegularFile(file) ? Files.size(file) : Long.MAX_VALUE;
            InputStream own = new FirstBytes(in, length);
            FileParts parts = new FileParts(Files.isRegularFile(file) ? file.toRealPath() : file);
            if (!parts.hasClosed()) {
                inputs.add(new Input(name, own, isConfigured, Set.of(), listener));
                return;
            }
            inputs.add(new Input(
                    name, InputStream.nullInputStream(), isConfigured, Set.of(), listener, (log, verifier) -> {
                        List<InputStream> all = new ArrayList<>();
                        for (Path closed : parts.closedAfter(String.valueOf(log.origin()), log.first())) {
                            InputStream part = Files.newInputStream(closed);
                            open.push(part);
                            all.add(part);
                        }
                        all.add(own);
                        return new Input(name, new SequenceInputStream(Collections.enumeration(all)));
                    }));
        }

        /** A clone is known by where it came from, because the next one may be in another folder. */
        private String source(Path clone) throws IOException, InterruptedException, AnchorException {
            String url = GitAnchor.lastLine(new Git(clone, null, proxies).run("ls-remote", "--get-url", "origin"));
            return url.equals("origin") ? place(clone) : GitAnchor.endpoint(url).url();
        }

        private void git(String name, GitCopy copy, String place, boolean isConfigured)
                throws IOException, InterruptedException, AnchorException {
            if (!copy.hasParts()) {
                Input all = opened(copy.readAll(name));
                inputs.add(new Input(name, all.bytes(), isConfigured, all.forked(), watch(name, place, false)));
                return;
            }
            inputs.add(new Input(
                    name,
                    InputStream.nullInputStream(),
                    isConfigured,
                    Set.of(),
                    watch(name, place, false),
                    (log, verifier) -> {
                        try {
                            return opened(copy.readNeeded(name, log, verifier));
                        } catch (AnchorException | InterruptedException e) {
                            if (!isConfigured) {
                                throw new IOException(why(e), e);
                            }
                            unread.add(new Unread(name, why(e), true));
                            return new Input(name, InputStream.nullInputStream());
                        }
                    }));
        }

        private Input opened(Input input) {
            open.push(input.bytes());
            return input;
        }

        private Path scratch() throws IOException {
            Path folder = PrivateFiles.createTempFolder("ferrohsm-anchor").toAbsolutePath();
            open.push(() -> DurableFiles.deleteTree(folder));
            return folder;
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
