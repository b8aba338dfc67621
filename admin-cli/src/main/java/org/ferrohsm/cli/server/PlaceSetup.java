// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;

/** The folders of {@code backup.to} and the files of {@code file:} anchors, which the daemon could not create itself. */
record PlaceSetup(ServerSystem system, HsmConfig config) {
    static List<Path> folders(HsmConfig config) {
        return config.values().words(ConfigKey.BACKUP_TO).stream()
                .flatMap(name -> BackupPlaces.of(config, name).folder().stream())
                .toList();
    }

    /**
     * Prepares those that are not {@code known}. One that is known and missing is a disk that is not mounted.
     *
     * @param isNewStore whether backups in a place would be another store's
     */
    List<Step> steps(List<String> known, boolean isNewStore) {
        List<Step> steps = new ArrayList<>();
        for (String name : config.values().words(ConfigKey.BACKUP_TO)) {
            Place place = BackupPlaces.of(config, name);
            if (!known.contains(name) && place.folder().isPresent()) {
                steps.add(folder(place, place.folder().get(), isNewStore));
            }
        }
        for (String name : config.values().words(ConfigKey.AUDIT_ANCHORS)) {
            if (!known.contains(name) && name.startsWith("file:")) {
                steps.add(file(Path.of(name.substring("file:".length()))));
            }
        }
        return steps;
    }

    private Step folder(Place place, Path folder, boolean isNewStore) {
        requireParent(folder, "--backup-to");
        Path marker = folder.resolve(FolderPlace.MARKER);
        if (Files.notExists(marker)
                && !Disk.isUnused(folder)
                && !Disk.files(folder).isEmpty()) {
            throw Questions.wrong(folder
                    + " has other files, and would be given to the daemon: name a new folder in it with --backup-to");
        }
        if (isNewStore && Disk.files(folder).stream().anyMatch(file -> !file.equals(marker))) {
            throw Questions.wrong(folder + " has the backups of a store: add --restore " + folder
                    + " to replace that store's machine, or name an empty folder");
        }
        return new Step("Give " + folder + " to the daemon, for its backups.", () -> {
            boolean isLink = Files.isSymbolicLink(folder);
            if (!isExposed(isLink ? marker : folder)) {
                setUp(place);
                new AccountSetup(system).give(isLink ? folder.resolve(".") : folder, Layout.DAEMON_USER);
            } else if (Files.notExists(marker)) {
                Path model = system.layout().scratch().resolve("place");
                setUp(BackupPlaces.of(config, model.toString()));
                AccountFiles.ofDaemon(system).write(marker, TextFile.bytes(model.resolve(FolderPlace.MARKER)));
            } else {
                AccountFiles daemon = AccountFiles.ofDaemon(system);
                daemon.giveHome();
                daemon.requireWritable(folder);
            }
        });
    }

    private static void setUp(Place place) {
        try {
            place.setUp();
        } catch (IOException e) {
            throw new CliException(ExitCode.DAMAGED, String.valueOf(e.getMessage()));
        }
    }

    private boolean isExposed(Path path) {
        return AccountFiles.ofDaemon(system).isExposed(path);
    }

    private Step file(Path file) {
        requireParent(file, "--anchor");
        if (Files.isDirectory(file)) {
            throw Questions.wrong("the anchor " + file + " is a folder: name a file in it");
        }
        return new Step("Give " + file + " to the daemon, for the log's checkpoints.", () -> {
            if (Files.notExists(file)) {
                AccountFiles.ofDaemon(system).write(file, new byte[0]);
            } else if (!isExposed(file)) {
                // An append-only file keeps its owner, and the first checkpoint shows whether that will do.
                system.attempt("chown", "-h", "--", Layout.DAEMON_USER + ":", file.toString());
            }
        });
    }

    private void requireParent(Path path, String option) {
        Path parent = system.layout().requireVisible(path).resolveSibling("");
        if (!Files.isDirectory(parent) && !parent.equals(system.layout().home())) {
            throw Questions.wrong(
                    "there is no folder " + parent + ": mount its disk, or name another place with " + option);
        }
    }
}
