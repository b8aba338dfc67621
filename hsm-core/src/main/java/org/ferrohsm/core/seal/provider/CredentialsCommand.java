// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.platform.Access;
import org.ferrohsm.platform.Locations;

/** Runs a seal's {@code credentials-command}, without a shell. Only a file on this machine can name one, never the store or a client. */
record CredentialsCommand(SealConfig config, SealSettings settings) {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|([^\\s\"']+)");

    /** What the program printed. */
    byte[] run() {
        List<String> words = words();
        Path folder = config.file().resolveSibling("");
        refuseIfWritable(config.file(), Access.Limit.NO_GROUP_WRITE);
        refuseIfWritable(config.beside(words.get(0)), Access.Limit.NO_WORLD_WRITE);
        if (!isOnReadOnlyMount(folder)) {
            // Whoever can write to the folder can replace the file.
            refuseIfWritable(folder, Access.Limit.NO_WORLD_WRITE);
            refuseIfWritable(folder, Access.Limit.NO_GROUP_WRITE);
        }
        ProcessBuilder command = new ProcessBuilder(words).directory(folder.toFile());
        command.environment().clear();
        command.environment().putAll(settings.environment());
        try {
            settings.proxies().exportTo(command.environment());
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because(String.valueOf(e.getMessage()), e);
        }
        ProgramRun run = ProgramRun.of(command, new byte[0], "check credentials-command in " + config.file());
        if (run.status() != 0) {
            throw Fault.DEVICE_ERROR.because(words.get(0) + " failed with exit status " + run.status()
                    + (run.errors().isBlank() ? "" : ": " + KmsClient.quote(run.errors())));
        }
        return run.output();
    }

    private List<String> words() {
        String text = config.text(CredentialSource.COMMAND);
        List<String> words = WORD.matcher(text)
                .results()
                .map(word -> word.group(3) != null
                        ? word.group(3)
                        : word.group().substring(1, word.group().length() - 1))
                .toList();
        // Each word must be quoted whole or not at all, or it would be split in silence.
        if (!WORD.matcher(text).replaceAll("w").matches("w(\\s+w)*") || !Locations.isAbsolute(words.get(0))) {
            throw config.wrong(
                    "has an invalid credentials-command: it must be a program's absolute path and its arguments, each quoted whole or not at all");
        }
        return words;
    }

    /** Kubernetes gives the folders of its volumes every permission, and mounts them read-only. */
    private static boolean isOnReadOnlyMount(Path folder) {
        try {
            return Files.getFileStore(folder).isReadOnly();
        } catch (IOException e) {
            return !Files.isWritable(folder);
        }
    }

    private void refuseIfWritable(Path path, Access.Limit limit) {
        try {
            Access access = Access.of(path);
            if (!access.isWithin(limit)) {
                throw config.wrong("has a credentials-command, but other users can change " + path
                        + ": check it, and run " + access.remedy(limit, ShellCommand.quote(path)));
            }
        } catch (IOException e) {
            throw config.wrong("has a credentials-command, but " + path + " is missing or cannot be reached");
        }
    }
}
