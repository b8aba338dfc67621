// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ferrohsm.core.text.SmallText;

/** What the machine is to have, as the answers build it up. Nothing of it is on the disk yet. */
final class Wanted {
    ConfigText settings;

    /** Private files of the daemon and the service. */
    final Map<Path, byte[]> files = new TreeMap<>();

    /** Who is to be in the daemon's group. */
    final Set<String> members = new TreeSet<>();

    /** The credential seal's secret, if the safe has it. */
    Optional<byte[]> credential = Optional.empty();

    /** What the operator must know before agreeing. */
    final List<String> warnings = new ArrayList<>();

    Wanted(ConfigText settings) {
        this.settings = settings;
    }

    boolean hasFile(Path file) {
        return files.containsKey(file) || Files.exists(file);
    }

    /** The files NAME.conf that a folder will have. */
    List<ConfigText> configsIn(Path folder) {
        Map<Path, ConfigText> found = new TreeMap<>();
        Predicate<Path> isConfig =
                file -> folder.equals(file.getParent()) && file.toString().endsWith(".conf");
        Disk.filesAndLinks(folder).stream().filter(isConfig).forEach(file -> found.put(file, ConfigText.read(file)));
        files.keySet().stream().filter(isConfig).forEach(file -> found.put(file, config(file)));
        return List.copyOf(found.values());
    }

    /** What a file of settings will say. */
    ConfigText config(Path file) {
        byte[] content = files.get(file);
        return content == null ? ConfigText.read(file) : new ConfigText(SmallText.decode(content, file.toString()));
    }
}
