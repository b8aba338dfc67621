// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.platform.Accounts;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.Locations;
import org.ferrohsm.platform.OtherAccounts;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;

/** Runs git in one repository, whatever repository the program itself was started for. */
final class Git {
    static final String EMAIL = "ferrohsm@localhost";

    /**
     * How to reach servers. Other GIT_ variables, which git sets for its hooks, would select another repository. With SUDO_UID,
     * root's git would trust that user's repositories, and run their hooks.
     */
    private static final Pattern INHERITED = Pattern.compile(
            "(?!GIT_|SUDO_UID$).*|GIT_(SSH|SSL_|PROXY_|HTTP_|ASKPASS|EXEC_PATH|CONFIG_(GLOBAL|SYSTEM|NOSYSTEM|COUNT|KEY_|VALUE_)).*");

    /** Where git finds settings, which can name programs. sudo may have kept them from its caller. */
    private static final List<String> SETTINGS_PLACES =
            List.of("HOME", "XDG_CONFIG_HOME", "GIT_CONFIG_GLOBAL", "GIT_CONFIG_SYSTEM");

    private static final List<String> SETTINGS = List.of(
            "user.name=ferrohsm",
            "user.email=" + EMAIL,
            "committer.email=" + EMAIL,
            "commit.gpgsign=false",
            "core.fsync=committed",
            "core.fsmonitor=false",
            "core.useReplaceRefs=false",
            "diff.relative=false");
    private static final Duration NO_LIMIT = Duration.ofMillis(Long.MAX_VALUE);
    private static final Duration LISTING_LIMIT = Duration.ofSeconds(60);
    private static final int MAX_OUTPUT = 4096;
    private static final int SECONDS_TO_END = 5;

    /** In a working tree or a bare repository, what can name a program. */
    private static final List<String> PLACES_OF_CODE = List.of(".git", ".git/config", ".git/hooks", "config", "hooks");

    private final Path repository;
    private final Path guarded;
    private final @Nullable Endpoint remote;
    private final Proxies proxies;

    Git(Path repository, @Nullable Endpoint remote, Proxies proxies) {
        this(repository, repository, remote, proxies);
    }

    private Git(Path repository, Path guarded, @Nullable Endpoint remote, Proxies proxies) {
        this.proxies = proxies;
        this.repository = repository;
        this.guarded = guarded;
        this.remote = remote;
    }

    /** For a clone in a private folder, where it does not matter which modes the umask gave it. */
    static Git ofScratch(Path clone, @Nullable Endpoint remote, Proxies proxies) {
        return new Git(clone, clone.resolveSibling(""), remote, proxies);
    }

    /** Returns what git printed. It runs until this thread is interrupted. */
    String run(String... arguments) throws IOException, InterruptedException, AnchorException {
        return run(NO_LIMIT, arguments);
    }

    String run(Duration limit, String... arguments) throws IOException, InterruptedException, AnchorException {
        return run(builder(arguments).redirectErrorStream(true), ProcessBuilder::redirectOutput, limit, arguments[0]);
    }

    /** Leaves the repository's own index alone. */
    String runWithIndex(Path index, String... arguments) throws IOException, InterruptedException, AnchorException {
        ProcessBuilder builder = builder(arguments).redirectErrorStream(true);
        builder.environment().put("GIT_INDEX_FILE", index.toAbsolutePath().toString());
        return run(builder, ProcessBuilder::redirectOutput, NO_LIMIT, arguments[0]);
    }

    /** For a result of any length. */
    void filter(@Nullable Path input, Path result, String... arguments)
            throws IOException, InterruptedException, AnchorException {
        ProcessBuilder builder = builder(arguments).redirectOutput(result.toFile());
        if (input != null) {
            builder.redirectInput(input.toFile());
        }
        run(builder, ProcessBuilder::redirectError, NO_LIMIT, arguments[0]);
    }

