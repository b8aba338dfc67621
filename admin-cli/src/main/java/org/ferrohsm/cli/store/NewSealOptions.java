// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.HolderNames;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.Slip39;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The passphrase or the shares of a new seal. */
final class NewSealOptions {
    /** After these, the store is certain to be unchanged. */
    private static final Set<Fault> REFUSALS =
            Set.of(Fault.ARGUMENTS_BAD, Fault.ACTION_PROHIBITED, Fault.FUNCTION_REJECTED, Fault.OPERATION_ACTIVE);

    @Option(
            names = "--passphrase",
            paramLabel = "SOURCE",
            description = "the new passphrase: env:NAME or file:PATH. Asked for if the type needs one")
    @Nullable
    String passphrase;

    @Option(
            names = "--share",
            paramLabel = "FILE",
            description = "a new file for one share. Repeat it for each share, 2 to 16 times")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--threshold",
            paramLabel = "N",
            description =
                    "how many of the shares open the store (default with --holders: more than half, or as many as before)")
    @Nullable
    Integer threshold;

    @Option(
            names = "--holders",
            paramLabel = "NAMES",
            description = "who keeps each share, separated by commas (default: the names of the files of --share)")
    @Nullable
    String holders;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "with --holders and instead of --share: where the file NAME.txt of each holder goes")
    @Nullable
    Path folder;

    /** The threshold of the shares that the new ones replace; 0 if there are none. */
    private long earlierThreshold;

    void replaceSharesWith(long earlier) {
        earlierThreshold = earlier;
    }

    /** The holders that were named, or else the names of the shares' files, if those can be people's. */
    List<String> holders() {
        if (holders != null) {
            return HolderNames.parse(holders);
        }
        List<String> names = files.stream()
                .map(file -> String.valueOf(file.getFileName()).replaceFirst("\\.(txt|share)$", ""))
                .toList();
        boolean areDistinct =
                names.stream().map(HolderNames::asPerson).distinct().count() == names.size();
        // Files such as share1 and share2 are only numbered.
        boolean areNumbered = names.stream()
                        .map(name -> name.replaceAll("\\d", ""))
                        .distinct()
                        .count()
                < names.size();
        return areDistinct && !areNumbered && names.stream().allMatch(HolderNames::isName) ? names : List.of();
    }

    /** The file of each share. */
    List<Path> files() {
        Path parent = folder;
        return parent == null
                ? files
                : holders().stream().map(name -> parent.resolve(name + ".txt")).toList();
    }

    int threshold() {
        if (threshold != null) {
            return threshold;
        }
        return earlierThreshold > 0 ? (int) earlierThreshold : files().size() / 2 + 1;
    }

    private void requireUsable() {
        if (holders == null
                ? (threshold == null || files.isEmpty() || folder != null)
                : (files.isEmpty() == (folder == null))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "give --threshold N, and --share FILE for each share; or --holders NAMES, with either --out FOLDER or --share");
        }
        if (holders != null && holders().size() != files().size()) {
            throw new CliException(
                    ExitCode.USAGE, "--holders must name one person for each --share, in the same order");
        }
        if (threshold == null && threshold() > files().size()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the threshold is " + threshold() + ": name at least as many holders, or give another --threshold");
        }
    }

    /** The type that was given, or else the one that these options imply. */
    Optional<String> type(@Nullable String given) {
        Set<String> types = new TreeSet<>();
        if (given != null) {
            types.add(given);
        }
        if (passphrase != null) {
            types.add("passphrase");
        }
        if (threshold != null || !files.isEmpty() || holders != null || folder != null) {
            types.add("shares");
        }
        if (types.size() > 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "a seal has one type, but this asks for " + String.join(" and ", types)
                            + ": add a separate seal for each");
        }
        return types.stream().findFirst();
    }

    /** Makes the secret that a seal of this type needs, if any, and passes it to {@code change}. */
    void withSecret(Invocation invocation, Optional<String> type, Consumer<SecretBytes> change) {
        if (type.equals(Optional.of("shares"))) {
            withShares(invocation, change);
            return;
        }
        try (SecretBytes secret = type.equals(Optional.of("passphrase"))
                ? invocation.pins().fresh(passphrase, "passphrase", "--passphrase")
                : SecretBytes.adopt(new byte[0])) {
            change.accept(secret);
        }
    }

    /** The shares are on their disks before the store depends on them. */
    private void withShares(Invocation invocation, Consumer<SecretBytes> change) {
        requireUsable();
        List<Path> written = new ArrayList<>();
        try (SecretLines shares = Slip39.generate(threshold(), files().size(), new SecureRandom());
                SecretBytes all = shares.text()) {
            createFolder();
            for (Path file : files()) {
                NewFile.writeBytes(file, true, out -> shares.write(written.size(), out));
                written.add(file);
                NewFile.sync(file);
            }
            change.accept(all);
        } catch (CliException | HsmException e) {
            if (e instanceof HsmException failure && !REFUSALS.contains(failure.fault())) {
                invocation.remark(
                        "The change may have taken effect. Keep the new shares, and any old ones, until you have checked which of them work.");
            } else {
                written.forEach(file -> delete(invocation, file));
            }
            throw e;
        }
    }

    private void createFolder() {
        if (folder != null && !Files.isDirectory(folder)) {
            try {
                PrivateFiles.createFolders(folder);
                Durable.sync(folder);
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.USAGE, "cannot create the folder " + folder + ": choose another with --out");
            }
        }
    }

    private static void delete(Invocation invocation, Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            invocation.remark("The share in " + file + " opens nothing: delete it.");
        }
    }

    /** What to do with the shares, if there are any. */
    List<String> advice() {
        return files().isEmpty()
                ? List.of()
                : List.of("Any " + threshold() + " of the " + files().size() + " shares"
                        + (folder == null ? "" : " in " + folder)
                        + " open the store. Give each to a different person, and leave none on this machine.");
    }
}
