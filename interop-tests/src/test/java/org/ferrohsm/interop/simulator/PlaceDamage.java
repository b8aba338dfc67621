// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.core.backup.ChainFile;

/** What a bad disk does to a place's files, or somebody who can write to the place. */
final class PlaceDamage {
    private PlaceDamage() {}

    static String anyFile(World world, Dice dice) {
        List<String> chains =
                world.place.files().stream().map(BackupDisk::chainOf).distinct().toList();
        Impossible.unless(!chains.isEmpty(), "the place has no file");
        return fileOf(world, chains.get(dice.below("chain", 12) % chains.size()), dice);
    }

    static String fileOf(World world, String chain, Dice dice) {
        List<String> files = world.place.files().stream()
                .filter(name -> name.startsWith(chain))
                .toList();
        int last = files.size() - 1;
        return files.get(
                switch (dice.word("file", "first", "middle", "middle", "last")) {
                    case "first" -> 0;
                    case "last" -> last;
                    default -> Math.min(last, 1 + (last - 1) * dice.below("percent", 100) / 100);
                });
    }

    /** Damages a file of the place, or of its copy in {@code folder}. */
    static void apply(World world, Path folder, String file, Dice dice) {
        String way = dice.word(
                "way", "changed", "changed", "changed", "withheld", "swapped", "replayed", "from-another-chain");
        ChainFile own = ChainFile.parse(file).orElseThrow();
        Path path = folder.resolve(file);
        Path next = folder.resolve(own.at(own.number() + 1).name());
        byte[] bytes = Folders.read(path);
        world.say("the file " + file + " is " + way);
        if (way.equals("changed")) {
            Folders.write(path, Corruption.of(bytes, dice));
        } else if (way.equals("from-another-chain")) {
            List<String> alike = world.place.files().stream()
                    .filter(other -> !other.equals(file)
                            && other.endsWith(path.getFileName().toString()))
                    .toList();
            Folders.write(path, Folders.read(folder.resolve(dice.pick("other-chain", alike, any -> "file"))));
        } else {
            // Nothing in the place shows that its last file is missing.
            Impossible.unless(Files.exists(next), "it is the last file of its chain");
            switch (way) {
                case "withheld" -> Folders.delete(path);
                case "replayed" -> Folders.write(next, bytes);
                default -> {
                    Folders.write(path, Folders.read(next));
                    Folders.write(next, bytes);
                }
            }
        }
    }
}