    /** For a result that is longer than {@link #run} returns. */
    List<String> lines(String... arguments) throws IOException, InterruptedException, AnchorException {
        Path result = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            run(
                    builder(arguments).redirectOutput(result.toFile()),
                    ProcessBuilder::redirectError,
                    LISTING_LIMIT,
                    arguments[0]);
            return Files.readAllLines(result, StandardCharsets.ISO_8859_1);
        } finally {
            Files.deleteIfExists(result);
        }
    }

    /** The caller reads the result, and ends the process. */
    Process start(Path input, String... arguments) throws IOException {
        return builder(arguments)
                .redirectInput(input.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private ProcessBuilder builder(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Host.program("git"), "-C", repository.toString()));
        SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        prepare(builder.environment());
        if (Accounts.isRoot()) {
            builder.environment().put("GIT_CEILING_DIRECTORIES", ceiling().toString());
            if (remote != null && command.contains(remote.url())) {
                String path = remote.url().replaceFirst("^file://", "");
                if (!path.matches("[^/]*:.*")) {
                    requireRoots(repository.resolve(path));
                }
            }
        }
        return builder;
    }

    /**
     * Where root's git must end its search upwards for the repository. git itself only asks who owns a folder, so it would take
     * /tmp for a bare repository of root's.
     */
    private Path ceiling() throws IOException {
        Path top = requireRoots(guarded);
        while (top.getParent() != null
                && Files.notExists(top.resolve(".git"))
                && Files.notExists(top.resolve("HEAD"))
                && OtherAccounts.wayToChange(top.getParent()).isEmpty()) {
            top = requireRoots(top.getParent());
        }
        return Objects.requireNonNullElse(top.getParent(), top);
    }

    /** Returns the real path. For a folder that is missing, the one in which it could appear counts. */
    private static Path requireRoots(Path repository) throws IOException {
        Path folder = repository.toAbsolutePath();
        while (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            folder = Objects.requireNonNull(folder.getParent());
        }
        Optional<String> way = Stream.concat(
                        Stream.of(folder),
                        PLACES_OF_CODE.stream().map(folder::resolve).filter(Files::exists))
                .flatMap(path -> OtherAccounts.wayToChange(path).stream())
                .findFirst();
        if (way.isPresent()) {
            throw new IOException(
                    "root does not run git in " + repository + ", because a repository can start code, and " + way.get()
                            + ": run this as the repository's owner, or use a clone that only root can change");
        }
        return folder.toRealPath();
    }

    private String run(
            ProcessBuilder builder,
            BiFunction<ProcessBuilder, File, ProcessBuilder> messages,
            Duration limit,
            String verb)
            throws IOException, InterruptedException, AnchorException {
        Path output = PrivateFiles.createTempFile("ferrohsm-git");
        try (InputStream printed = Files.newInputStream(output)) {
            Process process = messages.apply(builder, output.toFile()).start();
            // So that a crash leaves nothing. Windows refuses while git runs.
            output.toFile().delete();
            int code = waitFor(process, limit);
            String text = new String(printed.readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8).strip();
            if (code != 0) {
                String shown = Endpoint.redact(text);
                throw new AnchorException(
                        "git " + verb + " in " + repository + " failed: " + shown, new ForeignError(shown));
            }
            return text;
        } finally {
            output.toFile().delete();
        }
    }

    void prepare(Map<String, String> environment) throws IOException {
        environment.keySet().removeIf(name -> !INHERITED.matcher(name).matches());
        if (Accounts.isRoot()) {
            for (String name : SETTINGS_PLACES) {
                environment.computeIfPresent(name, (same, place) -> isRoots(place) ? place : "/dev/null");
            }
        }
        if (remote != null) {
            proxies.exportTo(environment);
        }
        environment.put("GIT_TERMINAL_PROMPT", "0");
        environment.put("LC_ALL", "C");
        if (remote != null && remote.authorization().isPresent()) {
            // Other users can read a command line, but not an environment.
            int count = Integer.parseInt(environment.getOrDefault("GIT_CONFIG_COUNT", "0"));
            environment.put("GIT_CONFIG_KEY_" + count, "http." + remote.url() + ".extraHeader");
            environment.put(
                    "GIT_CONFIG_VALUE_" + count,
                    "Authorization: " + remote.authorization().get());
            environment.put("GIT_CONFIG_COUNT", Integer.toString(count + 1));
        }
    }

    private static boolean isRoots(String place) {
        return Locations.parse(place)
                .filter(path -> OtherAccounts.wayToChange(path).isEmpty())
                .isPresent();
    }

    private static int waitFor(Process process, Duration limit)
            throws IOException, InterruptedException, AnchorException {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AnchorException("git did not finish within " + limit.toSeconds() + " s", null);
            }
            return process.exitValue();
        } finally {
            if (process.isAlive()) {
                // SIGTERM first: git removes its lock files then, but not after SIGKILL.
                List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                        .toList();
                all.forEach(ProcessHandle::destroy);
                if (!process.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)) {
                    all.forEach(ProcessHandle::destroyForcibly);
                }
            }
        }
    }
}
